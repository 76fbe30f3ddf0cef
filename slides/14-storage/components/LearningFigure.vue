<!-- An aggregator sends the model to three devices, which return updates and keep their data local. -->
<script setup lang="ts">
import { FigureArrow, FigureNode } from '@peerlab/ui/components'

const devices = [110, 230, 350]
/** The offsets of a device's data points from its position. */
const points = [
  [30, -28],
  [58, -14],
  [44, 8],
  [76, 14],
  [90, -22],
  [62, 34],
] as const
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="460"
    viewBox="0 0 1168 460"
    role="img"
    aria-label="An aggregator sends the model to three devices. Each one trains on its local data and returns only the weights, which the aggregator averages."
  >
    <FigureNode :x="210" :y="230" tone="second" :r="52" />
    <text x="210" y="330" text-anchor="middle">aggregator</text>
    <text class="soft-text" x="210" y="362" text-anchor="middle">averages the updates</text>
    <g v-for="(y, i) of devices" :key="y">
      <FigureArrow :x1="230" :y1="208 + 24 * (i - 1)" :x2="850" :y2="y - 12" kind="names" :gap="62" />
      <FigureArrow :x1="850" :y1="y + 14" :x2="230" :y2="250 + 24 * (i - 1)" kind="way" :gap="62" />
      <FigureNode :x="850" :y="y" tone="good" :r="32" />
      <circle v-for="[dx, dy] of points" :key="dx" class="point" :cx="884 + dx + 6 * i" :cy="y + dy" r="6" />
    </g>
    <text class="out" x="470" y="96" text-anchor="middle">global model</text>
    <text class="back" x="520" y="390" text-anchor="middle">model updates</text>
    <text class="soft-text" x="940" y="440" text-anchor="middle">data stays local</text>
  </svg>
</template>

<style scoped>
.figure text {
  font-size: 25px;
}
.figure .out {
  fill: var(--tone-second);
  font-weight: 700;
}
.figure .back {
  fill: var(--tone-good);
  font-weight: 700;
}
.point {
  fill: var(--ink);
}
</style>
