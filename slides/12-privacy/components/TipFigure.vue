<!-- The figure for the closing exercise: a tip reaches a newspaper through two volunteer relays. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const volunteers = Array.from({ length: 20 }, (_, i) => ({ x: 140 + (i % 5) * 85, y: 150 + Math.floor(i / 5) * 85 }))
const malicious = [7, 15]
const path = [{ x: 310, y: 40 }, volunteers[6]!, volunteers[13]!, { x: 310, y: 510 }]
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="550"
    viewBox="0 0 620 550"
    role="img"
    aria-label="Twenty volunteers, two of whom are malicious. A tip travels from its source through two volunteers to a newspaper."
  >
    <FigureNode
      v-for="({ x, y }, i) of volunteers"
      :key="i"
      :x="x"
      :y="y"
      :tone="malicious.includes(i) ? 'bad' : 'idle'"
    />
    <FigureArrow
      v-for="({ x, y }, i) of path.slice(1)"
      :key="`a${i}`"
      :x1="path[i]!.x"
      :y1="path[i]!.y"
      :x2="x"
      :y2="y"
    />
    <FigureNode v-for="i of [0, 3]" :key="`e${i}`" :x="path[i]!.x" :y="path[i]!.y" tone="good" />
    <text class="label" x="340" y="48">source</text>
    <text class="label" x="340" y="518">newspaper</text>
  </svg>
</template>

<style scoped>
.figure .label {
  font-size: 25px;
}
</style>
