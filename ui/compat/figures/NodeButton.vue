<!-- A node in a figure that the reader can activate by click, touch, or keyboard. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import FigureNode from '../../figures/FigureNode.vue'

const { r = 15, isDisabled = false } = defineProps<{
  x: number
  y: number
  tone: Tone
  /** The button's name for screen readers. */
  label: string
  r?: number
  isDisabled?: boolean
}>()
const emit = defineEmits<{ press: [] }>()

function press(): void {
  if (!isDisabled) emit('press')
}
</script>

<template>
  <g
    role="button"
    tabindex="0"
    :aria-label="label"
    :aria-disabled="isDisabled"
    @click="press"
    @keydown.enter.space.prevent="press"
  >
    <circle :cx="x" :cy="y" r="27" fill="transparent" />
    <circle :cx="x" :cy="y" :r="1.25 * r" fill="var(--paper)" />
    <FigureNode :tone="tone" :x="x" :y="y" :r="r" />
  </g>
</template>

<style scoped>
[aria-disabled='false'] {
  cursor: pointer;
  touch-action: manipulation;
}
g:focus:not(:focus-visible) {
  outline: none;
}
</style>
