<!-- One row per peer, with the ranges that node 0 requested from it, above the chain that they add up to. -->
<script setup lang="ts">
import type { ChainSyncHistory, RangeRequest } from '@peerlab/engine/scenarios'
import { ViewFrame } from '@peerlab/ui/components'
import { parameterOf, useHistory, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { fills, peerName, sortPeers } from './sync-peers.ts'

const { player } = defineProps<{ player: Player }>()

const labelWidth = 84

const history = useHistory<ChainSyncHistory>(player)
const blocks = computed(() => parameterOf(player, 'blocks'))
const isPast = (time = Infinity): boolean => time <= player.readout.value
const imported = computed(() => history.value?.progress.findLast(([time]) => isPast(time))?.[1] ?? 0)

function barsOf({ start, count, sentAt, reply }: RangeRequest) {
  if (!isPast(sentAt)) return []
  if (reply === undefined || !isPast(reply.time)) return [{ start, count, style: 'unserved' }]
  if (reply.kind === 'busy') return []
  return [
    { start, count: reply.count, style: fills[reply.kind] },
    { start: start + reply.count, count: count - reply.count, style: 'unserved' },
  ]
}

function layout(width: number, height: number) {
  const peers = sortPeers(history.value?.peers ?? [])
  const xOf = (block: number): number => labelWidth + (width - labelWidth) * Math.min(1, block / blocks.value)
  const step = (height - 64) / (peers.length + 1)
  const rows = peers.map(({ node, role, rate, requests, blamedAt }, i) => ({
    node,
    y: 30 + i * step,
    name: peerName({ role, rate }),
    isBlamed: isPast(blamedAt),
    bars: requests
      .flatMap(barsOf)
      .map(({ start, count, style }) => ({ x: xOf(start - 1), width: xOf(start - 1 + count) - xOf(start - 1), style }))
      .filter((bar) => bar.width > 0),
  }))
  const windowEnd = xOf(imported.value + parameterOf(player, 'window'))
  return { rows, barHeight: 0.66 * step, chainY: 40 + peers.length * step, head: xOf(imported.value), windowEnd }
}

const meanings: Record<string, string> = {
  [fills.best]: 'served',
  [fills.fork]: 'from a fork',
  [fills.forged]: 'forged',
}
const label = computed(() => {
  const peers = (history.value?.peers ?? []).flatMap(({ role, rate, requests, blamedAt }) => {
    const bar = requests.flatMap(barsOf).findLast(({ count }) => count > 0)
    if (bar === undefined) return []
    const range = `${bar.start} to ${bar.start + bar.count - 1}, ${meanings[bar.style] ?? 'not served'}`
    return `${peerName({ role, rate })}${isPast(blamedAt) ? ' (blamed)' : ''}: latest range ${range}.`
  })
  return [`Your node has imported ${imported.value} of ${blocks.value} blocks.`, ...peers].join(' ')
})
</script>

<template>
  <ViewFrame v-slot="{ plan, width }" :layout :label>
    <text :x="width" y="16" text-anchor="end">
      <tspan class="of-good">best chain</tspan>
      <tspan class="of-special" dx="10">fork</tspan>
      <tspan class="of-bad" dx="10">forged</tspan>
      <tspan class="of-idle" dx="10">□ not served</tspan>
    </text>
    <rect
      class="fill-second"
      opacity="0.14"
      :x="plan.head"
      y="25"
      :width="plan.windowEnd - plan.head"
      :height="plan.chainY + plan.barHeight - 25"
    />
    <g v-for="row of plan.rows" :key="row.node" :transform="`translate(0 ${row.y})`">
      <text :y="plan.barHeight / 2" dy="0.35em">{{ row.name }}</text>
      <rect class="track" :x="labelWidth" :width="width - labelWidth" :height="plan.barHeight" rx="3" />
      <rect
        v-for="(bar, i) of row.bars"
        :key="i"
        :class="bar.style"
        :x="bar.x"
        :width="Math.max(1, bar.width - 1)"
        :height="plan.barHeight"
        rx="2"
      />
      <text v-if="row.isBlamed" class="of-bad" :x="width - 6" :y="plan.barHeight / 2" dy="0.35em" text-anchor="end"
        >blamed</text
      >
    </g>
    <g :transform="`translate(0 ${plan.chainY})`">
      <text class="bold-text" :y="plan.barHeight / 2" dy="0.35em">You</text>
      <rect class="track" :x="labelWidth" :width="width - labelWidth" :height="plan.barHeight" rx="3" />
      <rect class="fill-good" :x="labelWidth" :width="plan.head - labelWidth" :height="plan.barHeight" rx="3" />
      <text
        v-if="plan.windowEnd - plan.head > 76"
        class="of-second"
        :x="plan.head + 6"
        :y="plan.barHeight / 2"
        dy="0.35em"
        >window</text
      >
      <text class="soft-text" :x="labelWidth" :y="plan.barHeight + 22">block 1</text>
      <text class="soft-text" :x="width" :y="plan.barHeight + 22" text-anchor="end">{{ blocks }}</text>
    </g>
  </ViewFrame>
</template>

<style scoped>
.track {
  fill: var(--soft);
  opacity: 0.1;
}
.unserved {
  fill: none;
  stroke: var(--soft);
  stroke-width: 1.5;
}
</style>
