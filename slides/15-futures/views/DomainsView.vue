<!-- Shows who has registered each of the day's domains, and which bots have found the attacker's update so far. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import type { DomainsHistory } from '@peerlab/engine/scenarios'
import { FigureNode, ViewArea } from '@peerlab/ui/components'
import { shelfOf } from '@peerlab/ui/figures'
import { useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { dayAt, maxItems } from './takedown.ts'

const { player, history } = defineProps<{ player: Player; history: DomainsHistory }>()

const describeView = (names: number, researchers: number, updated: number): string =>
  `Researchers have sinkholed ${researchers} of ${names} domains, and ${updated} bots have the update.`

const labelHeight = 34
const laptop = 'M-1 -1h2v1.4h-2zM-1 .55h2l.35 .5h-2.7z'

const states = useStates(player)
const day = computed(() => dayAt(history.days, history.length, player.readout.value))
const updated = computed(() => states.value.filter(({ id }) => id === 'reached').length)

function layout(width: number, height: number) {
  const gridHeight = (height - 3 * labelHeight - 10) / 2
  function grid(count: number, top: number, toneOf: (index: number) => Tone) {
    const length = Math.min(count, maxItems)
    const { columns, cell } = shelfOf(length, width, gridHeight)
    return Array.from({ length }, (_, i) => ({
      x: ((i % columns) + 0.5) * cell,
      y: top + (Math.floor(i / columns) + 0.5) * cell,
      r: 0.32 * cell,
      tone: toneOf(i),
    }))
  }
  const { writer, researchers } = day.value
  const domains = grid(history.names, labelHeight, (i) =>
    writer.includes(i) ? 'bad' : researchers.includes(i) ? 'second' : 'idle',
  )
  // Node 0 is the registry.
  const bots = grid(states.value.length - 1, height - gridHeight, (i) =>
    states.value[i + 1]!.id === 'reached' ? 'bad' : 'idle',
  )
  return { domains, bots, gridHeight }
}
</script>

<template>
  <ViewArea
    v-slot="{ height, plan }"
    :label="describeView(history.names, day.researchers.length, updated)"
    :layout="layout"
  >
    <text y="24">today’s {{ history.names }} domains</text>
    <FigureNode
      v-for="(each, i) of plan.domains"
      :key="i"
      v-bind="each"
      :r="each.tone === 'bad' ? 1.6 * each.r : each.r"
    />
    <path
      v-for="({ x, y, r, tone }, i) of plan.bots"
      :key="i"
      :class="`fill-${tone}`"
      :fill-opacity="tone === 'bad' ? 1 : 0.35"
      :d="laptop"
      :transform="`translate(${x} ${y}) scale(${r})`"
    />
    <text class="of-bad" :y="labelHeight + plan.gridHeight + 24">{{ day.writer.length }} for the attacker</text>
    <text :y="height - plan.gridHeight - 8">{{ states.length - 1 }} bots</text>
  </ViewArea>
</template>

<style scoped>
.demo-view :deep(.figure .idle) {
  stroke-width: 1.5;
}
</style>
