<!-- The module's main picture. Each ring is a hop, each line is a first delivery, and each diamond is a duplicate. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { CornerLabel, FigureNode } from '@peerlab/ui/components'
import { mark, polyline, toneName, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { keyByToneName } from '../../../recording/tones.ts'
import type { RingLayout } from './ring-layout.ts'

const {
  layout,
  tones,
  duplicates = [],
  labels,
} = defineProps<{
  layout: RingLayout
  /** Each peer's state: `idle`, `good` if it was pushed the rumor, `second` if it fetched it, `special` if it published, or `dead`. */
  tones: readonly Tone[]
  /** The number of duplicates that each peer has received. */
  duplicates?: readonly number[]
  /** The label for each tone's marks, and for the outermost ring. */
  labels: { readonly [key in Tone | 'ring']?: string }
}>()

const diamondsPerTurn = 10
const corners = { dead: 'top-left', second: 'top-right', idle: 'bottom-left', bad: 'bottom-right' } as const

const center = computed(() => ({ x: layout.width / 2, y: layout.height / 2 }))
const pointOf = (peer: number): Point => ({ x: layout.x[peer]!, y: layout.y[peer]! })
const peersOf = (tone: Tone): number[] => [...tones.keys()].filter((peer) => toneName(tones[peer]!) === tone)
const pointsOf = (tone: Tone): Point[] => (tone === 'bad' ? diamonds.value : peersOf(tone).map(pointOf))

const diamonds = computed(() =>
  duplicates.flatMap((count, peer) => {
    const { x, y } = pointOf(peer)
    // Lines run outward, so the diamonds go to the side.
    const side = Math.atan2(y - center.value.y, x - center.value.x) + Math.PI / 2
    const distance = layout.radius * (toneName(tones[peer]!) === 'special' ? 2.5 : 1.65)
    return Array.from({ length: Math.min(count, diamondsPerTurn) }, (_, i) => {
      const angle = side + (2 * Math.PI * (i - (count - 1) / 2)) / diamondsPerTurn
      return { x: x + distance * Math.cos(angle), y: y + distance * Math.sin(angle) }
    })
  }),
)

function marksOf(tone: Tone, scale: number): string {
  const r = scale * layout.radius
  return pointsOf(tone)
    .map(({ x, y }) => (tone === 'second' ? `M${x - r} ${y - r}H${x + r}V${y + r}H${x - r}z` : mark(tone, x, y, r)))
    .join('')
}

function deliveriesTo(tone: Tone): string {
  return peersOf(tone)
    .map((peer) => polyline([pointOf(layout.tree.parents[peer] ?? peer), pointOf(peer)]))
    .join('')
}
</script>

<template>
  <svg
    class="figure"
    :width="layout.width"
    :height="layout.height"
    :viewBox="`0 0 ${layout.width} ${layout.height}`"
    :style="{ '--stroke': `${layout.radius / 4}px` }"
  >
    <ellipse v-for="(ring, i) of layout.rings" :key="i" :cx="center.x" :cy="center.y" v-bind="ring" />
    <CornerLabel
      v-for="(corner, tone) in corners"
      :key="tone"
      v-bind="{ corner, tone }"
      :box="layout"
      :points="pointsOf(tone)"
      :obstacles="tone === 'dead' ? pointsOf('good') : []"
      :text="keyByToneName(labels)[tone]"
    />
    <path class="link" :d="deliveriesTo('dead')" stroke-dasharray="3 5" />
    <path class="way" :d="deliveriesTo('good')" />
    <path class="names" :d="deliveriesTo('second')" />
    <path class="idle" :d="marksOf('idle', 0.85)" />
    <path class="dead" :d="marksOf('dead', 1.5)" />
    <path class="fill-good" :d="marksOf('good', 1)" />
    <path class="fill-second" :d="marksOf('second', 1)" />
    <path class="fill-bad" :d="marksOf('bad', 0.55)" />
    <g v-for="peer of peersOf('special')" :key="peer">
      <FigureNode v-bind="pointOf(peer)" tone="special" :r="Math.max(8, 1.3 * layout.radius)" />
      <text class="bold-text fill-special" v-bind="pointOf(peer)" dx="-26" dy="0.3em" text-anchor="end">
        {{ keyByToneName(labels).special }}
      </text>
    </g>
    <text
      v-if="layout.rings.length > 0"
      class="soft-text"
      :x="center.x - layout.rings.at(-1)!.rx - 6"
      :y="center.y"
      dy="0.3em"
    >
      {{ labels.ring }}
    </text>
    <slot />
  </svg>
</template>

<style scoped>
ellipse {
  fill: none;
  stroke: var(--hairline);
  stroke-width: 1.5;
}
.figure > path {
  stroke-width: var(--stroke);
}
</style>
