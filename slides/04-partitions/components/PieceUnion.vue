<!-- Three partial copies that add up to a whole file. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'

const peers = [
  [1, 2, 5, 7],
  [2, 3, 4, 7],
  [4, 6, 7, 8],
]
const rows = [
  ...peers.map((pieces, i) => ({ name: `peer ${i + 1}`, pieces: new Set(pieces), y: 110 * i, fill: 'fill-good' })),
  { name: 'together', pieces: new Set(peers.flat()), y: 390, fill: 'fill-second' },
]
</script>

<template>
  <SlideFigure label="Three peers each have half of the eight pieces, and together they have all of them.">
    <path class="axis" d="M0 350H1168" />
    <g v-for="{ name, pieces, y, fill } of rows" :key="name" :transform="`translate(0 ${y})`">
      <text class="big-text" y="56" text-anchor="start">{{ name }}</text>
      <g v-for="piece of 8" :key="piece" :transform="`translate(${60 + 104 * piece} 0)`">
        <rect :class="pieces.has(piece) ? fill : 'area'" width="92" height="92" rx="14" />
        <text v-if="pieces.has(piece)" class="big-text inverse-text" x="46" y="56">{{ piece }}</text>
      </g>
      <text :class="[fill, pieces.size === 8 ? 'huge-text' : 'big-text']" x="1084" y="58">{{ pieces.size }} of 8</text>
    </g>
  </SlideFigure>
</template>
