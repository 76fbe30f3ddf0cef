<!-- An arrow between two points in a figure, stopping short of each end. -->
<script setup lang="ts">
import { computed } from 'vue'

const props = withDefaults(
  defineProps<{
    x1: number
    y1: number
    x2: number
    y2: number
    /**
     * `way` is a full message, `names` is an ID announcement, `question` is a request, and `attack` is hostile traffic.
     */
    kind?: 'way' | 'names' | 'question' | 'attack'
    /** The gap to leave at each end of the arrow, to make room for the node that's drawn there. */
    gap?: number
  }>(),
  { kind: 'way', gap: 24 },
)

const headClass = { way: 'head-good', names: 'head-second', question: 'head-special', attack: 'fill-bad' } as const

const line = computed(() => {
  const { x1, y1, x2, y2, gap } = props
  const length = Math.hypot(x2 - x1, y2 - y1)
  const dx = (x2 - x1) / length
  const dy = (y2 - y1) / length
  const fromX = x1 + gap * dx
  const fromY = y1 + gap * dy
  const toX = x2 - gap * dx
  const toY = y2 - gap * dy
  const head = `M${toX} ${toY}l${-16 * dx - 8 * dy} ${-16 * dy + 8 * dx}l${16 * dy} ${-16 * dx}z`
  return { fromX, fromY, toX: toX - 12 * dx, toY: toY - 12 * dy, head }
})
</script>

<template>
  <g>
    <line :class="kind" :x1="line.fromX" :y1="line.fromY" :x2="line.toX" :y2="line.toY" />
    <path :class="headClass[kind]" :d="line.head" />
  </g>
</template>
