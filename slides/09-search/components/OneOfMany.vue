<!-- A grid of 500 nodes that highlights the requester and the one node that has the item. -->
<script setup lang="ts">
import { FigureNode } from '@peerlab/ui/components'

defineProps<{
  /** The accessible description of the figure. */
  label: string
  /** Highlights the requester's four neighbors. */
  neighbors?: boolean
}>()

const columns = 25
const step = 25
const positionOf = (node: number) => ({
  x: 14 + (node % columns) * step,
  y: 14 + Math.floor(node / columns) * step,
})
const nodes = Array.from({ length: 500 }, (_, node) => node)
const requester = 287
const holder = 94
const neighborNodes = [109, 203, 363, 470]
const isPlain = (node: number): boolean => node !== requester && node !== holder
</script>

<template>
  <svg class="figure" width="628" height="504" viewBox="-16 -12 660 528" role="img" :aria-label="label">
    <template v-if="neighbors">
      <line
        v-for="node of neighborNodes"
        :key="node"
        class="question"
        :x1="positionOf(requester).x"
        :y1="positionOf(requester).y"
        :x2="positionOf(node).x"
        :y2="positionOf(node).y"
      />
    </template>
    <template v-for="node of nodes" :key="node">
      <circle v-if="isPlain(node)" class="idle" r="6" :cx="positionOf(node).x" :cy="positionOf(node).y" />
    </template>
    <template v-if="neighbors">
      <FigureNode v-for="node of neighborNodes" :key="node" :r="11" v-bind="positionOf(node)" />
    </template>
    <FigureNode tone="good" :r="10" v-bind="positionOf(holder)" />
    <FigureNode tone="special" :r="12" v-bind="positionOf(requester)" />
  </svg>
</template>

<style scoped>
.figure .idle {
  stroke-width: 2;
}
</style>
