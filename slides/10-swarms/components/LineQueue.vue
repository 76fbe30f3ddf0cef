<!-- Compares a home router's queue during a TCP upload and during a uTP upload. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const rows = [
  { y: 62, name: 'TCP', packets: 11, wait: 'seconds' },
  { y: 212, name: 'uTP', packets: 1, wait: 'at most 0.1 s' },
]
</script>

<template>
  <svg
    class="figure"
    width="500"
    height="300"
    viewBox="0 0 500 300"
    role="img"
    aria-label="With TCP, the upload fills the router’s queue and delays a voice call by seconds. With uTP, the queue stays almost empty."
  >
    <g v-for="{ y, name, packets, wait } of rows" :key="name">
      <text class="big-text" x="0" :y="y - 26">{{ name }}</text>
      <text class="soft-text" x="420" :y="y - 26" text-anchor="end">your call waits {{ wait }}</text>
      <rect class="queue" x="44" :y="y - 8" width="376" height="56" rx="6" />
      <rect
        v-for="packet of packets"
        :key="packet"
        class="fill-good"
        :x="420 - 29 * packet - 2"
        :y="y + 2"
        width="24"
        height="36"
      />
      <FigureNode tone="special" :r="13" :x="420 - 29 * packets - 24" :y="y + 20" />
      <path class="way" :d="`M426 ${y + 20}h52m-12 -8l12 8l-12 8`" />
    </g>
  </svg>
</template>

<style scoped>
.queue {
  fill: none;
  stroke: var(--idle);
  stroke-width: 2.5;
}
</style>
