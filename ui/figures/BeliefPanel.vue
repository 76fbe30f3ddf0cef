<!--
  A panel in three-column `FigurePanels` that quotes a mistaken belief and shows the evidence against it. Draw the evidence
  with `units`, `bars`, or the `drawing` slot, and state it in the default slot.
-->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { computed } from 'vue'
import { packGrid } from './figure-points.ts'
import FigureNode from './FigureNode.vue'
import FigurePanel from './FigurePanel.vue'

const {
  units = {},
  bars = [],
  tone = 'bad',
} = defineProps<{
  belief: string
  /** Describes the drawing for screen readers. */
  label: string
  /** How many nodes to draw in each tone, in order. */
  units?: { readonly [tone in Tone]?: number }
  /** A baseline and a result, in the same unit. A bar's length is the number that its value starts with. */
  bars?: readonly (readonly [name: string, value: string])[]
  /** The tone of the result's bar. The default is `bad`, for attacks and losses. */
  tone?: 'good' | 'bad' | 'a' | 'b'
}>()

const nodes = computed(() => {
  const tones = Object.entries(units).flatMap(([name, count]) => Array<Tone>(count).fill(name as Tone))
  const { points, step } = packGrid(tones.length, { x: 186, y: 150 }, 336, 264)
  return points.map((point, index) => ({ ...point, tone: tones[index]!, r: 0.34 * step }))
})
const longest = computed(() => Math.max(...bars.map(([, value]) => Number.parseFloat(value))))
</script>

<template>
  <FigurePanel class="belief-panel" :title="`Myth: “${belief}”`" :label="label" :height="300">
    <FigureNode v-for="(node, index) of nodes" :key="index" v-bind="node" />
    <g v-for="([name, value], row) of bars" :key="name" :transform="`translate(24 ${58 + 128 * row})`">
      <text text-anchor="start">{{ name }}</text>
      <text class="big-text" x="324" text-anchor="end">{{ value }}</text>
      <rect
        :class="row === 0 ? 'fill-idle' : `fill-${tone}`"
        y="16"
        :width="(324 * Number.parseFloat(value)) / longest"
        height="56"
      />
    </g>
    <slot name="drawing" />
    <template #caption>
      <div class="evidence"><slot /></div>
    </template>
  </FigurePanel>
</template>

<style scoped>
.belief-panel :deep(.panel-title) {
  font-size: 1.12em;
  text-wrap: balance;
}

.evidence {
  color: var(--ink);
  font-size: 1.2em;
  text-wrap: balance;
}
</style>
