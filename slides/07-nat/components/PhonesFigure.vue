<!-- The network for the closing exercise: many phones behind a carrier's symmetric NAT, and a few home laptops. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'
import NatWall from './NatWall.vue'

const phones = Array.from({ length: 40 }, (_, i) => ({ x: 60 + (i % 5) * 40, y: 64 + Math.floor(i / 5) * 50 }))
const laptops = Array.from({ length: 10 }, (_, i) => ({ x: 540, y: 64 + i * 39 }))
</script>

<template>
  <svg
    class="figure"
    width="600"
    height="540"
    viewBox="36 0 600 540"
    role="img"
    aria-label="40 phones share one symmetric NAT, and 10 laptops each have their own port-restricted NAT. One relay sits between them."
  >
    <NatWall :x="268" :y="40" :height="396" :width="44" name="symmetric NAT" />
    <circle v-for="({ x, y }, index) of phones" :key="index" class="idle" r="12" :cx="x" :cy="y" />
    <g v-for="({ x, y }, index) of laptops" :key="`laptop ${index}`">
      <NatWall :x="x - 52" :y="y - 15" :width="26" :height="30" />
      <circle class="idle" r="12" :cx="x" :cy="y" />
    </g>
    <FigureNode :x="400" :y="236" tone="special" :r="20">one relay</FigureNode>
    <text x="140" y="464" text-anchor="middle">40 phones</text>
    <text x="526" y="464" text-anchor="middle">10 laptops</text>
    <text class="soft-text" x="516" y="492" text-anchor="middle">each behind its own</text>
    <text class="soft-text" x="516" y="520" text-anchor="middle">port-restricted NAT</text>
  </svg>
</template>
