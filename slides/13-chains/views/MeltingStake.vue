<!-- Plots the voting share of the stake as the inactivity leak lifts it back to two-thirds. -->
<script setup lang="ts">
import type { StakeHistory } from '@peerlab/engine/scenarios'
import type { Mark, Point } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { describeStake } from './describe-chains.ts'

const { player } = defineProps<{ player: Player }>()

const dayMs = 86_400_000

const history = useHistory<StakeHistory>(player)
const days = computed(() => Math.ceil(player.end.value / dayMs) || 1)
const snapshots = computed(() => history.value?.filter(({ time }) => time <= player.readout.value) ?? [])
/** Everyone votes until the fault. We leave that part out, because it would flatten the rest of the curve. */
const pointsOf = (all: StakeHistory): Point[] =>
  all
    .map(({ time, sides }): Point => [time / dayMs, sides[0]!.voting])
    .filter(([, share]) => share < 1 || !hasFault.value)
const hasFault = computed(() => history.value?.some(({ sides }) => sides[0]!.voting < 1))
const domain = computed((): Point => {
  const shares = [2 / 3, ...pointsOf(history.value ?? []).map(([, share]) => share)]
  return [Math.min(...shares) - 0.01, Math.min(1, Math.max(...shares) + 0.01)]
})
const chain = computed(() => snapshots.value.at(-1)?.sides[0])
const marks = computed((): Mark[] => {
  const threshold: Mark = { y: 2 / 3, label: 'finality needs two-thirds', side: 'left' }
  const points = pointsOf(snapshots.value)
  const recovery = points.find(([, share], i) => i > 0 && share >= 2 / 3 && points[i - 1]![1] < 2 / 3)
  if (recovery === undefined) return [threshold]
  return [
    threshold,
    {
      x: recovery[0],
      y: recovery[1],
      label: `finality returns on day ${recovery[0].toFixed(0)}`,
      side: recovery[0] > days.value / 2 ? 'left' : 'right',
      isLarge: true,
    },
  ]
})
</script>

<template>
  <div class="demo-view chart-view">
    <XYChart
      v-slot="{ y, plot }"
      :label="chain ? describeStake(chain.voting, chain.isLeaking) : 'stake'"
      :x="{ label: 'days', domain: [0, days] }"
      :y="{ label: 'share of the stake that votes', domain, format: 'percent' }"
      :series="[{ points: pointsOf(snapshots), shape: 'step' }]"
      :marks="marks"
    >
      <g fill="var(--tone-bad)">
        <path class="stalled" :d="`M${plot.left} ${y(2 / 3)}H${plot.right}V${plot.bottom}H${plot.left}`" />
        <text :x="plot.right - 16" :y="plot.bottom - 16" text-anchor="end">not finalizing</text>
      </g>
    </XYChart>
  </div>
</template>

<style scoped>
.stalled {
  fill-opacity: 0.1;
}
</style>
