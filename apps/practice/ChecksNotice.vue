<!-- Says that the presenter's checks are no longer the ones that this page came with. -->
<script setup lang="ts">
import { strings } from './strings.ts'
import type { LabWork } from './use-work.ts'

const { labWork } = defineProps<{ labWork: LabWork }>()

function reload(): void {
  labWork.flush()
  location.reload()
}
</script>

<template>
  <p class="trouble" role="alert">
    <span>{{ `${labWork.isSaved.value ? strings.room.newChecks : strings.room.newChecksUnsaved} ` }}</span>
    <button type="button" class="text-link" @click="reload">{{ strings.room.reload }}</button>
  </p>
</template>

<style scoped>
p {
  flex: none;
  padding: 6px 12px;
  margin: 6px 16px;
  font-size: 15px;
}
</style>
