<!-- Lets the presenter choose whose lab code this slide runs. -->
<script setup lang="ts">
import { useVolunteers } from './use-volunteers.ts'
import { strings } from '../../room/strings.ts'

const { lab } = defineProps<{ lab: string }>()
const { volunteers, options } = useVolunteers(() => lab)
</script>

<template>
  <section class="volunteers" :aria-label="strings.volunteers.title">
    <b>{{ strings.volunteers.title }}</b>
    <div>
      <button
        v-for="each of options"
        :key="each.id"
        type="button"
        class="theme-button"
        :aria-pressed="each.isCurrent"
        @click="each.choose()"
      >
        {{ each.label }}
      </button>
    </div>
    <span v-if="volunteers.length === 0">{{ strings.volunteers.none(lab) }}</span>
  </section>
</template>

<style scoped>
.volunteers {
  display: grid;
  gap: 8px;
  margin-bottom: 12px;
  padding-bottom: 12px;
  border-bottom: 1px solid var(--hairline);
  font-size: 18px;
}
.volunteers div {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
span {
  color: var(--soft);
}
</style>
