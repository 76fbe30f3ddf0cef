<!-- The XOR distance from a key to two peers: the later their paths split, the smaller it is. -->
<script setup lang="ts">
import { bitsOf, exampleNetwork, sharedPrefix } from './id-tree.ts'
import IdTree from './IdTree.vue'

const { ids, key } = exampleNetwork
const peers = (
  [
    { id: '010110', tone: 'special', label: 'far' },
    { id: '110010', tone: 'second', label: 'near' },
  ] as const
).map((peer) => ({ ...peer, distance: Number.parseInt(peer.id, 2) ^ Number.parseInt(key, 2) }))
</script>

<template>
  <svg
    class="figure"
    viewBox="0 0 1168 500"
    role="img"
    aria-label="A binary tree of IDs. A peer that shares no prefix with the key is at distance 33, and one that shares three bits is at distance 5."
  >
    <IdTree
      :width="1168"
      :height="290"
      :ids
      :tones="Object.fromEntries(peers.map(({ id, tone }) => [id, tone]))"
      :paths="[...peers, { id: key, tone: 'good', label: 'key' }]"
      shows-bits
    />
    <text class="soft-text" y="326">peers, sorted by ID</text>
    <g v-for="({ id, tone, label, distance }, i) of peers" :key="id" :transform="`translate(${60 + 630 * i} 396)`">
      <g
        v-for="(bits, name, row) in { key, [label]: id, XOR: bitsOf(distance) }"
        :key="name"
        :transform="`translate(0 ${40 * row})`"
      >
        <text>{{ name }}</text>
        <text class="big-text mono-text" :class="['fill-good', `fill-${tone}`][row]" x="66">{{ bits }}</text>
      </g>
      <path class="axis" d="M0 50h184" />
      <text x="214" y="28">{{ sharedPrefix(id, key).length }}-bit shared prefix</text>
      <text class="huge-text" :class="`fill-${tone}`" x="214" y="80">distance {{ distance }}</text>
    </g>
  </svg>
</template>
