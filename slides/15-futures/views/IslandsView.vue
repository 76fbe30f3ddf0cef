<!-- What's left of a network, with nodes sized by their original degree. Cut-off fragments drop into rows below it. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { ViewArea } from '@peerlab/ui/components'
import { mark, shelfOf } from '@peerlab/ui/figures'
import { useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { degreesOf, fragmentsOf, maxItems } from './takedown.ts'

const { player } = defineProps<{ player: Player }>()

const describeView = (reached: number, cutOff: number, gone: number): string =>
  `${reached} nodes are connected, ${cutOff} are cut off, and ${gone} have been removed.`

const margin = 12
const labelHeight = 30
/** The share of the height that's reserved for the fragments. */
const trayShare = 0.18

const states = useStates(player)
const count = (id: string): number => states.value.filter((state) => state.id === id).length

function layout(width: number, height: number) {
  if (player.recording.value === undefined) return {}
  const { links, positions, size } = player.recording.value.data
  const x = (node: number): number => margin + positions[2 * node]! * (width - 2 * margin)
  const y = (node: number): number =>
    margin + labelHeight + positions[2 * node + 1]! * ((1 - trayShare) * height - 2 * (margin + labelHeight))
  const tones = states.value.slice(0, maxItems).map(({ tone }) => tone)
  const degrees = degreesOf(links, size)
  const paths: Partial<Record<Tone, string>> = { dead: '' }
  const isInPlace = (node: number): boolean =>
    tones[node] !== undefined && tones[node] !== 'dead' && tones[node] !== 'bad'
  for (const [node, tone] of tones.entries()) {
    if (tone === 'bad') continue
    paths[tone] =
      (paths[tone] ?? '') +
      mark(tone, x(node), y(node), Math.min(18, (tone === 'dead' ? 4 : 1) + 2.4 * Math.sqrt(degrees[node]!)))
  }
  const lines = { 'a link': '', fragment: '' }
  for (let i = 0; i < links.length; i += 2) {
    const from = links[i]!
    const to = links[i + 1]!
    if (isInPlace(from) && isInPlace(to)) lines['a link'] += `M${x(from)} ${y(from)}L${x(to)} ${y(to)}`
  }

  const cutOff = [...tones.keys()].filter((node) => tones[node] === 'bad')
  const { columns, cell } = shelfOf(Math.max(cutOff.length, Math.ceil(0.5 * tones.length)), width, trayShare * height)
  const ranks = fragmentsOf(links, cutOff).flatMap((fragment) => [...fragment.keys()])
  for (const [i, rank] of ranks.entries()) {
    const left = ((i % columns) + 0.5) * cell
    const top = (1 - trayShare) * height + (Math.floor(i / columns) + 0.5) * cell
    paths.bad = (paths.bad ?? '') + mark('good', left, top, 0.3 * cell)
    if (rank > 0) lines.fragment += `M${left} ${top}H${Math.max(0, left - cell)}`
  }
  return { ...lines, ...paths }
}
</script>

<template>
  <ViewArea
    v-slot="{ width, height, plan }"
    :label="describeView(count('reached'), count('cut-off'), count('down'))"
    :layout="layout"
  >
    <text class="soft-text" :x="width" :y="(1 - trayShare) * height - 6" text-anchor="end"
      >✕ {{ count('down') }} removed</text
    >
    <path v-for="(d, kind) of plan" :key="kind" :class="kind" :d="d" />
    <text class="of-good" y="22">{{ count('reached') }} connected</text>
    <text class="of-bad" :y="(1 - trayShare) * height - 6">{{ count('cut-off') }} cut off</text>
  </ViewArea>
</template>

<style scoped>
path {
  fill: currentColor;
}
.good {
  color: var(--tone-good);
}
.bad {
  color: var(--paper);
  stroke: var(--tone-bad);
  stroke-width: 2.5;
}
.fragment {
  stroke: var(--tone-bad);
  stroke-width: 4;
}
.figure .link {
  stroke: currentColor;
  stroke-opacity: 0.6;
}
.figure path:is(.dead, .idle) {
  stroke-width: 1.5;
}
</style>
