<!-- Shows the history of each object’s replicas, up to the playhead. -->
<script setup lang="ts">
import type { ChurnOverview } from '@peerlab/engine/scenarios'
import { ViewArea } from '@peerlab/ui/components'
import { parameterOf, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { overviewNode } from '../../../recording/inspections.ts'
import ReplicaLines from '../components/ReplicaLines.vue'
import { objectHistories } from './copies.ts'

const { player } = defineProps<{ player: Player }>()

const maxRepairLines = 60

const end = computed(() => Math.max(player.recording.value?.data.end ?? 1, 1))
const lives = computed(() => {
  const recording = player.recording.value
  const snapshots = recording?.data.inspections.find(({ node }) => node === overviewNode)
  if (recording === undefined || snapshots === undefined) return []
  const copies = snapshots.data.map((data) => (data as ChurnOverview).copies)
  return objectHistories(snapshots.time, copies, recording.data.end)
})
const lost = computed(() => lives.value.filter((life) => life.lost !== undefined && life.lost <= player.readout.value))
/** The times of the repair rounds, if all nodes repair simultaneously. */
const repairs = computed(() => {
  const intervalMs = parameterOf(player, 'repairInterval')
  const count = Math.floor(end.value / intervalMs)
  if (valueOf(player, 'timing') !== 'rounds' || intervalMs <= 0 || count > maxRepairLines) return []
  return Array.from({ length: count }, (_, i) => (i + 1) * intervalMs)
})
</script>

<template>
  <ViewArea
    v-slot="size"
    :label="`The replicas of ${lives.length} objects over time. ${lost.length} objects are lost.`"
  >
    <ReplicaLines v-bind="{ ...size, repairs, end }" :objects="lives" :time="player.playhead.value" />
  </ViewArea>
</template>
