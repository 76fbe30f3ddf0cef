<!-- Trust leaks to a clique, and restarts return it to three pre-trusted peers. The bars show what the clique keeps. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, SlideFigure } from '@peerlab/ui/components'
import { grid, inUnit } from '@peerlab/ui/figures'
import { cliqueShares } from './measured.ts'

const restart = 0.1
const leakY = 76
const restartY = 180
const flow = { left: 276, right: 524, middle: 400 }
const groups = [
  { tone: 'good', name: '24 honest peers', label: { x: 130, y: 22 }, r: 11, points: grid(24, 8, { x: 25, y: 48 }, 30) },
  {
    tone: 'second',
    name: '3 pre-trusted peers',
    label: { x: 130, y: 234 },
    r: 24,
    points: grid(3, 3, { x: 60, y: restartY }, 70),
  },
  { tone: 'bad', name: 'clique of 3', label: { x: 580, y: 22 }, r: 21, points: grid(3, 1, { x: 580, y: leakY }, 52) },
] as const
const bar = { left: 170, top: 300, width: 410, height: 36, step: 46 }
const outcomes = cliqueShares.filter((row) => row.restart === 0 || row.restart === restart)
</script>

<template>
  <SlideFigure
    :width="660"
    :height="386"
    label="Each round, 1% of honest trust leaks to the clique, and 10% of all trust returns to three pre-trusted peers. The clique’s share falls from 96% to 8%."
  >
    <g v-for="{ tone, name, label, r, points } of groups" :key="tone">
      <text class="bold-text" :class="`fill-${tone}`" v-bind="label">{{ name }}</text>
      <FigureNode v-for="(point, i) of points" :key="i" v-bind="point" :tone :r />
    </g>
    <FigureArrow :x1="130" :x2="130" :y1="restartY - 24" :y2="leakY + 44" kind="names" :gap="0" />
    <text :x="flow.middle" :y="leakY - 14">1% leaks</text>
    <FigureArrow kind="attack" :x1="flow.left" :x2="flow.right" :y1="leakY" :y2="leakY" :gap="0" />
    <text :x="flow.middle" :y="restartY - 14">{{ inUnit(restart, 'share') }} returns</text>
    <FigureArrow kind="names" :x1="flow.right" :x2="flow.left" :y1="restartY" :y2="restartY" :gap="0" />
    <g text-anchor="start">
      <text class="soft-text" :x="bar.left" :y="bar.top - 12">the clique’s share of all trust</text>
      <g v-for="(row, i) of outcomes" :key="row.name" :transform="`translate(0 ${bar.top + i * bar.step})`">
        <text y="26">{{ row.restart === 0 ? 'without them' : 'with them' }}</text>
        <rect class="fill-bad" :x="bar.left" :width="row.share * bar.width" :height="bar.height" rx="4" />
        <text class="big-text fill-bad" :x="bar.left + row.share * bar.width + 12" y="28">{{
          inUnit(row.share, 'share')
        }}</text>
      </g>
    </g>
  </SlideFigure>
</template>
