<!-- A home staker forwards a 1 MB block to eight peers, with two seconds left until the deadline. -->
<script setup lang="ts">
import CopyBar from './CopyBar.vue'
import SlotAxis from './SlotAxis.vue'
import { forwardTo } from './small-mesh.ts'
import { deadlineMs, timeScale } from './time-scale.ts'

const copies = forwardTo([1, 2, 3, 4, 5, 6, 7, 8])
const scale = timeScale(2000, 5000, 100, 930)
const start = scale.x(copies[0]!.sent)
const end = scale.x(copies.at(-1)!.arrived)
const lateCount = copies.filter(({ arrived }) => arrived > deadlineMs).length
</script>

<template>
  <svg
    class="figure"
    viewBox="0 0 1168 490"
    width="1168"
    role="img"
    :aria-label="`Eight copies share one uplink, and ${lateCount} arrive late.`"
  >
    <SlotAxis :scale="scale" :top="100" :bottom="452" />
    <g v-for="({ sent, arrived }, row) of copies" :key="row">
      <text :y="132 + 43 * row">peer {{ row + 1 }}</text>
      <CopyBar v-bind="{ scale, sent, arrived }" :y="124 + 43 * row" :tone="arrived > deadlineMs ? 'bad' : 'good'" />
    </g>
    <path class="attack" :d="`M${start} 78V62H${end}v16`" />
    <text class="huge-text fill-bad" :x="(start + end) / 2" y="48" text-anchor="middle">2.6 s to upload 8 copies</text>
    <text class="bold-text fill-bad" x="960" y="304">{{ lateCount }} copies are late</text>
  </svg>
</template>
