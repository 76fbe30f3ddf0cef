<!-- Six blobs as rows of 128 columns, and the eight columns that one node samples. The choice is an example. -->
<script setup lang="ts">
import { FigureArrow, SlideFigure } from '@peerlab/ui/components'

const left = 90
const pitch = 8.4
const columns = Array.from({ length: 128 }, (_, column) => column)
const sampled = [9, 24, 35, 58, 77, 90, 103, 120]
const rows = [0, 1, 2, 3, 4, 5].map((blob) => 52 + 32 * blob)
const x = (column: number): number => left + pitch * (column + 0.5)
const cells = (xs: readonly number[]): string =>
  xs.flatMap((at) => rows.map((y) => `M${at - 3.4} ${y}h6.8v29h-6.8z`)).join('')
const center = x(63.5)
</script>

<template>
  <SlideFigure
    label="Each of 128 columns holds a slice of every blob. A node downloads 8 of them, each through its own subnet."
  >
    <text class="soft-text" :x="center" y="36">128 columns, each with a slice of every blob</text>
    <text v-for="(y, blob) of rows" :key="y" :y="y + 23" text-anchor="start">blob {{ blob + 1 }}</text>
    <path class="fill-idle" fill-opacity="0.3" :d="cells(columns.map(x))" />
    <path class="fill-second" :d="cells(sampled.map(x))" />
    <text y="298" text-anchor="start">subnet</text>
    <g v-for="(column, i) of sampled" :key="column">
      <path class="names" :d="`M${x(column)} 241V270`" />
      <FigureArrow kind="names" :x1="x(column)" :y1="306" :x2="center + 62 * (i - 3.5)" :y2="392" :gap="0" />
      <rect class="fill-second" :x="x(column) - 34" y="270" width="68" height="40" rx="20" />
      <text class="inverse-text" :x="x(column)" y="298">{{ column }}</text>
    </g>
    <rect class="area" :x="center - 260" y="398" width="520" height="100" rx="14" />
    <text class="huge-text fill-second" :x="center" y="446">8 of 128 columns</text>
    <text :x="center" y="480">must reach your node before it votes</text>
  </SlideFigure>
</template>
