<!-- Which party on the path sees your IP address, and which sees the sites that you visit. -->
<script setup lang="ts">
import { FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid } from '@peerlab/ui/figures'

const paths = [
  { name: 'Nothing', hops: ['ISP'], seesYou: 0, seesSite: 0, result: 'Your ISP sees you and the site' },
  { name: 'A VPN', hops: ['ISP', 'VPN'], seesYou: 1, seesSite: 1, result: 'The VPN sees you and the site' },
  { name: 'Tor', hops: ['entry', 'middle', 'exit'], seesYou: 0, seesSite: 2, result: 'No relay sees both ends' },
]
const top = 34
const bottom = 366
const hopY = (index: number, count: number): number => top + ((bottom - top) * (index + 1)) / (count + 1)
</script>

<template>
  <FigurePanels :columns="3">
    <FigurePanel
      v-for="{ name, hops, seesYou, seesSite, result } of paths"
      :key="name"
      :title="name"
      :height="400"
      :label="`Your traffic passes through: ${hops.join(', ')}.`"
    >
      <path class="way" :d="`M116 ${top}V${bottom}`" />
      <FigureNodes :points="grid(2, 1, { x: 116, y: top }, bottom - top)" tone="good" :r="15" />
      <text x="88" :y="top + 7" text-anchor="end">you</text>
      <text x="88" :y="bottom + 7" text-anchor="end">site</text>
      <g v-for="(hop, index) of hops" :key="hop" :transform="`translate(116 ${hopY(index, hops.length)})`">
        <FigureNode :x="0" :y="0" :tone="index === seesYou && index === seesSite ? 'bad' : 'idle'" :r="18" />
        <text x="-28" y="7" text-anchor="end">{{ hop }}</text>
        <text v-if="index === seesYou" class="bold-text" x="34" :y="seesYou === seesSite ? -6 : 7" text-anchor="start"
          >sees your IP</text
        >
        <text v-if="index === seesSite" class="bold-text" x="34" :y="seesYou === seesSite ? 20 : 7" text-anchor="start"
          >sees the sites</text
        >
      </g>
      <template #caption><b>{{ result }}</b></template>
    </FigurePanel>
  </FigurePanels>
</template>
