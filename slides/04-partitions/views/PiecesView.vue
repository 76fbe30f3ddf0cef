<!-- Shows which pieces each online peer started with, and which it has fetched since. -->
<script setup lang="ts">
import type { LastCopyOverview } from '@peerlab/engine/scenarios'
import { ViewArea } from '@peerlab/ui/components'
import { useOverview, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { overviewNode } from '../../../recording/inspections.ts'
import PieceGrid from '../components/PieceGrid.vue'

const { player } = defineProps<{ player: Player }>()

const describeView = (complete: number, nodes: number, lost: number): string =>
  `Pieces by node: ${complete} of ${nodes} nodes have the whole file, and ${lost} of the pieces aren’t stored on any node.`

const { now } = useOverview<LastCopyOverview>(player, { nodes: [], copies: [] })
const peers = computed(() => {
  const first = player.recording.value?.inspectionAt(overviewNode, 0) as LastCopyOverview | undefined
  return now.value.nodes.flatMap(({ isUp, has }, node) => {
    // The original seeder is offline at the start, and brings its own pieces if it returns.
    const start = first?.nodes[node]
    return isUp ? { has, had: start?.isUp ? start.has : has } : []
  })
})
const label = computed(() => {
  const complete = peers.value.filter(({ has }) => !has.includes('0'))
  return describeView(complete.length, peers.value.length, now.value.copies.filter((copies) => copies === 0).length)
})
</script>

<template>
  <ViewArea v-slot="size" :label="label"><PieceGrid v-bind="size" :peers="peers" /></ViewArea>
</template>
