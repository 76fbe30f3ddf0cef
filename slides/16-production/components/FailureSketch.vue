<!-- The shape that one failure pattern leaves on a dashboard. The curves are schematic. -->
<script setup lang="ts">
import { FigurePanel } from '@peerlab/ui/components'
import { polyline } from '@peerlab/ui/figures'

import { sketches } from './failure-sketches.ts'

const { pattern } = defineProps<{ pattern: keyof typeof sketches }>()

/** Each line has its own band, so that the lines and their labels never cross. */
const pathOf = (levels: readonly number[], baseY: number): string =>
  polyline(levels.map((level, i) => ({ x: 24 + (324 * i) / (levels.length - 1), y: baseY - 10 - 8 * level })))
</script>

<template>
  <FigurePanel :title="sketches[pattern].title" :label="sketches[pattern].label" :height="290">
    <g v-for="({ name, levels }, index) of sketches[pattern].lines" :key="name">
      <text x="24" :y="30 + 140 * index" text-anchor="start">{{ name }}</text>
      <path class="axis" :d="`M24 ${40 + 140 * index}v96H348`" />
      <path :class="index === 0 ? 'way' : 'attack'" :d="pathOf(levels, 136 + 140 * index)" />
    </g>
    <template #caption><slot /></template>
  </FigurePanel>
</template>
