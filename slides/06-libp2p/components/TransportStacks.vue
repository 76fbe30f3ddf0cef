<!-- What a libp2p connection needs, and which layer provides it over TCP, plain UDP, and QUIC. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'

const needs = ['Many streams', 'Encryption', 'Reliable delivery', 'Packets to a port']
/** Each layer covers `rows` of the needs, starting at the index `firstRow`. */
const stacks = [
  {
    title: 'TCP: add two layers',
    layers: [
      { name: 'yamux', detail: 'labels each stream', tone: 'second', firstRow: 0, rows: 1 },
      { name: 'Noise', detail: 'proves the peer ID', tone: 'second', firstRow: 1, rows: 1 },
      { name: 'TCP', detail: 'resends, keeps order', tone: 'good', firstRow: 2, rows: 2 },
    ],
  },
  {
    title: 'UDP: not enough',
    layers: [{ name: 'UDP', detail: 'may lose or reorder', tone: 'good', firstRow: 3, rows: 1 }],
  },
  {
    title: 'QUIC: complete',
    layers: [
      { name: 'QUIC', detail: 'all three built in', tone: 'special', firstRow: 0, rows: 3 },
      { name: 'UDP', detail: 'may lose or reorder', tone: 'good', firstRow: 3, rows: 1 },
    ],
  },
]
const cell = { left: 256, top: 58, width: 286, columnStep: 312, rowStep: 110, gap: 10 }
const rowTop = (row: number): number => cell.top + row * cell.rowStep
const layerHeight = (rows: number): number => rows * cell.rowStep - cell.gap
const middleY = (firstRow: number, rows = 1): number => rowTop(firstRow) + layerHeight(rows) / 2
</script>

<template>
  <SlideFigure
    label="TCP is reliable, and needs Noise for encryption and yamux for streams. UDP only sends packets. QUIC adds reliability, encryption, and streams to UDP."
  >
    <text v-for="(need, row) of needs" :key="need" class="bold-text" :y="middleY(row) + 8" text-anchor="start">
      {{ need }}
    </text>
    <g
      v-for="({ title, layers }, i) of stacks"
      :key="title"
      :transform="`translate(${cell.left + i * cell.columnStep} 0)`"
    >
      <text class="big-text" :x="cell.width / 2" y="38">{{ title }}</text>
      <g v-for="(need, row) of needs.slice(0, layers[0]!.firstRow)" :key="need">
        <rect class="formula" :y="rowTop(row)" :width="cell.width" :height="layerHeight(1)" rx="14" />
        <text class="soft-text" :x="cell.width / 2" :y="middleY(row) + 8">missing</text>
      </g>
      <g v-for="{ name, detail, tone, firstRow, rows } of layers" :key="name">
        <rect :class="`fill-${tone}`" :y="rowTop(firstRow)" :width="cell.width" :height="layerHeight(rows)" rx="14" />
        <text class="big-text inverse-text" :x="cell.width / 2" :y="middleY(firstRow, rows) - 6">{{ name }}</text>
        <text class="inverse-text" :x="cell.width / 2" :y="middleY(firstRow, rows) + 28">{{ detail }}</text>
      </g>
    </g>
  </SlideFigure>
</template>
