<!-- The closing exercise: a mesh of scooters that depends on one directory. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const list = { x: 310, y: 84 }
const scooters = [
  { x: 70, y: 230 },
  { x: 190, y: 270 },
  { x: 300, y: 226 },
  { x: 430, y: 262 },
  { x: 540, y: 214 },
  { x: 110, y: 380 },
  { x: 250, y: 400 },
  { x: 390, y: 390 },
  { x: 520, y: 370 },
]
const talks = [
  [0, 1],
  [1, 2],
  [2, 3],
  [3, 4],
  [0, 5],
  [1, 6],
  [6, 7],
  [3, 7],
  [4, 8],
  [7, 8],
] as const
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="470"
    viewBox="0 0 620 470"
    role="img"
    aria-label="Nine scooters are linked to their neighbors. Each one also queries a central directory for nearby scooters."
  >
    <line
      v-for="(scooter, i) of scooters"
      :key="`q${i}`"
      class="formula"
      :x1="scooter.x"
      :y1="scooter.y"
      :x2="list.x"
      :y2="list.y"
    />
    <line
      v-for="[a, b] of talks"
      :key="`${a} ${b}`"
      class="way"
      :x1="scooters[a]!.x"
      :y1="scooters[a]!.y"
      :x2="scooters[b]!.x"
      :y2="scooters[b]!.y"
    />
    <FigureNode v-for="(scooter, i) of scooters" :key="i" v-bind="scooter" tone="good" :r="14" />
    <circle class="hole" r="36" :cx="list.x" :cy="list.y" />
    <FigureNode v-bind="list" tone="special" :r="24" />
    <text :x="list.x + 48" :y="list.y - 28">directory of scooters</text>
    <text class="soft-text" :x="list.x + 48" :y="list.y - 2">queried once an hour</text>
    <text x="310" y="452" text-anchor="middle">scooters talk to each other directly</text>
  </svg>
</template>

<style scoped>
.hole {
  fill: var(--panel);
}
.figure .formula {
  stroke-width: 1.5;
}
.figure .way {
  stroke-width: 2.5;
}
</style>
