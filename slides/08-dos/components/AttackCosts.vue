<!-- How many addresses it takes to saturate a server, without and with a limit per address. -->
<script setup lang="ts">
import { FigureNode, SlideFigure } from '@peerlab/ui/components'

const cases = [
  { title: 'No limit', side: 1, rate: 100, price: '1 address' },
  { title: 'At most 4 requests/s per address', side: 5, rate: 4, price: '25 addresses' },
]
const offsetOf = (index: number, side: number): number => 38 * (index - (side - 1) / 2)
</script>

<template>
  <SlideFigure
    label="One address can saturate a server that handles 100 requests per second. At 4 per address, it takes 25."
  >
    <g v-for="({ title, side, rate, price }, row) of cases" :key="title" :transform="`translate(0 ${130 + 260 * row})`">
      <text class="big-text" y="-110" text-anchor="start">{{ title }}</text>
      <text y="-22" text-anchor="start">the attacker needs</text>
      <text class="huge-text fill-bad" y="28" text-anchor="start">{{ price }}</text>
      <FigureNode
        v-for="(_, i) of side ** 2"
        :key="i"
        :x="420 + offsetOf(i % side, side)"
        :y="offsetOf(Math.floor(i / side), side)"
        tone="bad"
      />
      <path class="fill-bad" d="M540-36H880l40 36-40 36H540z" />
      <text class="inverse-text" x="716" y="8">{{ side ** 2 }} × {{ rate }} requests/s</text>
      <rect class="idle" x="930" y="-80" width="236" height="160" rx="14" />
      <text class="big-text" x="1048" y="-6">your node</text>
      <text x="1048" y="30">saturated at 100/s</text>
    </g>
  </SlideFigure>
</template>
