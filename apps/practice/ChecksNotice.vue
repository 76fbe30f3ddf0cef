<!-- Says that the presenter's checks are no longer the ones that this page came with. -->
<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { strings } from './strings.ts'
import type { LabWork } from './use-work.ts'

const { labWork } = defineProps<{ labWork: LabWork }>()

const text = strings.room.newChecks
const isBuilding = ref(true)
const advice = computed(() => {
  if (isBuilding.value) return text.building
  return labWork.isSaved.value ? text.ready : text.unsaved
})

// The server answers once it has rebuilt the page. Until then, a reload would replace the editor with a progress bar.
onMounted(async () => {
  await fetch(location.pathname, { method: 'HEAD' }).catch(() => undefined)
  isBuilding.value = false
})

function reload(): void {
  labWork.flush()
  location.reload()
}
</script>

<template>
  <p class="trouble" role="alert">
    <span>{{ `${text.changed} ${advice} ` }}</span>
    <button v-if="!isBuilding" type="button" class="text-link" @click="reload">{{ text.reload }}</button>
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
