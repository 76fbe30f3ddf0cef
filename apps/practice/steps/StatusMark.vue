<script setup lang="ts">
import LabIcon from '../../../ui/labs/LabIcon.vue'

defineProps<{ passed: boolean; isOutdated?: boolean }>()
</script>

<template>
  <span class="status-mark" :class="isOutdated ? 'is-outdated' : { 'is-passed': passed }">
    <LabIcon :name="passed ? 'check' : 'cross'" />
  </span>
</template>

<style scoped>
.status-mark {
  display: inline-grid;
  width: 21px;
  height: 21px;
  flex: none;
  border-radius: 6px;
  background: var(--tone-bad);
  color: var(--paper);
  font-size: 14px;
  place-items: center;
  vertical-align: middle;
}
.is-passed {
  border-radius: 50%;
  background: var(--tone-good);
}
.is-outdated {
  border-radius: 50%;
  background: none;
  color: var(--soft);
  outline: 1.5px dashed var(--idle);
  outline-offset: -1.5px;
}
.lab-icon {
  stroke-width: 2.4;
}
</style>
