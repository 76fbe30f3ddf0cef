<!-- Draws the chain over time, with a branch for each side of a partition. It's dashed while it can't finalize. -->
<script setup lang="ts">
import type { StakeHistory } from '@peerlab/engine/scenarios'
import type { Point, Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const sideLabels = ['one side of the partition', 'the other side']

const dayMs = 86_400_000

const history = useHistory<StakeHistory>(player)
const days = computed(() => Math.ceil(player.end.value / dayMs) || 1)
const snapshots = computed(() => history.value?.filter(({ time }) => time <= player.readout.value) ?? [])
const chains = computed(() => snapshots.value.at(-1)?.sides ?? [])

function branchOf(side: number): Series[] {
  const lane = side === 0 ? 1 : -1
  const stretches: { isLeaking: boolean; points: Point[] }[] = []
  let y = 0
  for (const { time, sides } of snapshots.value) {
    const { isLeaking } = sides[side] ?? sides[0]!
    const point: Point = [time / dayMs, y]
    // Ease toward the lane, so that the branches curve apart.
    y += 0.08 * ((sides.length > 1 ? lane : 0) - y)
    stretches.at(-1)?.points.push(point)
    if (stretches.at(-1)?.isLeaking !== isLeaking) stretches.push({ isLeaking, points: [point] })
  }
  return stretches.map(({ isLeaking, points }, i): Series => {
    const isLast = i === stretches.length - 1
    if (!isLeaking)
      return {
        points,
        shape: 'line-dots',
        tone: side === 1 && isLast ? 'second' : 'good',
        label: isLast ? `finalizes chain ${'AB'[side]}` : '',
      }
    const label = `no finality for ${(points.at(-1)![0] - points[0]![0]).toFixed(0)} days`
    return { points, tone: 'bad', isDashed: true, label, labelAt: [days.value / 2, points.at(-1)![1] - 0.25] }
  })
}
const series = computed(() => chains.value.flatMap((_, side) => branchOf(side)))
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      v-slot="{ x, y }"
      :label="`Chains that are finalizing: ${chains.filter(({ isLeaking }) => !isLeaking).length}.`"
      :x="{ label: 'days', domain: [0, days] }"
      :y="{ domain: [-1.6, 1.4], ticks: [] }"
      :series="series"
      :label-length="'finalizes chain A'.length"
    >
      <text
        v-for="(name, side) of chains.length > 1 ? sideLabels : []"
        :key="side"
        :x="x(days / 2)"
        :y="y(1 - 2 * side)"
        dy="-0.8em"
        text-anchor="middle"
      >
        {{ name }}
      </text>
    </XYChart>
  </div>
</template>
