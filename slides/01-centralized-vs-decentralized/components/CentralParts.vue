<!-- The central component of four peer-to-peer networks, and what happens when it goes down. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, polyline, ring, spokes } from '@peerlab/ui/figures'

const top = { x: 137, y: 72 }
const swarm = ring(5, { x: 137, y: 244 }, 78)
const everyPair = swarm.map((peer, index) => spokes(peer, swarm.slice(index + 1))).join('')
const newNode = { x: 137, y: 166 }
const fullNodes = [
  { x: 48, y: 244 },
  { x: 137, y: 232 },
  { x: 226, y: 244 },
]
const client = { x: 40, y: 190 }
const circuit = [
  { x: 86, y: 280 },
  { x: 156, y: 216 },
  { x: 232, y: 284 },
]
const disks = grid(5, 5, { x: 37, y: 292 }, 50)
</script>

<template>
  <FigurePanels :columns="4">
    <FigurePanel
      title="BitTorrent"
      label="A tracker introduces a peer to a swarm, whose members exchange pieces directly."
    >
      <text class="big-text fill-special" x="137" y="38">tracker</text>
      <FigureNode v-bind="top" tone="special" />
      <FigureArrow kind="question" :x1="137" :y1="76" :x2="137" :y2="170" />
      <path class="way" :d="everyPair" />
      <FigureNodes :points="swarm.slice(1)" tone="good" :r="14" />
      <FigureNode v-bind="newNode" :r="14" />
      <text v-bind="newNode" dx="42">you</text>
      <template #caption><b>It introduces peers.</b></template>
    </FigurePanel>
    <FigurePanel
      title="Bitcoin"
      label="DNS seeds point a new node to full nodes, each of which stores the whole chain."
    >
      <text class="big-text fill-special" x="137" y="38">DNS seeds</text>
      <FigureNodes :points="grid(3, 3, { x: 87, y: 72 }, 50)" tone="special" :r="15" />
      <FigureArrow kind="question" :x1="137" :y1="76" :x2="137" :y2="170" />
      <path class="way" :d="spokes(newNode, fullNodes) + polyline(fullNodes)" />
      <FigureNode v-bind="newNode" :r="14" />
      <text v-bind="newNode" dx="42">you</text>
      <FigureNodes :points="fullNodes" tone="good" :r="14" />
      <text x="137" y="300">full nodes</text>
      <template #caption><b>They list first peers.</b></template>
    </FigurePanel>
    <FigurePanel
      title="Tor"
      label="Directory authorities give a client the relay list, and the client builds a circuit through three volunteer relays."
    >
      <text class="big-text fill-special" x="137" y="38">authorities</text>
      <FigureNodes :points="grid(3, 3, { x: 87, y: 72 }, 50)" tone="special" :r="15" />
      <FigureArrow kind="question" :x1="87" :y1="76" :x2="client.x" :y2="client.y" />
      <path class="way" :d="polyline([client, ...circuit])" />
      <FigureNode v-bind="client" :r="14" />
      <text v-bind="client" dx="42">you</text>
      <FigureNodes
        :points="[...circuit, { x: 226, y: 176 }, { x: 158, y: 302 }, { x: 156, y: 150 }]"
        tone="good"
        :r="14"
      />
      <template #caption><b>They list the relays.</b></template>
    </FigurePanel>
    <FigurePanel title="Storj" label="A satellite tells a client which storage nodes hold the pieces of its file.">
      <text class="big-text fill-special" x="137" y="38">satellite</text>
      <FigureNode v-bind="top" tone="special" />
      <FigureArrow kind="question" :x1="137" :y1="76" :x2="137" :y2="170" />
      <path class="way" :d="spokes(newNode, disks)" />
      <FigureNode v-bind="newNode" :r="14" />
      <text v-bind="newNode" dx="42">you</text>
      <FigureNodes :points="disks" tone="good" :r="14" />
      <template #caption><b>It locates the pieces.</b></template>
    </FigurePanel>
  </FigurePanels>
</template>
