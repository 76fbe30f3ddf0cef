<!-- One column per leecher, which grows until that peer has the whole file, and only then shows who it was. -->
<script setup lang="ts">
import type { ChokingHistory } from '@peerlab/engine/scenarios'
import { FigureCallout, XYChart } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { finishersOf } from './swarm-history.ts'

const { player } = defineProps<{ player: Player }>()

const history = useHistory<ChokingHistory>(player)
const finishers = computed(() => (history.value ? finishersOf(history.value) : []))
const columns = computed(() =>
  finishers.value.map(({ timeMs, isFreeRider }, i) => ({
    rank: i + 1,
    seconds: Math.min(timeMs, player.readout.value) / 1000,
    tone: timeMs > player.readout.value ? 'idle' : isFreeRider ? 'bad' : 'good',
    isDone: timeMs <= player.readout.value,
  })),
)
const doneCount = computed(() => columns.value.filter(({ isDone }) => isDone).length)
/** Whole minutes, so that similar runs share an axis, plus room for the labels. */
const maxSeconds = computed(() => 1.2 * 60 * Math.max(1, Math.ceil(player.end.value / 60_000)))
const giver = computed(() => columns.value.find(({ tone }) => tone === 'good'))
const rider = computed(() => columns.value.findLast(({ tone }) => tone === 'bad'))
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      v-slot="{ x, y, plot }"
      :label="`${doneCount} of ${columns.length} peers have finished`"
      :x="{
        label:
          doneCount < columns.length
            ? `${doneCount} of ${columns.length} peers have finished`
            : 'peers, in finishing order',
        domain: [0, columns.length + 1],
      }"
      :y="{ label: 'time (s)', domain: [0, maxSeconds] }"
      :series="[]"
    >
      <path
        v-for="{ rank, seconds, tone, isDone } of columns"
        :key="rank"
        :d="`M${x(rank)} ${y(0)}V${y(seconds)}`"
        :stroke="`var(--tone-${tone}, var(--idle))`"
        :stroke-width="(x(1) - x(0)) * (tone === 'bad' ? 0.9 : 0.5)"
        :style="{ opacity: isDone ? 1 : 0.3 }"
      />
      <FigureCallout
        v-if="giver"
        tone="good"
        :x="plot.left + 10"
        :y="plot.top + 14"
        :to="{ x: x(giver.rank), y: y(giver.seconds) }"
        >contributor</FigureCallout
      >
      <FigureCallout
        v-if="rider"
        tone="bad"
        anchor="end"
        :x="plot.right"
        :y="plot.top + 14"
        :to="{ x: x(rider.rank), y: y(rider.seconds) }"
        >free rider</FigureCallout
      >
    </XYChart>
  </div>
</template>
