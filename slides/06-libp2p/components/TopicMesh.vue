<!-- A new subscriber adds six of the peers on its topic to its mesh. -->
<script setup lang="ts">
import { FigureNode, SlideFigure } from '@peerlab/ui/components'
import { grid, spokes } from '@peerlab/ui/figures'

const meshDegree = 6
const you = { x: 430, y: 40 }
const mesh = grid(meshDegree, meshDegree, { x: 40, y: 220 }, 84)
const others = grid(3, 3, { x: 630, y: 220 }, 84)
</script>

<template>
  <SlideFigure
    :width="870"
    :height="290"
    label="You exchange full messages with six subscribers, and only announce message IDs to the other three."
  >
    <path class="way" :d="spokes(you, mesh)" />
    <path class="formula" :d="spokes(you, others)" />
    <FigureNode v-for="peer of mesh" :key="peer.x" v-bind="peer" tone="good" :r="20" />
    <FigureNode v-for="peer of others" :key="peer.x" v-bind="peer" :r="20" />
    <circle :cx="you.x" :cy="you.y" r="30" fill="var(--paper)" />
    <FigureNode v-bind="you" tone="special" :r="24" />
    <text class="big-text fill-special" v-bind="you" dx="70">you</text>
    <text class="bold-text fill-good" x="250" y="278">{{ meshDegree }} mesh peers get full messages</text>
    <text class="soft-text" x="714" y="278">the rest get only IDs</text>
  </SlideFigure>
</template>
