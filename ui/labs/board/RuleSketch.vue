<!-- A thumbnail of a rule's example run: its lifelines, its arrows, and its fault. -->
<script setup lang="ts">
import type { SequenceFigure } from '@peerlab/engine/judging'
import { computed } from 'vue'

const { figure } = defineProps<{ figure: SequenceFigure }>()

const width = 48
const height = 42

function laneX(node: number): number {
  const { nodes } = figure
  return nodes.length === 1 ? width / 2 : (width * nodes.findIndex((each) => each.node === node)) / (nodes.length - 1)
}

const rowY = (row: number): number => (height * (row + 0.5)) / figure.events.length

const arrows = computed(() =>
  figure.messages.map(({ from, to, sentAt, receivedAt = sentAt + 0.4, status, fault }) => ({
    line: { x1: laneX(from), y1: rowY(sentAt), x2: laneX(to), y2: rowY(receivedAt) },
    classes: { 'is-fault': fault !== undefined, 'is-missing': status !== 'sent' },
  })),
)
const faults = computed(() =>
  figure.events.flatMap(({ node, fault }, row) => (fault ? { cx: laneX(node), cy: rowY(row) } : [])),
)
</script>

<template>
  <svg v-bind="{ width, height }" aria-hidden="true">
    <path v-for="{ node } of figure.nodes" :key="node" :d="`M${laneX(node)} 0V${height}`" />
    <g v-for="({ line, classes }, i) of arrows" :key="i" :class="classes">
      <line v-bind="line" />
      <circle :cx="line.x2" :cy="line.y2" r="2.5" />
    </g>
    <circle v-for="(center, i) of faults" :key="i" class="is-fault" v-bind="center" r="5" />
  </svg>
</template>

<style scoped>
svg {
  overflow: visible;
  color: var(--tone-good);
  fill: currentColor;
  stroke-width: 1.5;
}
path {
  stroke: var(--hairline);
}
line {
  stroke: currentColor;
}
.is-fault {
  color: var(--tone-bad);
  stroke-width: 3;
}
.is-missing {
  stroke-dasharray: 4 3;
}
</style>
