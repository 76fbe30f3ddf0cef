<!-- The chapter's picture: a laptop that shows the pieces that it has. The slot is drawn on top. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureNode } from '@peerlab/ui/components'
import { colorOf } from '@peerlab/ui/figures'
import FilmPiece from './FilmPiece.vue'

const { tone = 'idle' } = defineProps<{
  x: number
  y: number
  width: number
  has: readonly number[]
  name?: string
  tone?: Tone
  isOffline?: boolean
  /** Paints the missing pieces as a loss. */
  marksGaps?: boolean
}>()
</script>

<template>
  <g :transform="`translate(${x} ${y})`">
    <rect
      :x="-width / 2 - 2"
      :y="-0.3 * width - 2"
      :width="width + 4"
      :height="0.6 * width + 4"
      rx="4"
      :fill="marksGaps && !isOffline && has.length < 4 ? 'var(--tone-bad)' : 'var(--panel)'"
      :stroke="colorOf(tone)"
      stroke-width="3"
      :stroke-dasharray="isOffline ? '3 5' : undefined"
    />
    <path
      :d="`M${-width / 2 - 6} ${0.3 * width + 7}h${width + 12}`"
      :stroke="colorOf(tone)"
      stroke-width="4"
      stroke-linecap="round"
    />
    <FigureNode v-if="isOffline" :x="0" :y="0" :r="12" tone="dead" />
    <FilmPiece v-for="piece of has" v-else :key="piece" :piece :x="((piece - 1.5) * width) / 4" :width="width / 4" />
    <text
      v-if="name"
      class="bold-text halo-text"
      :style="{ fill: colorOf(tone) }"
      :y="0.3 * width + 10"
      dy="1em"
      text-anchor="middle"
      >{{ name }}</text
    >
    <slot />
  </g>
</template>
