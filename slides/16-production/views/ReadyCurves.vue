<!-- The share of validators that are ready to vote, over time, with one line per run. -->
<script setup lang="ts">
import type { Point, Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { useBeatRuns, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { deadlineMs, seconds } from '../components/time-scale.ts'
import { readyTimes } from './slot-run.ts'

const { player } = defineProps<{ player: Player }>()

const domain = [1500, 7000] as const
/** Each run's label has its own height, so that labels never collide. */
const labelHeights = [0.9, 0.65, 0.15]
const runs = useBeatRuns(player)
const series = computed(() =>
  runs.value
    .flatMap((run, index): Series[] => {
      const end = Math.max(domain[0], Math.min(run.time, domain[1]))
      const all = readyTimes(run).map((time, rank, { length }): Point => [time, (rank + 1) / length])
      const between = (from: number, until: number): Point[] => {
        const at = (moment: number): Point => [moment, all.findLast(([time]) => time <= moment)?.[1] ?? 0]
        return until < from ? [] : [at(from), ...all.filter(([time]) => time > from && time <= until), at(until)]
      }
      const [time, share] = all[Math.floor(all.length * (labelHeights[index] ?? 0.4))]!
      const label = time <= end && {
        label: `${(run.parameter('blockSize') as number) / 1000} MB`,
        labelAt: [time + (index === 0 ? -450 : 380), share] as const,
      }
      const last = Math.min(end, all.at(-1)![0])
      return [
        { points: between(domain[0], Math.min(last, deadlineMs)), shape: 'step', tone: 'good', ...label },
        { points: between(deadlineMs, last), shape: 'step', tone: 'bad' },
      ]
    })
    .filter(({ points }) => points.length > 0),
)
/** The share of validators that were ready at the deadline, once the current run has passed it. */
const readyShare = computed(() => {
  const run = runs.value.at(-1)
  if (run === undefined || run.time < deadlineMs) return 1
  const times = readyTimes(run)
  return times.filter((time) => time <= deadlineMs).length / times.length
})
</script>

<template>
  <div class="demo-view">
    <XYChart
      v-slot="{ x, y }"
      label="The share of validators that are ready to vote, over time"
      height="100%"
      :x="{ label: 'time in the slot', domain, format: seconds }"
      :y="{ label: 'validators ready to vote', domain: [0, 1.1], ticks: [0, 0.5, 1], format: 'percent' }"
      :series="series"
      :marks="[{ x: deadlineMs, label: 'deadline' }]"
    >
      <g v-if="readyShare < 1">
        <path :d="`M${x(deadlineMs)} ${y(1)}V${y(readyShare)}`" stroke="var(--tone-bad)" stroke-width="12" />
        <text class="missed" :x="x(deadlineMs) + 16" :y="y(readyShare)" dy="1em"
          >{{ Math.round(100 * (1 - readyShare)) }}% not ready</text
        >
      </g>
    </XYChart>
  </div>
</template>

<style scoped>
.demo-view text.missed {
  fill: var(--tone-bad);
  font: 700 1.6em var(--font-heading);
}
</style>
