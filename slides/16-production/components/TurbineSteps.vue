<!-- How Solana sends each shred down its own tree. The drawing has seven validators and a fanout of 2. -->
<script setup lang="ts">
import { FigureArrow, SlideFigure } from '@peerlab/ui/components'
import { grid } from '@peerlab/ui/figures'

const shredX = (shred: number): number => 17 + 18 * shred
const trees = [
  { shred: 9, order: ['you', 'A', 'B', 'C', 'D', 'E', 'F'], role: 'you’re the root' },
  { shred: 30, order: ['D', 'F', 'you', 'B', 'E', 'A', 'C'], role: 'you relay' },
  { shred: 53, order: ['E', 'C', 'A', 'F', 'you', 'D', 'B'], role: 'you only receive' },
]
/** In heap order, so the parent of place `i + 1` is place `i >> 1`. */
const places = [{ x: 0, y: 200 }, ...grid(2, 2, { x: -84, y: 296 }, 168), ...grid(4, 4, { x: -126, y: 404 }, 84)]
</script>

<template>
  <SlideFigure
    label="Three shreds go down three different trees of the same validators. You are the root of one, a relay in the next, and a leaf in the last."
  >
    <text class="bold-text" x="296" y="30">32 data shreds</text>
    <text class="bold-text" x="872" y="30">32 coding shreds</text>
    <path class="axis" d="M10 50v-8H582v8M586 50v-8H1158v8" />
    <rect
      v-for="(_, shred) in 64"
      :key="shred"
      class="fill-idle"
      fill-opacity="0.3"
      :x="shredX(shred) - 7"
      y="54"
      width="14"
      height="48"
    />
    <g v-for="{ shred, order, role } of trees" :key="shred" :transform="`translate(${shredX(shred)} 0)`">
      <rect class="fill-good" x="-8" y="54" width="16" height="48" />
      <FigureArrow :x1="0" :y1="102" :x2="0" :y2="168" :gap="0" />
      <text class="big-text fill-good" x="16" y="144" text-anchor="start">shred {{ shred + 1 }}</text>
      <FigureArrow
        v-for="({ x, y }, i) of places.slice(1)"
        :key="i"
        :x1="places[i >> 1]!.x"
        :y1="places[i >> 1]!.y"
        :x2="x"
        :y2="y"
        :gap="32"
      />
      <g v-for="(name, i) of order" :key="name">
        <circle :class="name === 'you' ? 'fill-special' : 'idle'" :cx="places[i]!.x" :cy="places[i]!.y" r="29" />
        <text :class="{ 'inverse-text': name === 'you' }" v-bind="places[i]" dy="8">{{ name }}</text>
      </g>
      <text class="big-text fill-special" y="482">{{ role }}</text>
    </g>
  </SlideFigure>
</template>
