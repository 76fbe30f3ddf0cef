<!-- A student's node that gossips with js-libp2p nodes through an adapter. The links are illustrative. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const adapter = { x: 450, y: 260 }
const peers = [120, 260, 400].flatMap((y) => [
  { x: 780, y, from: adapter },
  { x: 1040, y, from: { x: 780, y } },
])
</script>

<template>
  <SlideFigure label="A message from your node passes through an adapter and reaches six js-libp2p nodes.">
    <rect class="area" x="660" width="508" height="490" rx="14" />
    <text class="big-text fill-good" x="914" y="48">all 6 receive your message</text>
    <FigureNode :x="80" :y="260" :r="40" tone="special" />
    <text class="big-text fill-special" x="80" y="350">your code</text>
    <FigureArrow :x1="130" :y1="260" :x2="330" :y2="260" :gap="8" />
    <text x="226" y="240">“hello”</text>
    <g v-for="({ x, y, from }, i) of peers" :key="i">
      <FigureArrow :x1="from.x" :y1="from.y" :x2="x" :y2="y" :gap="38" />
      <FigureNode :x :y :r="32" tone="good">js-libp2p</FigureNode>
    </g>
    <rect class="idle" x="330" y="200" width="190" height="120" rx="14" />
    <text class="bold-text" x="425" y="252">adapter to</text>
    <text class="bold-text" x="425" y="284">GossipSub</text>
  </SlideFigure>
</template>
