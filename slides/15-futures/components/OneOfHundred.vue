<!-- Compares the voting power of the largest token holder with that of the other 99. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const others = Array.from({ length: 99 }, (_, i) => ({
  x: 24 + ((i + 1) % 10) * 34,
  y: 24 + Math.floor((i + 1) / 10) * 34,
}))
</script>

<template>
  <svg
    class="figure"
    width="600"
    height="460"
    viewBox="0 0 600 460"
    role="img"
    aria-label="One of a hundred token holders has 90 percent of the votes, and the other 99 share the remaining 10 percent."
  >
    <FigureNode :x="24" :y="24" :r="12" tone="special" />
    <FigureNode v-for="({ x, y }, i) of others" :key="i" :x="x" :y="y" :r="9" />
    <rect class="fill-special" x="420" y="12" width="70" height="297" />
    <rect class="rest" x="420" y="309" width="70" height="33" />
    <text class="label" x="506" y="168">90%</text>
    <text class="label" x="506" y="335">10%</text>
    <text class="soft-text" x="12" y="396">100 holders</text>
    <text class="soft-text" x="420" y="396">voting power</text>
  </svg>
</template>

<style scoped>
.rest {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 3;
}
.figure .label {
  font-size: 26px;
  font-weight: 700;
}
.figure .soft-text {
  font-size: 26px;
}
</style>
