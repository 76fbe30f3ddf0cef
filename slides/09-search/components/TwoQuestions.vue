<!-- The two steps of a search: from keywords to a hash, and from the hash to its providers. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const files = [
  { hash: '7f3a…', y: 96 },
  { hash: '91c0…', y: 200 },
  { hash: 'e42d…', y: 304 },
]
const holders = [46, 146, 246]
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="440"
    viewBox="0 0 1168 440"
    role="img"
    aria-label="The keyword moonlight matches three files, each with its own hash. One hash leads to three nodes that have that file."
  >
    <rect class="card" x="2" y="160" width="220" height="80" rx="14" />
    <text class="big-text" x="112" y="210" text-anchor="middle">moonlight</text>
    <g v-for="{ hash, y } of files" :key="hash">
      <FigureArrow kind="question" :x1="222" :y1="200" :x2="470" :y2="y" :gap="12" />
      <rect class="card" x="470" :y="y - 36" width="190" height="72" rx="14" />
      <text class="hash" x="565" :y="y + 9" text-anchor="middle">{{ hash }}</text>
    </g>
    <g v-for="y of holders" :key="y">
      <FigureArrow kind="names" :x1="660" :y1="96" :x2="960" :y2="y" :gap="22" />
      <FigureNode tone="good" :x="960" :y="y" :r="18" />
    </g>
    <text class="big-text" x="345" y="396" text-anchor="middle">1. Which file?</text>
    <text class="soft-text" x="345" y="428" text-anchor="middle">keyword search: many possible matches</text>
    <text class="big-text" x="860" y="396" text-anchor="middle">2. Which nodes have it?</text>
    <text class="soft-text" x="860" y="428" text-anchor="middle">content routing: one exact, verifiable hash</text>
  </svg>
</template>

<style scoped>
.figure .card {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 2;
}
.figure .hash {
  font-family: var(--font-mono);
  font-size: 28px;
}
.figure .soft-text {
  font-size: 24px;
}
</style>
