<!-- What an attacker needs for four identities, under each kind of limit. -->
<script setup lang="ts">
import { FigureNode, SlideFigure } from '@peerlab/ui/components'

const identities = [1, 2, 3, 4]
const limits = [
  { unit: 'Per key', system: 'no real limit', boxes: ['four keys on one host'], price: 'free' },
  { unit: 'Per /24 subnet', system: 'geth', boxes: identities.map((i) => `10.0.${i}.x`), price: 'more subnets' },
  { unit: 'Per /16 netgroup', system: 'Bitcoin', boxes: identities.map((i) => `10.${i}.x.x`), price: 'more netgroups' },
  { unit: 'Per stake', system: 'Solana', boxes: identities.map(() => 'own stake'), price: 'more coins' },
]
const width = 640
</script>

<template>
  <SlideFigure
    :height="520"
    label="Four identities take one host if a node counts keys, but otherwise four subnets, netgroups, or stakes."
  >
    <text class="soft-text" y="22" text-anchor="start">your limit</text>
    <text class="bold-text fill-bad" x="584" y="22">one attacker’s identities</text>
    <text class="soft-text" x="1044" y="22">their price</text>
    <g
      v-for="({ unit, system, boxes, price }, row) of limits"
      :key="unit"
      :transform="`translate(0 ${44 + 122 * row})`"
    >
      <text class="big-text" y="46" text-anchor="start">{{ unit }}</text>
      <text class="soft-text" y="80" text-anchor="start">{{ system }}</text>
      <g v-for="(box, i) of boxes" :key="i" :transform="`translate(${270 + (i * width) / boxes.length} 0)`">
        <rect class="area" :width="width / boxes.length - 12" height="106" rx="14" />
        <text :x="width / boxes.length / 2 - 6" y="92">{{ box }}</text>
      </g>
      <FigureNode v-for="i of identities" :key="i" :x="184 + 160 * i" :y="36" :r="21" tone="bad" />
      <text :class="row === 0 ? 'huge-text fill-bad' : 'big-text'" x="1044" y="64">{{ price }}</text>
    </g>
  </SlideFigure>
</template>
