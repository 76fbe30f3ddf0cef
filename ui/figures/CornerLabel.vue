<!-- Labels a group of marks from a corner of a figure, with a line to the nearest one. It's hidden if there are none. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { computed } from 'vue'
import { colorOf } from './tone-color.ts'
import { polyline, type Point } from './figure-points.ts'

const {
  corner,
  box,
  points,
  obstacles = [],
} = defineProps<{
  corner: `${'top' | 'bottom'}-${'left' | 'right'}`
  /** The size of the figure. */
  box: { readonly width: number; readonly height: number }
  points: readonly Point[]
  /** Other marks. The line avoids them, because it would seem to end at one that it crosses. */
  obstacles?: readonly Point[]
  tone: Tone
  text: string | undefined
}>()

const clearance = 12

function isClear(from: Point, to: Point): boolean {
  const dx = to.x - from.x
  const dy = to.y - from.y
  return obstacles.every(({ x, y }) => {
    const share = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy)))
    return Math.hypot(from.x + share * dx - x, from.y + share * dy - y) > clearance
  })
}

const placement = computed(() => {
  const isLeft = corner.endsWith('left')
  const isTop = corner.startsWith('top')
  const at = { x: isLeft ? 8 : box.width - 8, y: isTop ? 26 : box.height - 10 }
  const start = { x: at.x + (isLeft ? 40 : -40), y: at.y + (isTop ? 10 : -24) }
  const distanceTo = ({ x, y }: Point): number => Math.hypot(x - start.x, y - start.y)
  // A line to the far side would cross the whole figure, so there we rely on the color.
  const near = points.filter((point) => distanceTo(point) < Math.hypot(box.width, box.height) / 2)
  near.sort((a, b) => distanceTo(a) - distanceTo(b))
  const target = near.find((point) => isClear(start, point))
  // If every straight line is blocked, we go along the edge of the figure, but not back through the label.
  const beyond = near.find(({ y }) => y > start.y === isTop)
  const path = target ? [start, target] : beyond && [{ x: at.x, y: start.y }, { x: at.x, y: beyond.y }, beyond]
  return {
    at,
    anchor: isLeft ? 'start' : 'end',
    leader: path ? polyline(path) : '',
  }
})
</script>

<template>
  <g v-if="text && points.length > 0">
    <path :d="placement.leader" :stroke="colorOf(tone)" fill="none" />
    <text class="bold-text" v-bind="placement.at" :text-anchor="placement.anchor" :style="{ fill: colorOf(tone) }">{{
      text
    }}</text>
  </g>
</template>
