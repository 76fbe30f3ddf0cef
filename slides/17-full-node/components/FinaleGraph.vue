<!-- The live network. During a partition, each side gets half of the picture. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { NetworkSnapshot } from '../../../network/host/network.ts'
import { fittingFont, spread } from './chain-map.ts'
import ChainMap from './ChainMap.vue'
import { stateOf } from './finale.ts'
import { usePhysics } from './use-physics.ts'

const { snapshot } = defineProps<{ snapshot: NetworkSnapshot }>()

const width = 880
const height = 510
const wallWidth = 40

const positions = usePhysics(() => ({ ids: snapshot.nodes.map(({ address }) => address), links: snapshot.connections }))
const picture = computed(() => {
  const nodes = snapshot.nodes.flatMap((node) => {
    const { address: id, name, side, head } = node
    const position = positions.value[id]
    return position ? { ...position, id, name, side, height: head?.height, state: stateOf(node, snapshot.head) } : []
  })
  const groups = snapshot.faults.isPartitioned ? [0, 1].map((i) => nodes.filter(({ side }) => side === i)) : [nodes]
  const box = { width: (width + wallWidth) / groups.length - wallWidth, height }
  const fontPx = Math.min(...groups.map((group) => fittingFont(group, box, 24)))
  const placed = groups.flatMap((group, i) =>
    spread(group, box, fontPx).map((node) => ({ ...node, x: node.x + i * (box.width + wallWidth) })),
  )
  // Reordering the elements would cancel their transitions.
  return { fontPx, nodes: placed.sort((a, b) => a.id - b.id) }
})
</script>

<template>
  <svg class="figure" :width :height role="group" aria-label="The nodes, each with the height of its chain">
    <rect v-if="snapshot.faults.isPartitioned" :x="width / 2 - 4" width="8" :height fill="var(--ink)" />
    <ChainMap v-bind="picture" :links="snapshot.connections" />
  </svg>
</template>

<style scoped>
svg {
  margin: 0;
}
@media (prefers-reduced-motion: no-preference) {
  /* Without a transition for `d`, the connections would come loose from their nodes. */
  @supports (d: path('M0 0')) {
    svg :deep(:is(path, foreignObject)) {
      transition-duration: 0.5s;
      transition-property: x, y, d;
    }
  }
}
</style>
