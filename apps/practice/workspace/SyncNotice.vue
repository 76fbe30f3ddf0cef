<!-- Says why edits aren't reaching labs/, or what a sync did to the student's code. -->
<script setup lang="ts">
import { computed } from 'vue'
import { strings as pageStrings } from '../strings.ts'
import type { LabWork } from '../use-work.ts'
import { syncStatus } from './connect.ts'
import { strings } from './strings.ts'

const { lab, labWork } = defineProps<{ lab: string; labWork: LabWork }>()
const { work, dismissSyncNotice } = labWork

const problem = computed(() => {
  const status = syncStatus(lab)
  if (status?.kind === 'failed') return strings.failed(lab, status.reason)
  if (status?.kind === 'other-language') return strings.otherLanguage(lab, status.language)
  return status?.kind === 'absent' ? strings.absent(lab) : undefined
})
</script>

<template>
  <p v-if="problem" class="trouble sync-notice" role="alert">{{ problem }}</p>
  <p v-else-if="work.syncNotice" class="trouble sync-notice" role="alert">
    <span>{{ `${strings[work.syncNotice](lab)} ` }}</span>
    <button type="button" class="text-link" @click="dismissSyncNotice">{{ pageStrings.files.dismiss }}</button>
  </p>
</template>

<style scoped>
.sync-notice {
  flex: none;
  padding: 6px 12px;
  margin: 6px 16px;
  font-size: 15px;
}
</style>
