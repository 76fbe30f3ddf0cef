<!-- Plots replica counts by popularity rank against the optimum. -->
<script setup lang="ts">
import { Zipf } from '@peerlab/engine/measures'
import type { CopiesOverview } from '@peerlab/engine/scenarios'
import type { Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { parameterOf, useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player, isPlain } = defineProps<{
  player: Player
  /** Hides the optimum, for a reader who is still predicting it. */
  isPlain?: boolean
}>()

const describeView = (copies: readonly number[]): string =>
  `Replicas of ${copies.length} songs. The most popular has ${copies[0] ?? 0}, and the least popular has ${copies.at(-1) ?? 0}.`

const { now } = useOverview<CopiesOverview>(player, { copies: [] })
const copies = computed(() => now.value.copies)
const nodes = computed(() => player.recording.value?.data.size ?? 0)
/** Each item's fraction of all queries. */
const demand = computed(() =>
  Array.from(new Zipf(Math.max(copies.value.length, 1), parameterOf(player, 'popularity')).shares()),
)
/** The optimal replica counts, which are proportional to the square root of demand. */
const best = computed(() => {
  const sum = demand.value.reduce((all, share) => all + Math.sqrt(share), 0)
  return demand.value.map((share) => (nodes.value * Math.sqrt(share)) / sum)
})

/** With this many items, the popular ones are only visible on a log axis. */
const isLog = computed(() => copies.value.length > 100)
/** Runs that are compared share an axis, so it covers the tallest column that the rule can be expected to produce. */
const maxReplicas = computed(() =>
  Math.max(1, ...copies.value, isPlain ? nodes.value * demand.value[0]! : 1.4 * best.value[0]!),
)
const optimum = computed((): Series => ({
  label: 'optimum',
  labelAt: [1.5 * Math.sqrt(best.value.length) + 1, 0.9 * best.value[0]!],
  points: best.value.map((count, i) => [i + 1, count]),
  tone: 'special',
  isDashed: true,
}))
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      v-slot="{ x, y }"
      :label="describeView(copies)"
      :x="{
        label: 'song, by popularity',
        domain: [0.5, demand.length + 0.5],
        ticks: [...new Set([1, demand.length])],
        isLog,
      }"
      :y="{ label: 'replicas', domain: [0, maxReplicas] }"
      :series="isPlain ? [] : [optimum]"
    >
      <path
        fill="var(--tone-good)"
        :d="copies.map((count, i) => `M${x(i + 0.6)} ${y(0)}V${y(count)}H${x(i + 1.4)}V${y(0)}z`).join('')"
      />
    </XYChart>
  </div>
</template>
