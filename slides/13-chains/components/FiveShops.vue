<!-- The network for the transfer exercise: five shops that share a ledger of debts. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const shops = Array.from({ length: 5 }, (_, i) => {
  const angle = (2 * Math.PI * i) / 5 - Math.PI / 2
  return { i, x: 290 + 190 * Math.cos(angle), y: 300 + 190 * Math.sin(angle) }
})
const links = shops.flatMap((from) => shops.filter(({ i }) => i > from.i).map((to) => ({ from, to })))
</script>

<template>
  <svg
    class="figure"
    width="580"
    height="560"
    viewBox="0 0 580 560"
    role="img"
    aria-label="Five shops, each connected to the other four."
  >
    <path
      v-for="{ from, to } of links"
      :key="`${from.i} ${to.i}`"
      class="link"
      :d="`M${from.x} ${from.y}L${to.x} ${to.y}`"
    />
    <FigureNode v-for="{ i, x, y } of shops" :key="i" :x="x" :y="y" tone="good" :r="34" />
  </svg>
</template>
