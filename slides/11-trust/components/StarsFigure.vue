<!-- The figure for the closing exercise: one seller and 500 buyer accounts with no other history. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const buyers = Array.from({ length: 500 }, (_, i) => ({ x: 20 + (i % 25) * 24, y: 20 + Math.floor(i / 25) * 15 }))
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="550"
    viewBox="0 0 620 550"
    role="img"
    aria-label="500 accounts each bought a €1 item from the same seller and left a five-star rating."
  >
    <circle v-for="({ x, y }, i) of buyers" :key="i" class="buyer" r="5" :cx="x" :cy="y" />
    <FigureArrow v-for="x of [110, 210, 310, 410, 510]" :key="x" :x1="x" :y1="318" :x2="310" :y2="468" :gap="14" />
    <text class="label" x="440" y="410">€1 each</text>
    <FigureNode :x="310" :y="490" :r="24" />
    <text class="label" x="352" y="499">seller ★★★★★</text>
  </svg>
</template>

<style scoped>
.buyer {
  fill: none;
  stroke: var(--idle);
  stroke-width: 2.5;
}
.figure .label {
  font-size: 25px;
}
</style>
