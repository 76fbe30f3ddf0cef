<!-- An Ethereum node's two clients, each with its own peers, and the one access link that they share. -->
<script setup lang="ts">
import { FigureNodes } from '@peerlab/ui/components'
import { ring, spokes } from '@peerlab/ui/figures'

const networks = [
  {
    y: 130,
    tone: 'good',
    line: 'way',
    client: 'Consensus client',
    stack: 'libp2p',
    carries: 'blocks, columns, and votes',
    how: 'GossipSub, request/response',
  },
  {
    y: 390,
    tone: 'second',
    line: 'names',
    client: 'Execution client',
    stack: 'devp2p',
    carries: 'pending transactions and blobs',
    how: 'the eth protocol over RLPx',
  },
] as const
</script>

<template>
  <svg
    class="figure"
    viewBox="0 0 1168 520"
    width="1168"
    text-anchor="middle"
    role="img"
    aria-label="The consensus client uses libp2p, and the execution client uses devp2p. They have different peers, but share one uplink."
  >
    <rect class="area" y="20" width="320" height="480" rx="14" />
    <text class="bold-text" x="160" y="58">your node</text>
    <path class="axis" d="M90 175V345" />
    <text x="104" y="268" text-anchor="start">Engine API</text>
    <rect class="idle" x="385" y="232" width="110" height="56" rx="14" />
    <text class="bold-text" x="510" y="268" text-anchor="start">one uplink</text>
    <g v-for="({ y, tone, line, client, stack, carries, how }, index) of networks" :key="stack">
      <path
        :class="line"
        :d="`M290 ${y}H350V${250 + 20 * index}H470V${y}H1060${spokes({ x: 1060, y }, ring(6, { x: 1060, y }, 90))}`"
      />
      <rect :class="`fill-${tone}`" x="30" :y="y - 45" width="260" height="90" rx="14" />
      <text class="inverse-text" x="160" :y="y + 8">{{ client }}</text>
      <text class="huge-text" :class="`fill-${tone}`" x="730" :y="y - 20">{{ stack }}</text>
      <text class="bold-text" x="730" :y="y + 34">{{ carries }}</text>
      <text class="soft-text" x="730" :y="y + 66">{{ how }}</text>
      <FigureNodes :points="ring(6, { x: 1060, y }, 90)" :tone="tone" />
    </g>
  </svg>
</template>
