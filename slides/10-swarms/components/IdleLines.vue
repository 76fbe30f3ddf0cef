<!-- Peers download from a single server while their own uplinks sit idle. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const server = { x: 310, y: 70 }
const peers = Array.from({ length: 15 }, (_, index) => ({
  x: 70 + 120 * (index % 5),
  y: 250 + 120 * Math.floor(index / 5),
}))
</script>

<template>
  <svg
    class="figure"
    width="560"
    height="560"
    viewBox="30 0 560 560"
    role="img"
    aria-label="A server sends a file to one of fifteen peers. The others wait, and their upload bandwidth goes unused."
  >
    <FigureArrow :x1="server.x" :y1="server.y" :x2="peers[2]!.x" :y2="peers[2]!.y" :gap="34" />
    <FigureNode tone="special" :r="22" :x="server.x" :y="server.y" />
    <text :x="server.x + 44" :y="server.y + 7">one shared uplink</text>
    <path
      class="unused"
      d="M70 250h480M70 370h480M70 490h480M70 250v240M190 250v240M310 250v240M430 250v240M550 250v240"
    />
    <FigureNode v-for="(peer, index) of peers" :key="index" :tone="index === 2 ? 'good' : 'idle'" v-bind="peer" />
    <text class="soft-text" x="310" y="545" text-anchor="middle">dashed: unused upload capacity</text>
  </svg>
</template>

<style scoped>
.unused {
  fill: none;
  stroke: var(--idle);
  stroke-width: 3;
  stroke-dasharray: 7 9;
}
</style>
