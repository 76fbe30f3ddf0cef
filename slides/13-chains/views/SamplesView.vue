<!-- The newest block's columns, with the withheld ones sorted to the right. Each row marks one client's samples. -->
<script setup lang="ts">
import type { SamplingHistory } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { samplesAt } from './samples.ts'

const { player } = defineProps<{ player: Player }>()

/** Any more clients would be too small to see. */
const maxClients = 8
const top = 40
const side = 104

const history = useHistory<SamplingHistory>(player)
const shown = computed(() => history.value && samplesAt(history.value, player.readout.value))
const clients = computed(() => shown.value?.clients.slice(0, maxClients) ?? [])
const count = (isAvailable: boolean): number =>
  shown.value?.clients.filter((client) => client.isAvailable === isAvailable).length ?? 0
const result = computed(() => `${count(false)} reject the block, ${count(true)} accept it`)

function layout(width: number, height: number) {
  const columns = Array.from({ length: history.value?.columns ?? 0 }, (_, i) => i)
  const served = columns.filter((column) => !shown.value?.withheld.has(column))
  const withheld = columns.filter((column) => shown.value?.withheld.has(column))
  const order = [...served, ...withheld]
  const pitch = (width - 2 * side) / columns.length
  const bottom = height - 40
  const x = (column: number): number => side + pitch * (order.indexOf(column) + 0.5)
  const stripes = (group: number[]): string => group.map((column) => `M${x(column)} ${top}V${bottom}`).join('')
  return {
    x,
    pitch,
    servedCount: served.length,
    served: stripes(served),
    withheld: stripes(withheld),
    row: (bottom - top) / clients.value.length,
  }
}
</script>

<template>
  <ViewFrame v-slot="{ width, height, plan }" :label="result" :layout="layout">
    <template v-if="shown">
      <text class="of-good bold-text" :x="side" y="26">{{ plan.servedCount }} columns served</text>
      <text class="of-bad bold-text" :x="width - side" y="26" text-anchor="end"
        >{{ shown.withheld.size }} withheld</text
      >
      <g :stroke-width="0.75 * plan.pitch">
        <path :d="plan.served" stroke="var(--tone-good)" stroke-opacity="0.25" />
        <path :d="plan.withheld" stroke="var(--tone-bad)" stroke-opacity="0.14" />
      </g>
      <g
        v-for="({ node, samples, isAvailable }, i) of clients"
        :key="node"
        :transform="`translate(0 ${top + (i + 0.5) * plan.row})`"
      >
        <text dy="0.35em">client {{ i + 1 }}</text>
        <path class="link" :d="`M${side} 0H${width - side}`" />
        <FigureNode
          v-for="{ index, isFound } of samples"
          :key="index"
          :x="plan.x(index)"
          :y="0"
          :r="11"
          :tone="isFound ? 'good' : 'dead'"
          stroke="var(--paper)"
          stroke-width="1.5"
        />
        <text
          v-if="isAvailable !== undefined"
          :class="{ 'of-second bold-text': !isAvailable }"
          :x="width - side + 16"
          dy="0.35em"
          >{{ !isAvailable ? 'rejects' : shown.isHidden ? 'fooled' : 'accepts' }}</text
        >
      </g>
      <text :x="width / 2" :y="height - 6" text-anchor="middle"
        >Block {{ shown.number }}, all {{ shown.clients.length }} clients: {{ result }}</text
      >
    </template>
  </ViewFrame>
</template>

<style scoped>
/* A diamond means a Byzantine node in this module, so a failed request is a cross. */
g :deep(path.dead) {
  stroke: var(--tone-bad);
}
</style>
