<!-- A stem plot of node degrees, which shows the attacker's targets. For a domain takedown, it shows the day's domains instead. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import type { DomainsHistory } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { useHistory, useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import DomainsView from './DomainsView.vue'
import { maxItems, stemsOf } from './takedown.ts'

const { player } = defineProps<{ player: Player }>()

const describeView = (reached: number, cutOff: number, gone: number): string =>
  `Nodes sorted by degree: ${reached} are connected, ${cutOff} are cut off, and ${gone} have been removed.`

const states = useStates(player)
const count = (id: string): number => states.value.filter((state) => state.id === id).length
const stems = computed(() => {
  const data = player.recording.value?.data
  return data === undefined ? [] : stemsOf(data.links, data.size).slice(0, maxItems)
})
const nodesLegend = computed(() => [
  { tone: 'good' as const, text: `● ${count('reached')} connected` },
  { tone: 'bad' as const, text: `○ ${count('cut-off')} cut off` },
  { tone: 'dead' as const, text: `✕ ${count('down')} removed` },
])
function stemsIn(width: number, height: number) {
  const step = width / stems.value.length
  const r = Math.min(Math.max(0.36 * step, 2), 8)
  return stems.value.map(({ node, height: share }, i) => {
    const tone: Tone = states.value[node]?.tone ?? 'idle'
    return { node, x: (i + 0.5) * step, y: height - share * (height - 2 * r), r, tone }
  })
}

/** Only available when `way` is `domains`. */
const history = useHistory<DomainsHistory>(player)
</script>

<template>
  <DomainsView v-if="history" :player="player" :history="history" />
  <ViewFrame
    v-else
    v-slot="{ width, height }"
    :label="describeView(count('reached'), count('cut-off'), count('down'))"
    head="Each bar is a node, and its height is the node’s degree"
    :legend="nodesLegend"
  >
    <g
      v-for="{ node, x, y, r, tone } of stemsIn(width, height)"
      :key="node"
      class="stem"
      @click="player.perform('crash', { node })"
    >
      <path :class="tone" :d="`M${x} ${height}V${y}`" />
      <FigureNode :x="x" :y="y" :r="r" :tone="tone === 'bad' ? 'idle' : tone" />
    </g>
  </ViewFrame>
</template>

<style scoped>
.stem {
  cursor: pointer;
}
.stem > path {
  stroke: var(--idle);
  stroke-width: 2;
}
.stem > path.good {
  stroke: var(--tone-good);
}
.stem > path.bad {
  stroke: var(--tone-bad);
}
.stem > path.dead {
  stroke: var(--hairline);
}
.stem :deep(.idle),
.stem :deep(.dead) {
  stroke-width: 2;
}
</style>
