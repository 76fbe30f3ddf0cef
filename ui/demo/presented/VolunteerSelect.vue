<!-- Shows the presenter whose lab code Next will run, and lets them change it without touching the projector. -->
<script setup lang="ts">
import ActionSelect from '../../page/ActionSelect.vue'
import { strings } from '../../room/strings.ts'
import { useVolunteers } from './use-volunteers.ts'

const { lab } = defineProps<{ lab: string }>()
const { options } = useVolunteers(() => lab)

function choose(id: string, select: HTMLSelectElement): void {
  options.value.find((each) => each.id === id)?.choose()
  // A focused list would take the clicker's arrow keys.
  select.blur()
}
</script>

<template>
  <label v-if="options.length > 1">
    <span>{{ strings.volunteers.title }}</span>
    <ActionSelect class="theme-button" :value="options.find((each) => each.isCurrent)?.id ?? ''" @choose="choose">
      <option v-for="each of options" :key="each.id" :value="each.id">{{ each.label }}</option>
    </ActionSelect>
  </label>
</template>

<style scoped>
label {
  display: grid;
  align-items: center;
  gap: 12px;
  grid-column: 1 / -1;
  grid-template-columns: auto minmax(0, 1fr);
}
select {
  width: 100%;
  appearance: auto;
}
</style>
