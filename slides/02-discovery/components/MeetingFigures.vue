<!-- mDNS, rendezvous, and peer exchange, side by side. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, spokes } from '@peerlab/ui/figures'

const ways = [
  { name: 'mDNS', others: 'machines on your LAN', via: '', needs: 'Needs a shared local network' },
  { name: 'Rendezvous point', others: 'peers that registered', via: 'directory', needs: 'Needs a special node' },
  { name: 'Peer exchange', others: 'its own peers', via: 'any peer', needs: 'Needs just one peer' },
]
const peers = grid(3, 3, { x: 76, y: 80 }, 110)
const middle = { x: 186, y: 200 }
</script>

<template>
  <FigurePanels :columns="3">
    <FigurePanel
      v-for="{ name, others, via, needs } of ways"
      :key="name"
      :title="name"
      :height="400"
      :label="`You learn the addresses of ${others}.`"
    >
      <rect v-if="name === 'Peer exchange'" class="fill-good" width="100%" height="100%" opacity="0.14" />
      <text x="186" y="42">{{ others }}</text>
      <template v-if="via">
        <path class="link" :d="spokes(middle, peers)" />
        <FigureNode v-bind="middle" :r="18" :tone="via === 'directory' ? 'special' : 'good'" />
        <text class="bold-text" x="220" y="210" text-anchor="start">{{ via }}</text>
      </template>
      <FigureArrow
        v-for="{ x, y } of via ? [middle] : peers"
        :key="x"
        kind="names"
        :x1="x"
        :y1="y"
        :x2="186"
        :y2="344"
        :gap="32"
      />
      <text class="fill-second" x="280" y="290">addresses</text>
      <FigureNodes :points="peers" tone="good" :r="18" />
      <FigureNode :x="186" :y="344" :r="18">you</FigureNode>
      <template #caption><b>{{ needs }}</b></template>
    </FigurePanel>
  </FigurePanels>
</template>
