<!-- Shows a lab's status as text, with a dot if it hasn't been started or a progress bar if it has. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LabProgress } from '../../stage/labs/lab-progress.ts'
import { describeOutdated } from '../../course/labs/passes.ts'
import { strings } from './strings.ts'
import { describeMedal, medalOf, medals } from '../../course/labs/challenges.ts'

const props = defineProps<{
  /** Undefined if no progress is available. */
  progress?: LabProgress | undefined
  /** Shows a medal instead of the number of tasks. */
  isChallenge?: boolean
  /** Set if there's room for the score beside the remark that it hasn't been checked. */
  isRoomy?: boolean
}>()

const share = computed(() => {
  const { passed, tasks, points, maxPoints } = props.progress ?? { passed: 0, tasks: 1 }
  return points === undefined ? passed / Math.max(tasks, 1) : points / Math.max(maxPoints ?? 0, 1)
})
const statusText = computed(() => {
  if (props.progress === undefined) return strings.overview.ready
  const { passed, tasks, outdated, unchecked } = props.progress
  const score = props.isChallenge
    ? describeMedal(medalOf(medals.slice(0, passed)))
    : strings.overview.progress(props.progress)
  if (outdated === undefined && unchecked === undefined) return score
  if (outdated === undefined) return `${passed > 0 ? `${score}, ` : ''}${strings.overview.unchecked(unchecked!, tasks)}`
  return outdated === 'unchecked' && props.isRoomy
    ? `${score} (${describeOutdated(outdated)})`
    : describeOutdated(outdated)
})
</script>

<template>
  <span class="lab-mark" :class="{ 'is-outdated': progress?.outdated, 'is-roomy': isRoomy }">
    <svg v-if="progress" class="lab-bar" viewBox="0 0 100 16" aria-hidden="true">
      <rect class="lab-track" x="1" y="1" width="98" height="14" rx="7" />
      <rect v-if="share > 0" class="lab-share" x="0" y="0" :width="Math.max(16, 100 * share)" height="16" rx="8" />
    </svg>
    <svg v-else viewBox="0 0 16 16" aria-hidden="true"><circle cx="8" cy="8" r="7" /></svg>
    <span>{{ statusText }}</span>
  </span>
</template>

<style scoped>
.lab-mark {
  display: inline-flex;
  align-items: center;
  gap: 10px;
  font-weight: 600;
  white-space: nowrap;
}

.lab-mark svg {
  width: 16px;
  height: 16px;
  flex: none;
  fill: none;
  stroke: var(--idle);
  stroke-width: 2.5;
}

.lab-mark .lab-bar {
  width: 100px;
}

.lab-mark .lab-track {
  stroke-width: 2;
}

.lab-mark .lab-share {
  fill: var(--tone-good);
  stroke: none;
}

.is-outdated.is-roomy {
  white-space: normal;
}

.is-outdated .lab-share {
  fill: var(--idle);
}

.lab-mark circle {
  fill: var(--tone-good);
  stroke: none;
}
</style>
