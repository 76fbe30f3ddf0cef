<!-- How many nodes have received a message over time, in the simulator and over real connections. -->
<script setup lang="ts">
import type { Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { computed } from 'vue'
import { useLiveRun } from './live-run.ts'

const { hidesResult } = defineProps<{
  /** Shows the start of the run instead of its end until playback starts. */
  hidesResult?: boolean
}>()
const { run, end, playhead } = useLiveRun()

function seriesOf(times: readonly number[], name: string): Series {
  const now = Math.min(playhead.value ?? (hidesResult ? 0 : Infinity), end.value)
  const past = times.filter((time) => time <= now)
  return {
    label: `${name}: ${past.length}`,
    shape: 'step',
    points: [...past.map((time, i) => [time, i + 1] as const), [now, past.length]],
  }
}

const total = (times: readonly number[]): number => times.reduce((sum, time) => sum + time, 0)

const series = computed((): Series[] => {
  const { simulated, measured } = run.value.heard
  const both: Series[] = [
    { ...seriesOf(simulated, 'simulator'), tone: 'second', isDashed: true },
    { ...seriesOf(measured, 'real TCP'), tone: 'good' },
  ]
  // The faster run is the upper line, so its label goes on top.
  return total(simulated) <= total(measured) ? both : both.toReversed()
})
</script>

<template>
  <XYChart
    label="The nodes that have received the message, in the simulator and over TCP"
    :x="{ label: 'time (ms)', domain: [0, end] }"
    :y="{ label: 'nodes with the message', domain: [0, run.nodes] }"
    :series
    :label-length="13"
    height="480px"
  />
</template>
