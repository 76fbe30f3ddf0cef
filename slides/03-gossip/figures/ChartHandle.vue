<!-- Makes a chart's x axis a slider, with a handle under the chosen value. Coordinates are in `viewBox` units. -->
<script setup lang="ts">
import { onSliderKey, useDrag } from '@peerlab/ui/figures'

const { min, max, left, step } = defineProps<{
  label: string
  min: number
  max: number
  /** The x coordinate of `min`. */
  left: number
  /** The distance between two values. */
  step: number
  top: number
  bottom: number
}>()
const value = defineModel<number>({ required: true })

function set(wanted: number): void {
  value.value = Math.max(min, Math.min(max, Math.round(wanted)))
}
const drag = useDrag(({ x }) => set(min + (x - left) / step))
</script>

<template>
  <g
    class="chart-handle"
    role="slider"
    tabindex="0"
    :aria-label="label"
    :aria-valuemin="min"
    :aria-valuemax="max"
    :aria-valuenow="value"
    v-on="drag"
    @keydown="onSliderKey($event, { value, min, max }, set)"
  >
    <rect :x="left - 24" :y="top" :width="(max - min) * step + 48" :height="bottom - top + 40" fill="transparent" />
    <g :transform="`translate(${left + (value - min) * step} ${bottom})`">
      <rect x="-48" width="96" height="32" rx="16" fill="var(--ink)" />
      <text class="inverse-text" y="21" text-anchor="middle">‹ {{ label }} {{ value }} ›</text>
    </g>
  </g>
</template>

<style>
.chart-handle {
  cursor: ew-resize;
}
/* A ring around the whole drag area would cut through the axis labels. */
.figure .chart-handle:focus {
  outline: none;
}
.chart-handle:focus-visible > g {
  outline: 3px solid var(--ink);
  outline-offset: 2px;
}
svg:has(> .chart-handle) {
  touch-action: pan-y pinch-zoom;
}
</style>
