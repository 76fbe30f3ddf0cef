<!-- A network with no owner, surrounded by three adversaries that want to shut it down. -->
<script setup lang="ts">
import { FigureArrow } from '@peerlab/ui/components'
import HubNetwork from './HubNetwork.vue'

const attackers = [
  { name: 'a court', x: 60, y: 40, from: [85, 62], to: [172, 138], questionX: 160 },
  { name: 'a government', x: 540, y: 40, from: [535, 62], to: [448, 138], questionX: 442 },
  { name: 'criminals', x: 310, y: 545, from: [310, 515], to: [310, 442], questionX: 335 },
] as const
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="560"
    viewBox="0 0 620 560"
    role="img"
    aria-label="A court, a government, and criminals are each looking for a way to shut down a network of thirty nodes."
  >
    <HubNetwork :x="310" :y="260" :radius="165" />
    <g v-for="{ name, x, y, from, to, questionX } of attackers" :key="name">
      <text :x="x" :y="y" text-anchor="middle">{{ name }}</text>
      <FigureArrow kind="attack" :gap="0" :x1="from[0]" :y1="from[1]" :x2="to[0]" :y2="to[1]" />
      <text class="big-text" :x="questionX" :y="(from[1] + to[1]) / 2">?</text>
    </g>
  </svg>
</template>

<style scoped>
.figure text:not(.big-text) {
  font-size: 27px;
}
</style>
