<!-- A topic's mesh. Lost links are dotted. The latest message came from the square, and missed the hollow nodes. -->
<script setup lang="ts">
import type { MeshSample, ScoreSample } from '@peerlab/engine/scenarios'
import { FigureNode } from '@peerlab/ui/components'
import { computed } from 'vue'

const { mesh, before, pair, width, height } = defineProps<{
  mesh: MeshSample
  before: MeshSample
  /** The node that scores, and the peer that it scores. */
  pair: ScoreSample
  names: readonly [node: string, peer: string]
  width: number
  height: number
}>()

const radius = computed(() => Math.min(width / 2 - 36, (height - 66) / 2))
const lost = computed(() => {
  const kept = new Set(mesh.links.map(String))
  return before.links.filter((link) => !kept.has(String(link)))
})

/** Turns the ring so that the pair's labels are clear of the heading. */
function place(node: number): { x: number; y: number } {
  const angle = (2 * Math.PI * (node - (pair.node + pair.peer) / 2)) / mesh.size
  return {
    x: Math.round(width / 2 + radius.value * Math.cos(angle)),
    y: Math.round(54 + radius.value * (1 + Math.sin(angle))),
  }
}

const pathOf = (links: MeshSample['links']): string =>
  links.map(([a, b]) => `M${place(a).x} ${place(a).y}L${place(b).x} ${place(b).y}`).join('')
</script>

<template>
  <g>
    <text class="bold-text" :x="width / 2" y="15" text-anchor="middle"
      >{{ Math.round(mesh.time / 1000) }} s: {{ mesh.links.length }} mesh links</text
    >
    <text
      v-if="mesh.reached.length > 0"
      class="bold-text"
      :class="mesh.reached.length < mesh.size ? 'fill-bad' : 'fill-good'"
      :x="width / 2"
      y="34"
      text-anchor="middle"
    >
      {{ mesh.reached.length - 1 }} of {{ mesh.size - 1 }}
      {{ mesh.links.length === 0 && mesh.reached.length > 1 ? 'via gossip' : 'get a block' }}
    </text>
    <path :d="pathOf(lost)" stroke="var(--tone-bad)" stroke-dasharray="2 4" opacity="0.6" />
    <path :d="pathOf(mesh.links)" stroke="var(--tone-good)" stroke-width="1.3" />
    <FigureNode
      v-for="(_, node) of mesh.size"
      :key="node"
      v-bind="place(node)"
      :r="6"
      :tone="node === mesh.reached[0] ? 'second' : mesh.reached.includes(node) ? 'good' : 'idle'"
    />
    <text
      v-for="(node, i) of [pair.node, pair.peer]"
      :key="i"
      class="bold-text halo-text"
      :class="{ 'fill-special': i === 1 }"
      v-bind="place(node)"
      :dx="place(node).x < width / 2 ? -10 : 10"
      dy="5"
      :text-anchor="place(node).x < width / 2 ? 'end' : 'start'"
    >
      {{ names[i] }}
    </text>
  </g>
</template>
