<!-- Nodes run the same contract calls in the same order. A node that gets a different result is rejected. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

const nodes = [
  { result: 'Ann 7', tone: 'good' },
  { result: 'Ann 7', tone: 'good' },
  { result: 'Ann 9', tone: 'bad' },
  { result: 'Ann 7', tone: 'good' },
] as const
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="400"
    viewBox="0 0 1168 400"
    role="img"
    aria-label="Four nodes run the same program on the calls in a block. Three get the same result, and they reject the fourth node’s different result."
  >
    <rect class="box" x="0" y="60" width="290" height="250" rx="8" />
    <text class="strong" x="24" y="106">calls, in order</text>
    <text class="mono-text" x="24" y="160">Ann deposits 9</text>
    <text class="mono-text" x="24" y="206">Ann votes yes</text>
    <text class="mono-text" x="24" y="252">Ann pays Bob 2</text>
    <g v-for="({ result, tone }, i) of nodes" :key="i" :transform="`translate(0 ${38 + i * 98})`">
      <path class="way" :d="`M290 ${147 - i * 98}C370 ${147 - i * 98} 370 0 440 0`" />
      <rect class="box" x="440" y="-32" width="240" height="64" rx="8" />
      <text x="560" y="9" text-anchor="middle">the same program</text>
      <path class="way" d="M680 0h100" />
      <FigureNode :x="810" :y="0" :tone="tone" :r="22" />
      <text class="mono-text" x="860" y="9">{{ result }}</text>
      <text v-if="tone === 'bad'" class="soft-text" x="960" y="9">rejected</text>
    </g>
  </svg>
</template>

<style scoped>
.figure text {
  font-size: 24px;
}
.strong {
  font-weight: 700;
}
.box {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 3;
}
</style>
