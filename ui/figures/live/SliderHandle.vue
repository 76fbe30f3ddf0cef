<!-- A labeled handle inside an SVG picture. The reader drags it, or moves it with the keyboard. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import type { Point } from '../network.ts'
import { onSliderKey } from './slider-keys.ts'
import { useDrag } from './use-drag.ts'

const {
  max,
  step = 1,
  width = 76,
  valueAt,
} = defineProps<{
  x: number
  y: number
  width?: number
  text: string
  tone: Tone
  /** Values are multiples of `step`, from 0 to `max`. */
  max: number
  step?: number
  /** Converts the pointer's position to a value, which needn't be rounded or in range. */
  valueAt: (point: Point) => number
  isVertical?: boolean
  /** By default, a vertical handle's value grows downward, like time in a sequence diagram. */
  growsUpward?: boolean
}>()
const value = defineModel<number>({ required: true })

function moveTo(target: number): void {
  value.value = Math.max(0, Math.min(max, step * Math.round(target / step)))
}
const drag = useDrag((point) => moveTo(valueAt(point)))
</script>

<template>
  <g
    role="slider"
    tabindex="0"
    :aria-label="text"
    :aria-valuenow="value"
    :aria-valuemax="max"
    :aria-orientation="isVertical ? 'vertical' : 'horizontal'"
    :transform="`translate(${x} ${y})`"
    v-on="drag"
    @touchstart.prevent
    @keydown="onSliderKey($event, { value, max, step, growsDownward: isVertical && !growsUpward }, moveTo)"
  >
    <rect :x="-width / 2" y="-22" :width height="44" fill="transparent" />
    <slot>
      <rect :class="`fill-${tone}`" :x="-width / 2" y="-15" :width height="30" rx="15" />
      <path v-if="isVertical" :class="`fill-${tone}`" d="M-7-18l7-8 7 8zM-7 18l7 8 7-8z" />
      <text class="inverse-text" y="5" text-anchor="middle">{{ isVertical ? text : `‹ ${text} ›` }}</text>
    </slot>
  </g>
</template>

<style scoped>
g {
  cursor: grab;
}
g:focus:not(:focus-visible) {
  outline: none;
}
</style>
