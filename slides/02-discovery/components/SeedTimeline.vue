<!-- When a restarted Bitcoin node falls back to each source of addresses. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'

const sources = [
  { name: 'Saved peers', seconds: 0, origin: 'from the previous run', condition: 'always' },
  {
    name: 'DNS seeds',
    seconds: 11,
    origin: 'from third parties',
    condition: 'if it has fewer than two outbound peers',
  },
  { name: 'Fixed seeds', seconds: 60, origin: 'built into the client', condition: 'if it has no addresses' },
].map((source, row) => ({ ...source, x: 280 + 9.5 * source.seconds, y: 10 + 135 * row }))
</script>

<template>
  <SlideFigure
    label="A node dials saved peers at once, queries DNS seeds after 11 seconds, and uses fixed seeds after 60."
  >
    <path class="axis" d="M280 420H1168" />
    <text class="soft-text" y="462" text-anchor="start">time since startup</text>
    <g v-for="{ name, seconds, origin, condition, x, y } of sources" :key="name" text-anchor="start">
      <text class="big-text" :y="y + 42">{{ name }}</text>
      <text class="soft-text" :y="y + 76">{{ origin }}</text>
      <path class="formula" :d="`M${x} ${y}V428`" />
      <path class="fill-good" :d="`M${x} ${y}H1128l40 50-40 50H${x}z`" />
      <text class="inverse-text" :x="x + 24" :y="y + 58">{{ condition }}</text>
      <text class="huge-text" :x y="470" text-anchor="middle">{{ seconds }} s</text>
    </g>
  </SlideFigure>
</template>
