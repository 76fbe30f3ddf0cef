<!-- Labeled rows and columns, with a mark in each cell where something happened. -->
<script setup lang="ts">
import { computed } from 'vue'
import FigureNode from '../figures/FigureNode.vue'
import ViewArea from '../views/ViewArea.vue'
import type { PictureRun } from './lab-picture.ts'
import type { Grid } from './scenes.ts'

const { run, gridOf } = defineProps<{ run: PictureRun; gridOf: (run: PictureRun) => Grid }>()

const top = 58
const keyHeight = 38
const characterWidth = 8

const grid = computed(() => gridOf(run))
const description = computed(() => {
  const { heading, columns, rows, key } = grid.value
  const lines = rows.map(
    ({ label, cells }) =>
      `${label}: ${cells.flatMap((tone, i) => (tone ? `${columns[i]} ${key[tone]}` : [])).join(', ')}`,
  )
  return [heading, ...lines].join('. ')
})

function layout(width: number, height: number) {
  const { columns, rows } = grid.value
  const left = 8 + characterWidth * Math.max(...rows.map(({ label }) => label.length))
  const column = (width - left) / columns.length
  const row = (height - top - keyHeight) / rows.length
  return {
    left,
    row,
    x: (i: number): number => left + (i + 0.5) * column,
    r: 0.34 * Math.max(6, Math.min(column, row, 48)),
  }
}
</script>

<template>
  <ViewArea v-slot="{ width, height, plan: { left, row, x, r } }" :label="description" :layout>
    <text class="soft-text" :x="(left + width) / 2" y="22" text-anchor="middle">{{ grid.heading }}</text>
    <text v-for="(name, i) of grid.columns" :key="i" class="bold-text" :x="x(i)" y="48" text-anchor="middle">{{
      name
    }}</text>
    <g
      v-for="({ label, cells }, line) of grid.rows"
      :key="`row ${line}`"
      :transform="`translate(0 ${top + (line + 0.5) * row})`"
    >
      <path :d="`M0 ${-row / 2}H${width}`" stroke="var(--hairline)" />
      <text dy="0.35em">{{ label }}</text>
      <template v-for="(tone, i) of cells" :key="i">
        <FigureNode v-if="tone" :x="x(i)" :y="0" :r="tone === 'idle' ? 0.6 * r : r" :tone />
      </template>
    </g>
    <g v-for="(text, tone, i) in grid.key" :key="tone" :transform="`translate(${10 + (i * width) / 3} ${height - 14})`">
      <FigureNode :x="0" :y="0" :r="7" :tone />
      <text :class="`of-${tone}`" x="14" dy="0.35em">{{ text }}</text>
    </g>
  </ViewArea>
</template>
