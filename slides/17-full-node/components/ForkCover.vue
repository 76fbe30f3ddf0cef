<!-- The cover's picture: a node that has peers, but not the best chain. -->
<script setup lang="ts">
import { SlideFigure } from '@peerlab/ui/components'
import type { MapLink, PlacedNode } from './chain-map.ts'
import ChainMap from './ChainMap.vue'

const nodes = Array.from({ length: 7 }, (_, id): PlacedNode => ({
  id,
  name: id === 1 ? 'You' : '',
  ...(id < 3 ? { state: 'forked', height: 19 } : { state: 'synced', height: 34 }),
  x: 300 + 210 * Math.sin(((id - 1) * 2 * Math.PI) / 7),
  y: 300 + 230 * Math.cos(((id - 1) * 2 * Math.PI) / 7),
}))
const links = nodes.flatMap((a) =>
  nodes.filter((b) => a.id < b.id && a.state === b.state).map((b): MapLink => [a.id, b.id]),
)
</script>

<template>
  <SlideFigure
    class="beside-words"
    :width="600"
    :height="600"
    label="Four nodes are at height 34. You and two others are on a shorter fork."
  >
    <ChainMap :nodes :links :font-px="40" />
  </SlideFigure>
</template>
