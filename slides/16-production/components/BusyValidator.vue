<!-- The transfer case: one validator receives a block from one mesh peer and forwards it to the other seven. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes } from '@peerlab/ui/components'
import { ring } from '@peerlab/ui/figures'

const center = { x: 220, y: 240 }
const peers = ring(8, center, 170)
</script>

<template>
  <svg
    class="figure"
    width="440"
    viewBox="0 0 440 480"
    role="img"
    aria-label="A validator receives a 2 MB block from one peer, and forwards it to seven."
    text-anchor="middle"
  >
    <text x="220" y="32">2 MB per second</text>
    <FigureArrow :x1="peers[0]!.x" :y1="peers[0]!.y" :x2="center.x" :y2="center.y" :gap="32" />
    <FigureArrow
      v-for="({ x, y }, index) of peers.slice(1)"
      :key="index"
      :x1="center.x"
      :y1="center.y"
      :x2="x"
      :y2="y"
      :gap="32"
    />
    <FigureNodes :points="peers" tone="good" :r="18" />
    <FigureNode v-bind="center" tone="special" :r="20" />
    <text x="220" y="464">one 100 Mbit/s uplink</text>
  </svg>
</template>
