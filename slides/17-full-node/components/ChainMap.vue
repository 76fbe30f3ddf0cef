<!-- Draws nodes with their names and heights, and the connections between them, inside an SVG figure. -->
<script setup lang="ts">
import { computed } from 'vue'
import { sizeOf, type MapLink, type PlacedNode } from './chain-map.ts'
import ChainTag from './ChainTag.vue'

const {
  nodes,
  links = [],
  fontPx = 24,
} = defineProps<{
  nodes: readonly PlacedNode[]
  links?: readonly MapLink[]
  fontPx?: number
}>()

const tags = computed(() => nodes.map((node) => ({ node, size: sizeOf(node, fontPx) })))
const lines = computed(() =>
  links.flatMap((link) => {
    const [a, b] = link.map((id) => nodes.find((node) => node.id === id))
    if (a === undefined || b === undefined) return []
    const isHostile = a.state === 'attacker' || b.state === 'attacker'
    return { key: link.join(), path: `M${a.x} ${a.y}L${b.x} ${b.y}`, isHostile }
  }),
)
</script>

<template>
  <g class="chain-map" :style="{ fontSize: `${fontPx}px` }">
    <g :stroke-width="lines.length > 40 ? 1.5 : 2.5" :stroke-opacity="lines.length > 40 ? 0.55 : 0.7">
      <path
        v-for="{ key, path, isHostile } of lines"
        :key
        :d="path"
        :stroke="isHostile ? 'var(--tone-bad)' : 'var(--idle)'"
      />
    </g>
    <foreignObject
      v-for="{ node, size } of tags"
      :key="node.id"
      v-bind="size"
      :x="node.x - size.width / 2"
      :y="node.y - size.height / 2"
    >
      <ChainTag :state="node.state" :name="node.name" :count="node.height" />
    </foreignObject>
  </g>
</template>
