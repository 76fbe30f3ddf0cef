<!-- A BGP hijack that diverts and drops the traffic between two groups of miners. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'

const cableY = 150
const attacker = { x: 584, y: 350 }
const sides = [
  { name: 'your miners', tone: 'second', x: 90, routerX: 280, labelX: 340 },
  { name: 'other miners', tone: 'special', x: 1078, routerX: 888, labelX: 828 },
] as const
</script>

<template>
  <SlideFigure
    :height="490"
    label="Two groups of miners. An attacker has announced a false route, so traffic from both groups goes to the attacker and is dropped."
  >
    <path :d="`M${sides[0].routerX} ${cableY}H${sides[1].routerX}`" stroke="var(--idle)" stroke-width="10" />
    <text class="big-text" :x="attacker.x" :y="cableY - 24">the cable is intact, but unused</text>
    <g v-for="{ name, tone, x, routerX, labelX } of sides" :key="name">
      <text class="big-text" :class="`fill-${tone}`" :x y="34">{{ name }}</text>
      <g v-for="y of [85, 165, 245, 325]" :key="y">
        <path class="link" :d="`M${x} ${y}L${routerX} ${cableY}`" />
        <FigureNode :x :y :tone :r="22" />
      </g>
      <FigureArrow kind="attack" :x1="routerX" :y1="cableY" :x2="attacker.x" :y2="attacker.y" :gap="48" />
      <rect class="idle" :x="routerX - 60" :y="cableY - 34" width="120" height="68" rx="12" />
      <text :x="routerX" :y="cableY + 8">router</text>
      <text class="bold-text fill-bad" :x="labelX" y="280">false route</text>
    </g>
    <FigureNode v-bind="attacker" tone="bad" :r="40" />
    <text class="huge-text fill-bad" :x="attacker.x" y="450">the attacker drops all the traffic</text>
  </SlideFigure>
</template>
