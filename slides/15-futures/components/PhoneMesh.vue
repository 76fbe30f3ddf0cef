<!-- The closing exercise: a mesh of phones that all depend on one app store. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const phones = [
  [70, 300],
  [150, 220],
  [160, 370],
  [250, 300],
  [262, 430],
  [340, 220],
  [352, 360],
  [440, 290],
  [450, 430],
  [540, 360],
].map(([x, y]) => ({ x: x!, y: y! }))
const isNear = (a: { x: number; y: number }, b: { x: number; y: number }): boolean =>
  Math.hypot(a.x - b.x, a.y - b.y) < 135
const links = phones.flatMap((a, i) =>
  phones.slice(i + 1).flatMap((b) => (isNear(a, b) ? [`M${a.x} ${a.y}L${b.x} ${b.y}`] : [])),
)
</script>

<template>
  <svg
    class="figure"
    width="620"
    height="500"
    viewBox="0 0 620 500"
    role="img"
    aria-label="Ten phones relay messages to each other. All of them installed the app from the same app store."
  >
    <path class="link" :d="links.join('')" />
    <FigureArrow v-for="i of [1, 5, 7]" :key="i" :x1="310" :y1="70" :x2="phones[i]!.x" :y2="phones[i]!.y" :gap="26" />
    <FigureNode :x="310" :y="60" :r="26" tone="second" />
    <text class="label" x="352" y="69">app store</text>
    <FigureNode v-for="({ x, y }, i) of phones" :key="`p${i}`" :x="x" :y="y" :r="17" tone="good" />
  </svg>
</template>

<style scoped>
.figure .label {
  font-size: 25px;
}
</style>
