<!-- Illustrates the finale's four faults, and highlights the current one. -->
<script setup lang="ts">
import { FigureNode, SlideFigure } from '@peerlab/ui/components'
import { finaleSteps } from './finale.ts'

defineProps<{ step: number }>()

const places = [-1, 1].flatMap((side) => [50, 105, 50].map((x, row) => ({ x: side * x, y: 160 + 90 * row })))
const west = 'M-50 160L-105 250L-50 340Z'
const east = 'M50 160L105 250L50 340Z'
const bridges = 'M-50 160H50M-50 340H50'
const panels = [
  { tones: ['good', 'good', 'good'], links: east + bridges, outcome: ['Connected nodes', 'carry on'] },
  { tones: ['special', 'special', 'special'], links: east, outcome: ['Each side builds', 'its own chain'] },
  {
    tones: ['good', 'good', 'good'],
    links: `${east}M-50 160H50`,
    outcome: ['One feeler is enough', 'to end the fork'],
  },
  { tones: ['bad', 'idle', 'bad'], links: 'M50 160L105 250L50 340', outcome: ['An eclipsed node', 'falls behind'] },
] as const
</script>

<template>
  <SlideFigure :height="470" label="A network loses its bootnode, splits in two, heals, and is attacked.">
    <g v-for="({ tones, links, outcome }, i) of panels" :key="i" :transform="`translate(${146 + 292 * i} 0)`">
      <rect v-if="step === i + 1" class="area" x="-144" width="288" height="470" rx="14" />
      <text class="bold-text" y="44">{{ finaleSteps[i + 1]!.action }}</text>
      <path :d="west + links" fill="none" stroke="var(--idle)" stroke-width="3" />
      <FigureNode v-if="i === 0" :x="0" :y="96" tone="dead" />
      <rect v-if="i === 1" x="-4" y="120" width="8" height="260" fill="var(--ink)" />
      <FigureNode
        v-for="(place, node) of places"
        :key="node"
        v-bind="place"
        :r="20"
        :tone="tones[node - 3] ?? 'good'"
      />
      <text v-for="(line, row) of outcome" :key="line" :y="416 + 30 * row">{{ line }}</text>
    </g>
  </SlideFigure>
</template>
