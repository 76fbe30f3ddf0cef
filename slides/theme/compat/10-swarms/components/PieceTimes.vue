<!-- The optimal schedule for sending one or four pieces to three peers, when each node uploads one piece at a time. -->
<script setup lang="ts">
import XYChart from '../../../../../ui/charts/XYChart.vue'

const { pieces } = defineProps<{ /** The number of pieces in the file. */ pieces: 1 | 4 }>()

const names = ['A', 'B', 'C']
/**
 * When each of a peer's transfers starts, measured in the time needed to upload one piece. Each sender already has its
 * piece by then.
 */
const arrivals = {
  1: [[0], [1], [1]],
  4: [
    [0, 2, 3, 4],
    [1, 2, 3, 4],
    [1, 2, 3, 4],
  ],
}
const bars = arrivals[pieces].flatMap((times, peer) => times.map((time) => ({ peer, from: time / pieces })))
const end = Math.max(...bars.map(({ from }) => from)) + 1 / pieces
</script>

<template>
  <XYChart
    v-slot="{ x, y }"
    :label="`With ${pieces === 1 ? 'one piece' : 'four pieces'}, three peers finish in ${end} times the duration of one full-file upload.`"
    :x="{ label: 'time, in full-file uploads', domain: [0, 2.2], ticks: [0, 1, 2] }"
    :y="{ domain: [2.6, -1], ticks: [0, 1, 2], format: (peer) => names[peer]! }"
    :series="[]"
    :marks="[{ x: end, label: `finished at ${end}`, tone: 'd', side: 'left' }]"
    height="14em"
  >
    <path
      :d="bars.map(({ peer, from }) => `M${x(from) + 2} ${y(peer)}H${x(from + 1 / pieces) - 2}`).join('')"
      stroke="var(--tone-a)"
      stroke-width="44"
    />
  </XYChart>
</template>
