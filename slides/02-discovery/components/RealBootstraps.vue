<!-- How three clients find peers, in the same two steps. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, SlideFigure } from '@peerlab/ui/components'
import { grid, spokes } from '@peerlab/ui/figures'

const clients = [
  { name: 'Bitcoin', source: 'DNS seeds', request: 'getaddr', response: 'up to 1,000 addresses' },
  { name: 'Ethereum', source: 'bootnodes, DNS list', request: 'FINDNODE', response: 'up to 16 signed records' },
  { name: 'Substrate', source: 'chain spec bootnodes', request: 'FIND_NODE', response: 'about 20 closer nodes' },
]
const label = clients
  .map(
    ({ name, source, request, response }) => `${name} starts from ${source}, sends ${request}, and gets ${response}.`,
  )
  .join(' ')
const peer = { x: 1020, y: 0 }
const others = grid(3, 1, { x: 1120, y: -38 }, 38)
</script>

<template>
  <SlideFigure :label>
    <rect class="fill-special" x="160" width="410" height="490" rx="14" opacity="0.09" />
    <rect class="fill-good" x="670" width="494" height="490" rx="14" opacity="0.09" />
    <text class="huge-text fill-special" x="365" y="56">1. A built-in list</text>
    <text class="huge-text fill-good" x="917" y="56">2. Their peers</text>
    <g
      v-for="({ name, source, request, response }, row) of clients"
      :key="name"
      :transform="`translate(0 ${150 + 135 * row})`"
    >
      <text class="big-text" y="10" text-anchor="start">{{ name }}</text>
      <FigureNode :x="210" :y="0" :r="22" tone="special" />
      <text class="bold-text fill-special" x="400" y="-16">{{ source }}</text>
      <FigureArrow kind="names" :x1="216" :y1="0" :x2="620" :y2="0" :gap="32" />
      <text class="fill-second" x="400" y="32">first addresses</text>
      <FigureNode :x="620" :y="0" :r="20">you</FigureNode>
      <text class="mono-text bold-text" x="830" y="-24">{{ request }}</text>
      <FigureArrow kind="question" :x1="620" :y1="-11" :x2="peer.x" :y2="-11" :gap="32" />
      <FigureArrow kind="names" :x1="peer.x" :y1="11" :x2="620" :y2="11" :gap="32" />
      <text class="fill-second" x="830" y="42">{{ response }}</text>
      <path class="link" :d="spokes(peer, others)" />
      <FigureNode v-bind="peer" :r="22" tone="good" />
      <FigureNodes :points="others" tone="good" />
    </g>
  </SlideFigure>
</template>
