<!-- A block that the reader drags along a time axis. The whole row responds, so it's easy to hit. -->
<script setup lang="ts">
import { onSliderKey, useDrag } from '@peerlab/ui/figures'
import { seconds, type TimeScale } from '../components/time-scale.ts'

const { scale, max } = defineProps<{ label: string; scale: TimeScale; y: number; max: number }>()
const time = defineModel<number>({ required: true })

const stepMs = 50

function moveTo(target: number): void {
  time.value = Math.max(scale.from, Math.min(max, stepMs * Math.round(target / stepMs)))
}

const drag = useDrag(({ x }) => moveTo(scale.timeAt(x)))
</script>

<template>
  <g
    role="slider"
    tabindex="0"
    :aria-label="label"
    :aria-valuemin="scale.from"
    :aria-valuemax="max"
    :aria-valuenow="time"
    :aria-valuetext="seconds(time)"
    v-on="drag"
    @keydown="onSliderKey($event, { value: time, min: scale.from, max, step: stepMs }, moveTo)"
  >
    <rect :y="y - 24" width="100%" height="48" fill="transparent" />
    <rect class="fill-special" :x="scale.x(time) - 17" :y="y - 17" width="34" height="34" rx="8" />
    <path
      :d="`M${scale.x(time) - 4} ${y - 6}l-6 6 6 6m8 0l6 -6 -6 -6`"
      fill="none"
      stroke="var(--panel)"
      stroke-width="2.5"
    />
  </g>
</template>

<style scoped>
g {
  cursor: ew-resize;
}
g:focus:not(:focus-visible) {
  outline: none;
}
</style>
