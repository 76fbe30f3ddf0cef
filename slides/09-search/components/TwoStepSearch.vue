<!-- How four networks get from keywords to a file, and from the file to the nodes that have it. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, FigureNodes, FigurePanel, FigurePanels } from '@peerlab/ui/components'
import { grid, polyline, ring, spokes } from '@peerlab/ui/figures'

const topY = 82
const bottomY = 252
const networks = [
  {
    name: 'Gnutella',
    first: 'flood',
    second: 'none',
    how: 'Dynamic querying by ultrapeers',
    next: 'The search result names the node.',
  },
  {
    name: 'eMule, Kad',
    first: 'dht',
    second: 'dht',
    id: 'file hash',
    how: 'One DHT key per keyword',
    next: 'A second lookup finds the file’s nodes.',
  },
  {
    name: 'BitTorrent',
    first: 'server',
    second: 'both',
    id: 'infohash',
    how: 'Indexers return an infohash',
    next: 'Trackers and the DHT then find peers.',
  },
  {
    name: 'ENS with IPFS',
    first: 'chain',
    second: 'both',
    id: 'CID',
    how: 'An ENS record holds a CID',
    next: 'The DHT or indexers find providers.',
  },
]
const ultrapeers = grid(3, 3, { x: 57, y: 170 }, 80)
const leaves = grid(6, 6, { x: 37, y: bottomY }, 40)
const chain = grid(5, 5, { x: 57, y: topY }, 40)
/** The rings of DHT nodes that a network uses in its two steps. */
const dhtsOf = (first: string, second: string) => [
  ...(first === 'dht' ? [{ x: 137, y: topY }] : []),
  ...(second === 'none' ? [] : [{ x: second === 'both' ? 96 : 137, y: bottomY }]),
]
</script>

<template>
  <FigurePanels :columns="4">
    <FigurePanel
      v-for="{ name, first, second, id, how, next } of networks"
      :key="name"
      :title="name"
      :label="
        id
          ? `The first step yields the ${id}, and a second lookup finds the nodes.`
          : 'One query spreads through ultrapeers to their leaves.'
      "
    >
      <text class="soft-text" x="137" y="28">{{ first === 'chain' ? 'an exact name' : 'keywords' }}</text>
      <g v-for="center of dhtsOf(first, second)" :key="center.y">
        <circle class="link" :cx="center.x" :cy="center.y" r="34" />
        <FigureNodes :points="ring(8, center, 34)" tone="good" :r="7" />
      </g>
      <template v-if="first === 'flood'">
        <path class="question" :d="spokes({ x: 137, y: topY }, ultrapeers)" />
        <path
          v-for="(parent, index) of ultrapeers"
          :key="index"
          class="link"
          :d="spokes(parent, leaves.slice(2 * index, 2 * index + 2))"
        />
        <FigureNodes :points="[{ x: 137, y: topY }, ...ultrapeers]" tone="good" :r="16" />
        <FigureNodes :points="leaves" tone="good" :r="8" />
      </template>
      <template v-else>
        <FigureArrow kind="names" :x1="137" :y1="128" :x2="137" :y2="206" :gap="0" />
        <text class="bold-text" x="152" y="172" text-anchor="start">{{ id }}</text>
      </template>
      <FigureNode v-if="first === 'server'" :x="137" :y="topY" tone="special" :r="24" />
      <FigureNode v-if="second === 'both'" :x="190" :y="bottomY" tone="special" :r="24" />
      <template v-if="first === 'chain'">
        <path class="axis" :d="polyline(chain)" />
        <FigureNodes :points="chain" tone="second" :r="15" />
      </template>
      <text class="soft-text" x="137" y="324">nodes with the file</text>
      <template #caption><b>{{ how }}</b> <span>{{ next }}</span></template>
    </FigurePanel>
  </FigurePanels>
</template>
