<!-- A rating graph of fourteen peers. Four form a clique that rates only itself, but they look like all the others. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

/** The `cover` variant is sized for the cover slide. */
const { kind = 'plain' } = defineProps<{ kind?: 'plain' | 'cover' }>()

/** The peers that each peer has rated positively. Peer 4 is honest but has rated a clique member. */
const ratings = [
  [1, 3],
  [2, 5],
  [0, 6],
  [4, 7],
  [8, 10],
  [9, 3],
  [1, 8],
  [5, 2],
  [9, 0],
  [6, 4],
  [11, 12],
  [12, 13],
  [13, 10],
  [10, 11],
]
/** Each peer's position on the circle, shuffled to hide the clique. */
const positions = [0, 9, 3, 12, 6, 1, 10, 4, 13, 7, 2, 11, 5, 8]
const peers = positions.map((position) => {
  const angle = (2 * Math.PI * position) / positions.length - Math.PI / 2
  return { x: 290 + 250 * Math.cos(angle), y: 290 + 250 * Math.sin(angle) }
})
const arrows = ratings.flatMap((rated, from) => rated.map((to) => ({ from, to })))
</script>

<template>
  <svg
    class="figure"
    :class="{ 'cover-figure': kind === 'cover' }"
    width="580"
    height="580"
    viewBox="0 0 580 580"
    role="img"
    aria-label="Fourteen peers, each of which has rated two other peers positively."
  >
    <FigureArrow
      v-for="{ from, to } of arrows"
      :key="`${from} ${to}`"
      :x1="peers[from]!.x"
      :y1="peers[from]!.y"
      :x2="peers[to]!.x"
      :y2="peers[to]!.y"
      kind="way"
    />
    <FigureNode v-for="({ x, y }, peer) of peers" :key="peer" :x="x" :y="y" tone="idle" :r="17" />
  </svg>
</template>

<style scoped>
.cover-figure {
  position: absolute;
  top: 70px;
  right: 40px;
  width: 580px;
}
</style>
