<!-- Plots the pool's share of the rewards against its share of the hash rate, for each run so far. -->
<script setup lang="ts">
import type { Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { parameterOf, useBeatRuns, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const minuteMs = 60_000

const runs = useBeatRuns(player)
const fairShare = computed(() => parameterOf(player, 'share'))
/** The share swings wildly over the first few blocks, so the chart starts after them. */
const startMs = computed(() => player.end.value / 5)
const lines = computed(() =>
  runs.value
    .filter((run) => run.label !== undefined || run === runs.value.at(-1))
    .map((run) => {
      const isSelfish = run.parameter('selfish') === true
      const samples = run.series('revenue').filter(([time]) => time >= startMs.value && time <= player.end.value)
      return {
        label: isSelfish ? 'selfish pool' : 'honest pool',
        tone: isSelfish ? 'bad' : 'good',
        points: samples.map(([time, share]) => [time / minuteMs, share] as const),
      } satisfies Series
    }),
)
const domain = computed(() => {
  const shares = [fairShare.value, ...lines.value.flatMap(({ points }) => points.map(([, share]) => share))]
  return [Math.max(0, Math.min(...shares) - 0.02), Math.max(...shares) + 0.02] as const
})
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      label="pool’s share of the rewards so far"
      :x="{ label: 'minutes', domain: [startMs / minuteMs, player.end.value / minuteMs] }"
      :y="{ label: 'pool’s share of the rewards so far', domain, format: 'percent' }"
      :series="[{ label: 'fair share', points: () => fairShare, tone: 'idle', isDashed: true }, ...lines]"
    />
  </div>
</template>
