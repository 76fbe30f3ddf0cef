<!-- Where a Substrate node learns addresses, what it records about a peer, and which protocols it then opens. -->
<script setup lang="ts">
import { FigureArrow } from '@peerlab/ui/components'

const sources = {
  bootnodes: 'hard-coded',
  'reserved peers': 'always connected',
  'DHT and mDNS': 'anyone, or nearby',
  'authority discovery': 'validators’ addresses',
}
const entry = { 'peer ID': '12D3KooWBob', addresses: '/ip4/198.51.100.7/…', protocols: '/ipfs/ping/1.0.0, …' }
const protocols = {
  notifications: 'announce new blocks',
  'request-response': 'fetch blocks',
  ping: 'detect dead peers',
}
</script>

<template>
  <svg
    class="figure"
    viewBox="0 0 1168 490"
    role="img"
    aria-label="Bootnodes, reserved peers, the DHT, mDNS, and authority discovery supply addresses. The node stores them by peer ID, and dials them to run notification protocols, request-response protocols, and ping."
  >
    <g v-for="(detail, name, i) in sources" :key="name" text-anchor="end">
      <text class="big-text fill-second" x="280" :y="66 + 118 * i">{{ name }}</text>
      <text x="280" :y="98 + 118 * i">{{ detail }}</text>
      <FigureArrow kind="names" :x1="290" :y1="70 + 118 * i" :x2="410" :y2="142 + 70 * i" :gap="8" />
    </g>
    <rect class="idle" x="412" y="50" width="356" height="400" rx="14" />
    <text class="huge-text" x="440" y="116">Peer store</text>
    <g v-for="(value, name, i) in entry" :key="name">
      <text class="soft-text" x="440" :y="184 + 94 * i">{{ name }}</text>
      <text class="mono-text" x="440" :y="218 + 94 * i">{{ value }}</text>
    </g>
    <text class="bold-text fill-good" x="806" y="236">dial</text>
    <g v-for="(detail, name, i) in protocols" :key="name">
      <FigureArrow :x1="770" :y1="180 + 70 * i" :x2="894" :y2="120 + 130 * i" :gap="8" />
      <text class="big-text fill-good" x="904" :y="116 + 130 * i">{{ name }}</text>
      <text x="904" :y="148 + 130 * i">{{ detail }}</text>
    </g>
  </svg>
</template>
