<!-- A link to a lab's challenge, with the medal that the student has won, or to an ungraded extra lab. -->
<script setup lang="ts">
import { computed } from 'vue'
import { medalOf } from '../../../course/labs/challenges.ts'
import { strings } from '../strings.ts'
import { labLabel } from './lab-labels.ts'
import type { LabRow } from './lab-path.ts'

const { lab } = defineProps<{ lab: LabRow }>()
const medal = computed(() => (lab.progress.outdated ? 'none' : medalOf(lab.passed)))
const text = computed(() => {
  if (lab.challengeOf === undefined) return `+ ${labLabel(lab).name}`
  return medal.value === 'none' ? strings.list.challenge : medal.value
})
</script>

<template>
  <a class="lab-branch" :class="{ 'is-won': medal !== 'none' }" :href="`#${lab.id}`" :title="lab.title">
    <svg v-if="lab.challengeOf" viewBox="0 0 18 24" aria-hidden="true">
      <path d="M5 14 3 23l6-3 6 3-2-9" />
      <circle cx="9" cy="8" r="7" />
    </svg>
    <span>{{ text }}</span>
  </a>
</template>

<style scoped>
.lab-branch {
  display: flex;
  min-height: 28px;
  align-items: center;
  justify-content: center;
  color: var(--soft);
  font-size: 14px;
  gap: 5px;
  text-decoration: none;
  white-space: nowrap;
}
.lab-branch:hover {
  text-decoration: underline;
}
span::first-letter {
  text-transform: uppercase;
}
svg {
  width: 15px;
  flex: none;
  fill: var(--paper);
  stroke: currentcolor;
  stroke-linejoin: round;
  stroke-width: 1.5;
}
.is-won {
  color: var(--tone-good);
  font-weight: 700;
}
.is-won svg {
  fill: currentcolor;
}
</style>
