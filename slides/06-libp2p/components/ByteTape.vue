<!-- A range of the recorded bytes, torn at the cuts. Headers are dark, and bodies are light. -->
<script setup lang="ts">
import { computed } from 'vue'
import { recordedFrames, splitSpan, type Span } from './cut-frames.ts'

const { range, cuts, scale, height } = defineProps<{
  range: Span
  cuts: readonly number[]
  scale: (span: Span) => Span
  height: number
}>()

const teeth = 3
const toothDepth = 3

function outline(span: Span): string {
  const { from, to } = scale(span)
  const edge = (offset: number, length: number): string => {
    const step = length / (2 * teeth)
    return cuts.includes(offset) ? `l${toothDepth} ${step}l${-toothDepth} ${step}`.repeat(teeth) : `v${length}`
  }
  return `M${from} 0H${to}${edge(span.to, height)}H${from}${edge(span.from, -height)}Z`
}

const pieces = computed(() =>
  recordedFrames
    .flatMap(({ from, bodyFrom, to, tone }) => [
      { from, to: bodyFrom, tone, opacity: 1 },
      { from: bodyFrom, to, tone, opacity: 0.28 },
    ])
    .map((part) => ({ ...part, from: Math.max(part.from, range.from), to: Math.min(part.to, range.to) }))
    .filter(({ from, to }) => from < to)
    .flatMap((part) => splitSpan(part, cuts).map((span) => ({ ...part, path: outline(span) }))),
)
</script>

<template>
  <g>
    <path
      v-for="{ path, tone, opacity } of pieces"
      :key="path"
      :d="path"
      :class="`fill-${tone}`"
      :fill-opacity="opacity"
    />
    <path
      v-for="chunk of splitSpan(range, cuts)"
      :key="chunk.from"
      :d="outline(chunk)"
      fill="none"
      stroke="var(--ink)"
      stroke-width="1.5"
      stroke-linejoin="round"
    />
  </g>
</template>
