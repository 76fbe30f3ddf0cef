<!-- The topology for the transfer exercise: five fully connected hubs, and many peers with a single link. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const center = { x: 300, y: 290 }
const around = (count: number, turn: number, at: { x: number; y: number }, rx: number, ry: number) =>
  Array.from({ length: count }, (_, index) => {
    const angle = ((index + turn) / count) * 2 * Math.PI
    return { x: at.x + rx * Math.cos(angle), y: at.y + ry * Math.sin(angle) }
  })
const hubs = around(5, 0.25, center, 150, 150)
const leaves = hubs.map((hub) => {
  const outward = Math.atan2(hub.y - center.y, hub.x - center.x)
  return Array.from({ length: 9 }, (_, index) => {
    const angle = outward + ((index - 4) / 8) * 2.3
    const length = index % 2 === 0 ? 92 : 126
    return { x: hub.x + length * Math.cos(angle), y: hub.y + length * Math.sin(angle) }
  })
})
const publisher = leaves[3]![5]!
</script>

<template>
  <svg
    class="figure"
    width="600"
    height="590"
    viewBox="0 0 600 590"
    role="img"
    aria-label="Five hubs that are all linked to each other. Every other peer has a single link to one hub."
  >
    <template v-for="(hub, index) of hubs" :key="index">
      <line
        v-for="(other, to) of [...hubs.slice(index + 1), ...leaves[index]!]"
        :key="to"
        class="link"
        :x1="hub.x"
        :y1="hub.y"
        :x2="other.x"
        :y2="other.y"
      />
    </template>
    <template v-for="(hub, index) of hubs" :key="`peers ${index}`">
      <circle v-for="(leaf, to) of leaves[index]" :key="to" class="idle" r="12" :cx="leaf.x" :cy="leaf.y" />
      <circle class="idle" r="34" :cx="hub.x" :cy="hub.y" />
      <text :x="hub.x" :y="hub.y + 8" text-anchor="middle">hub</text>
    </template>
    <FigureNode v-bind="publisher" tone="special" />
    <text class="bold-text fill-special" :x="publisher.x" :y="publisher.y - 28" text-anchor="middle">publisher</text>
  </svg>
</template>
