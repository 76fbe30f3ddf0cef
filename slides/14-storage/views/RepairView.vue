<!-- Plots the file's piece count over the run, which falls as disks fail and jumps at each repair. -->
<script setup lang="ts">
import type { RepairHistory } from '@peerlab/engine/scenarios'
import { ViewArea, XYChart } from '@peerlab/ui/components'
import { formatCount } from '@peerlab/ui/figures'
import { parameterOf, useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const monthMs = 10_000

const history = useHistory<RepairHistory>(player)
const needed = computed(() => parameterOf(player, 'needed'))
const total = computed(() => parameterOf(player, 'total'))

/** Skips the initial upload, during which the piece count only rises. */
const stored = computed(() => {
  const all = history.value?.left ?? []
  const first = all.findIndex(([, count], i) => count > (all[i + 1]?.[1] ?? 0))
  return all.slice(Math.max(0, first))
})
const past = computed(() => stored.value.filter(([time]) => time <= player.readout.value))
const left = computed(() => past.value.at(-1)?.[1] ?? 0)
const repairs = computed(() => (history.value?.repairs ?? []).filter(({ time }) => time <= player.readout.value))
const sumOf = (key: 'fetched' | 'made'): number => repairs.value.reduce((sum, repair) => sum + repair[key], 0)

const spare = computed(() => Math.max(1, total.value - needed.value))
/** The y-axis extends below `needed`, which leaves room for the totals. */
const floor = computed(() => needed.value - spare.value / 4)
/** From this time on, the line runs through that room, so the labels move out of its way. */
const lostAtMs = computed(() => past.value.find(([, count]) => count < needed.value)?.[0] ?? Infinity)
const markSide = computed(() => (lostAtMs.value < player.end.value / 2 ? 'right' : 'left'))
const points = computed(() =>
  [...past.value, [player.readout.value, left.value] as const].map(
    ([time, count]) => [time / monthMs, Math.max(count, floor.value)] as const,
  ),
)
</script>

<template>
  <ViewArea :label="`The file has ${left} pieces left after ${repairs.length} repairs.`">
    <template #chart>
      <XYChart
        v-slot="{ y, plot }"
        label="pieces left"
        :x="{ label: 'months', domain: [0, Math.max(player.end.value, 1) / monthMs] }"
        :y="{ label: 'pieces left', domain: [floor, needed + spare], ticks: [needed, needed + spare] }"
        :series="[{ points, shape: 'step', label: String(left) }]"
        :marks="[{ y: needed, label: `lost below ${needed}`, tone: 'bad', side: markSide }]"
        :label-length="2"
        height="100%"
      >
        <text
          v-bind="
            Number.isFinite(lostAtMs)
              ? { x: plot.right, y: plot.top, dy: '-1.2em', 'text-anchor': 'end' }
              : { x: plot.left, y: y(needed), dy: '1.2em' }
          "
        >
          <tspan v-if="plot.right > 420" dx="0.6em">{{ formatCount(repairs.length, 'repair') }}:</tspan>
          <tspan fill="var(--tone-special)" dx="0.5em">{{ sumOf('fetched').toLocaleString('en') }} fetched</tspan>
          <tspan fill="var(--tone-second)" dx="0.5em">{{ sumOf('made').toLocaleString('en') }} rebuilt</tspan>
        </text>
      </XYChart>
    </template>
  </ViewArea>
</template>
