<!-- One address book, sorted by how much the node knows about each entry. -->
<script setup lang="ts">
import { FigureArrow } from '@peerlab/ui/components'

const stages = [
  {
    name: 'unverified',
    hosts: [14, 87, 203, 41, 9, 166, 72],
    shape: 'formula',
    about: 'a peer mentioned them',
    next: 'it responds',
  },
  { name: 'verified', hosts: [58, 120, 33, 191], shape: 'way', about: 'you share these', next: 'you pick it' },
  { name: 'connected', hosts: [25, 148, 96], shape: 'fill-good', about: 'in use right now' },
]
</script>

<template>
  <svg
    class="figure"
    viewBox="0 0 1168 520"
    text-anchor="middle"
    role="img"
    aria-label="An address book with seven unverified addresses, four verified ones, and three connected peers."
  >
    <g
      v-for="({ name, hosts, shape, about, next }, i) of stages"
      :key="name"
      :transform="`translate(${142 + 442 * i} 0)`"
    >
      <text class="huge-text" y="56">{{ hosts.length }} {{ name }}</text>
      <text class="soft-text" y="92">{{ about }}</text>
      <g v-for="(host, row) of hosts" :key="host" :transform="`translate(0 ${116 + 57 * row})`">
        <rect :class="shape" x="-136" width="272" height="46" rx="8" />
        <text class="mono-text" :class="{ 'inverse-text': !next }" y="31">203.0.113.{{ host }}</text>
      </g>
      <FigureArrow v-if="next" :x1="136" :x2="306" :y1="200" :y2="200" :gap="14" />
      <text x="221" y="182">{{ next }}</text>
    </g>
  </svg>
</template>
