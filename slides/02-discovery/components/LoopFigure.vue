<!-- The four steps of the discovery loop, with the messages for each. -->
<script setup lang="ts">
const steps = [
  { x: 280, y: 60, name: 'connect', message: 'hello, welcome' },
  { x: 486, y: 290, name: 'ask', message: 'get-peers' },
  { x: 280, y: 500, name: 'learn', message: 'peers' },
  { x: 74, y: 290, name: 'choose', message: 'at random' },
] as const
/** Start and end angles in degrees, clockwise from the top. The gaps leave room for the labels. */
const arcs = [
  [36, 66],
  [114, 152],
  [208, 246],
  [294, 324],
] as const
const at = (degrees: number): { x: number; y: number } => {
  const angle = (degrees / 180) * Math.PI
  return { x: 280 + 214 * Math.sin(angle), y: 280 - 214 * Math.cos(angle) }
}
const path = ([from, to]: (typeof arcs)[number]): string =>
  `M${at(from).x} ${at(from).y}A214 214 0 0 1 ${at(to - 4).x} ${at(to - 4).y}`
</script>

<template>
  <svg
    class="figure"
    width="560"
    height="560"
    viewBox="0 0 560 560"
    role="img"
    aria-label="A four-step loop: connect, ask for peers, learn their addresses, choose some at random, and connect again."
  >
    <g v-for="arc of arcs" :key="arc[0]">
      <path class="way" :d="path(arc)" />
      <path
        class="head-good"
        d="M0 0l-16-8v16z"
        :transform="`translate(${at(arc[1]).x} ${at(arc[1]).y}) rotate(${arc[1] - 2})`"
      />
    </g>
    <g v-for="{ x, y, name, message } of steps" :key="name">
      <text class="big-text" :x="x" :y="y" text-anchor="middle">{{ name }}</text>
      <text class="mono-text soft-text" :x="x" :y="y + 30" text-anchor="middle">{{ message }}</text>
    </g>
    <text x="280" y="280" text-anchor="middle">until you have</text>
    <text x="280" y="308" text-anchor="middle">enough peers</text>
  </svg>
</template>

<style scoped>
.figure .big-text {
  font-size: 34px;
}
</style>
