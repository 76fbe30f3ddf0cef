<!-- One line per pair of peers, which grows with each probe and ends at the probe that hits an open port. -->
<script setup lang="ts">
import type { Series } from '@peerlab/ui/charts'
import { XYChart } from '@peerlab/ui/components'
import { parameterOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { pairsAt } from './probing-pairs.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const pairs = computed(() => {
  const data = player.recording.value?.data
  return data ? pairsAt(data, player.scenario.value, player.readout.value, 2 * parameterOf(player, 'latency')) : []
})
const hits = computed(() => pairs.value.filter(({ isConnected }) => isConnected))
const maxProbes = computed(() => Math.max(1, parameterOf(player, 'probes'), ...pairs.value.map(({ probes }) => probes)))
const series = computed((): Series[] => {
  const all = pairs.value.length
  const connected = hits.value.length
  const labelOf = (row: number): string | undefined => {
    if (row === Math.floor((connected + all) / 2)) return `${all - connected} with no hit`
    return row === connected - 1 ? `${connected} hit a port` : undefined
  }
  return [
    ...pairs.value.map(({ probes, isConnected }, row): Series => {
      const label = labelOf(row)
      return {
        points: [
          [0, row + 1],
          [probes, row + 1],
        ],
        tone: isConnected ? 'good' : 'idle',
        isDashed: !isConnected,
        ...(label && { label }),
      }
    }),
    { points: hits.value.map(({ probes }, row) => [probes, row + 1]), shape: 'dots' },
  ]
})
</script>

<template>
  <div class="demo-view">
    <XYChart
      v-if="pairs.length > 0"
      :label="`${hits.length} of ${pairs.length} pairs have hit an open port.`"
      height="100%"
      :x="{ label: 'random ports probed', domain: [0, maxProbes] }"
      :y="{
        label: 'pairs, one line each',
        domain: [0, pairs.length],
        ticks: [Math.floor(pairs.length / 2), pairs.length],
      }"
      :series
      :label-length="14"
    />
  </div>
</template>
