<!-- A table of open-topped buckets, with one mark per address. -->
<script setup lang="ts">
import { grid, mark } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { placeAddresses, type Buckets } from './buckets.ts'

const { buckets, columns, width, height, slots } = defineProps<{
  buckets: Buckets
  columns: number
  width: number
  height: number
  /** The number of addresses to make room for in each bucket. */
  slots?: number
}>()

const cell = computed(() => ({ width: width / columns, height: height / Math.ceil(buckets.length / columns) }))
const paths = computed(() => {
  const { width: w, height: h } = cell.value
  const gap = 0.07 * Math.min(w, h)
  const corners = grid(buckets.length, columns, { x: gap, y: 3 * gap }, w, h)
  const walls = corners.map(({ x, y }) => `M${x} ${y}l${gap} ${h - 3.5 * gap}h${w - 4 * gap}l${gap} ${3.5 * gap - h}`)
  const marks = { good: '', bad: '', dead: '', idle: '' }
  for (const { owner, x, y, r } of placeAddresses(buckets, columns, cell.value, slots))
    marks[owner] += mark(owner, x, y, owner === 'dead' ? 1.4 * r : r)
  return { ...marks, walls: walls.join('') }
})
</script>

<template>
  <g>
    <path class="area" :class="{ walls: cell.width > 15 }" :d="paths.walls" />
    <path class="fill-good" :d="paths.good" />
    <path class="fill-bad" :d="paths.bad" />
    <path class="axis" :d="paths.dead + paths.idle" />
  </g>
</template>

<style scoped>
.walls {
  fill-opacity: 0.5;
  stroke: var(--idle);
  stroke-linejoin: round;
}
</style>
