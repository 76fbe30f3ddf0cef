<!-- A node behind a closed port, whose own dials succeed while dials to it are dropped. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'
import NatWall from './NatWall.vue'

const outbound = [80, 150, 220]
const inbound = [320, 390, 460]
const holes = outbound.map((y) => ({ top: y - 18, bottom: y + 18 }))
</script>

<template>
  <SlideFigure label="Your three outbound dials pass through your NAT, and three inbound dials stop at it.">
    <rect class="idle" x="2" y="40" width="170" height="450" rx="14" />
    <text class="big-text" x="87" y="274">your node</text>
    <NatWall :x="360" :y="36" :width="70" :height="456" :holes name="NAT or firewall" />
    <FigureArrow v-for="y of outbound" :key="y" :x1="174" :y1="y" :x2="770" :y2="y" :gap="0" />
    <FigureArrow v-for="y of inbound" :key="y" :x1="770" :y1="y" :x2="434" :y2="y" :gap="0" kind="attack" />
    <FigureNode v-for="y of [...outbound, ...inbound]" :key="y" :x="800" :y :r="24" />
    <text class="soft-text bold-text" x="800" y="27">peers</text>
    <text class="huge-text fill-good" x="1010" y="150">3 outbound</text>
    <text x="1010" y="186">your dials get through</text>
    <text class="huge-text fill-bad" x="1010" y="390">0 inbound</text>
    <text x="1010" y="426">their dials are dropped</text>
  </SlideFigure>
</template>
