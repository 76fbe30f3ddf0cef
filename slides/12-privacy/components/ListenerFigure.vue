<!-- Four eavesdroppers, each connected to many nodes. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const place = (column: number, row: number) => ({ x: 60 + 100 * column, y: 70 + 120 * row })
const nodes = Array.from({ length: 16 }, (_, i) => ({ column: i % 4, row: Math.floor(i / 4) }))
const listeners = Array.from({ length: 4 }, (_, row) => place(5, row))
/** Offset the links so that each eavesdropper is connected to a node in every row. */
const links = nodes
  .map(({ column, row }) => [place(column, row), listeners[(row + column + 1) % 4]!] as const)
  .map(([from, to]) => `M${from.x} ${from.y}L${to.x} ${to.y}`)
  .join('')
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="520"
    viewBox="0 0 620 520"
    role="img"
    aria-label="Sixteen nodes, each connected to one of four eavesdroppers."
  >
    <path class="heard" :d="links" />
    <FigureNode v-for="({ column, row }, i) of nodes" :key="i" tone="good" v-bind="place(column, row)" />
    <FigureNode v-for="(listener, i) of listeners" :key="i" tone="bad" :r="20" v-bind="listener" />
    <text class="soft-text" x="210" y="490" text-anchor="middle">Bitcoin nodes</text>
    <text class="soft-text" x="616" y="490" text-anchor="end">eavesdroppers</text>
  </svg>
</template>

<style scoped>
.heard {
  fill: none;
  stroke: var(--tone-bad);
  stroke-width: 2;
  stroke-dasharray: 5 8;
}
.figure text {
  font-size: 27px;
}
</style>
