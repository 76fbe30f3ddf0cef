<!--
  The module's main picture: a row of nodes along y = 0, with their links or their address books hanging below. Use it
  inside an `<svg class="figure">`. The slot receives `x`, which maps a node's index to its coordinate.
-->
<script setup lang="ts">
import { groupBy, type Tone } from '@peerlab/engine'
import { colorOf, failureMark, mark, toneName } from '@peerlab/ui/figures'
import { computed } from 'vue'

const {
  width,
  depth,
  tones,
  links = [],
  books = [],
  bookSize = 1,
  marksIsolated,
} = defineProps<{
  width: number
  /** The room below the row. */
  depth: number
  tones: readonly Tone[]
  /** Pairs of indexes into `tones`. */
  links?: readonly (readonly [number, number])[]
  /** Each node's addresses. Tones `bad` and `dead` stand out, and any other is an ordinary entry. */
  books?: readonly (readonly Tone[])[]
  /** The number of addresses that fill `depth`. */
  bookSize?: number
  /** True if tone `bad` is an isolated node. The diamond is reserved for attackers. */
  marksIsolated?: boolean
}>()

const step = computed(() => width / tones.length)
const radius = computed(() => Math.min(17, Math.max(1.5, 0.36 * step.value)))
const x = (index: number): number => (index + 0.5) * step.value
const box = (cx: number, cy: number, w: number, h: number): string => `M${cx - w / 2} ${cy - h / 2}h${w}v${h}h${-w}z`

/** A run can have thousands of nodes, so all shapes of one tone share a path. */
function merge(shapes: readonly (readonly [Tone, string])[]): { tone: Tone; d: string }[] {
  return Array.from(
    groupBy(shapes, ([tone]) => tone),
    ([tone, group]) => ({ tone, d: group.map(([, d]) => d).join('') }),
  )
}

const arcs = computed(() =>
  merge(
    links.map(([a, b]) => {
      const span = Math.abs(a - b)
      return [
        toneName(tones[a]!),
        `M${x(Math.min(a, b))} 0a${(span * step.value) / 2} ${(depth * span) / (span + 5)} 0 0 0 ${span * step.value} 0`,
      ]
    }),
  ),
)
const nodes = computed(() => {
  const r = radius.value
  return merge(
    tones.map(toneName).map((tone, i) => {
      if (tone === 'bad' && marksIsolated) return [tone, failureMark(x(i), 0, 0.9 * r)]
      return [tone, tone === 'second' ? box(x(i), 0, 1.8 * r, 1.8 * r) : mark(tone, x(i), 0, r)]
    }),
  )
})
const entries = computed(() => {
  const pitch = (depth - 24) / bookSize
  const r = Math.min(0.55 * pitch, 0.45 * step.value)
  return merge(
    books.flatMap((book, i) =>
      book.map(toneName).map((tone, row): [Tone, string] => {
        const y = 24 + (row + 0.5) * pitch
        return tone === 'bad' || tone === 'dead'
          ? [tone, mark(tone, x(i), y, r)]
          : ['good', box(x(i), y, 0.7 * step.value, 0.7 * pitch)]
      }),
    ),
  )
})
const classOf = (tone: Tone): string => (tone === 'idle' || tone === 'dead' ? tone : `fill-${tone}`)
</script>

<template>
  <g>
    <path
      v-for="{ tone, d } of arcs"
      :key="`links ${tone}`"
      :d
      :stroke="colorOf(tone)"
      stroke-width="2.5"
      fill="none"
    />
    <path
      v-for="{ tone, d } of entries"
      :key="`entries ${tone}`"
      :d
      :class="tone === 'dead' ? 'attack' : classOf(tone)"
      :opacity="tone === 'good' ? 0.35 : 1"
    />
    <slot :x="x" />
    <path
      v-for="{ tone, d } of nodes"
      :key="tone"
      :d
      :class="tone === 'bad' && marksIsolated ? 'attack' : classOf(tone)"
    />
  </g>
</template>
