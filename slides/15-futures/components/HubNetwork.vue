<!-- Draws the network from hubs.ts, optionally with some nodes removed. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'
import { computed } from 'vue'
import { hubLinks, hubNodes, largestComponent } from './hubs.ts'

const props = withDefaults(
  defineProps<{
    x: number
    y: number
    /** Distance from the center to the outermost nodes. */
    radius: number
    gone?: readonly number[]
  }>(),
  { gone: () => [] },
)

const gone = computed(() => new Set(props.gone))
const connected = computed(() => largestComponent(gone.value))
const nodes = computed(() =>
  hubNodes.map(({ x, y, isHub }, i) => ({
    x: props.x + props.radius * x,
    y: props.y + props.radius * y,
    r: (isHub ? 0.085 : 0.05) * props.radius,
    tone: gone.value.has(i) ? 'dead' : connected.value.has(i) && connected.value.size > 1 ? 'good' : 'bad',
  })),
)
const links = computed(() =>
  hubLinks
    .filter(([a, b]) => !gone.value.has(a) && !gone.value.has(b))
    .map(([a, b]) => `M${nodes.value[a]!.x} ${nodes.value[a]!.y}L${nodes.value[b]!.x} ${nodes.value[b]!.y}`)
    .join(''),
)
</script>

<template>
  <g>
    <path class="link" :d="links" />
    <FigureNode
      v-for="({ x: left, y: top, r, tone }, i) of nodes"
      :key="i"
      :x="left"
      :y="top"
      :r="r"
      :tone="tone as 'good'"
    />
  </g>
</template>
