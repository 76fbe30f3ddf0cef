<!-- The network for the transfer exercise: the nodes closest to a record's key store it. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const count = 56
const nodes = Array.from({ length: count }, (_, i) => {
  const offset = i - (count - 1) / 2
  const angle = (2 * Math.PI * offset) / count
  return { x: 300 + 250 * Math.sin(angle), y: 335 - 230 * Math.cos(angle), isClosest: Math.abs(offset) < 10 }
})
</script>

<template>
  <SlideFigure
    :width="600"
    :height="580"
    label="Nodes in order of their IDs. The 20 closest to a record’s key store the record."
  >
    <text class="big-text fill-special" x="300" y="26">the record’s key</text>
    <FigureArrow :x1="300" :y1="38" :x2="300" :y2="92" :gap="0" kind="question" />
    <FigureNode
      v-for="({ x, y, isClosest }, i) of nodes"
      :key="i"
      :x
      :y
      :r="isClosest ? 12 : 8"
      :tone="isClosest ? 'good' : 'idle'"
    />
    <text class="huge-text fill-good" x="300" y="210">20 closest</text>
    <text class="fill-good" x="300" y="246">store the record</text>
    <text class="big-text soft-text" x="300" y="440">24,980 others</text>
    <text class="soft-text" x="300" y="474">in order of node ID</text>
  </SlideFigure>
</template>
