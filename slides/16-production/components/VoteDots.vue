<!-- One mark per validator, at the time when it's ready to vote. The height only keeps the marks apart. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'
import { deadlineMs, type TimeScale } from './time-scale.ts'

defineProps<{
  /** In ascending order. */
  times: readonly number[]
  scale: TimeScale
  top: number
  height: number
  r: number
}>()

/** Steps of this size spread any run of consecutive marks evenly. */
const goldenRatio = 0.618034
</script>

<template>
  <g stroke="var(--paper)">
    <FigureNode
      v-for="(time, rank) of times"
      :key="rank"
      :x="scale.x(time)"
      :y="top + height * ((0.5 + rank * goldenRatio) % 1)"
      :tone="time > deadlineMs ? 'bad' : 'good'"
      :r="r"
    />
  </g>
</template>
