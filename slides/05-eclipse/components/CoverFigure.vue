<!-- The cover figure: one attacker behind hundreds of addresses. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const node = { x: 40, y: 290 }
const attacker = { x: 560, y: 290 }
/** The attacker's addresses, in columns that are taller in the middle. The victim sees only the first column. */
const columns = Array.from({ length: 13 }, (_, column) => {
  const count = column === 0 ? 8 : 30 - Math.abs(column - 6) * 2
  const pitch = column === 0 ? 54 : 18
  const x = column === 0 ? 170 : 206 + column * 18
  return Array.from({ length: count }, (_, row) => ({ x, y: node.y + (row - (count - 1) / 2) * pitch }))
})
const [seen, ...hidden] = columns
const strings = hidden
  .at(-1)!
  .map(({ x, y }) => `M${x + 8} ${y}L${attacker.x} ${attacker.y}`)
  .join('')
</script>

<template>
  <svg
    class="figure cover-figure"
    viewBox="0 0 620 580"
    role="img"
    aria-label="A node with eight peers. Behind them are hundreds of addresses, and one attacker owns all of them."
  >
    <path class="strings" :d="strings" />
    <line v-for="{ y, x } of seen" :key="y" class="link" :x1="node.x" :y1="node.y" :x2="x" :y2="y" />
    <template v-for="(column, i) of hidden" :key="i">
      <FigureNode v-for="{ x, y } of column" :key="y" tone="bad" :x="x" :y="y" :r="5" />
    </template>
    <FigureNode v-for="{ x, y } of seen" :key="y" tone="good" :x="x" :y="y" :r="16" />
    <FigureNode tone="special" :x="node.x" :y="node.y" :r="20" />
    <FigureNode tone="bad" :x="attacker.x" :y="attacker.y" :r="42" />
  </svg>
</template>

<style scoped>
.cover-figure {
  position: absolute;
  inset: 50px 30px 50px 610px;
  width: 640px;
  height: 620px;
}
.strings {
  fill: none;
  stroke: var(--tone-bad);
  stroke-width: 1.2;
}
</style>
