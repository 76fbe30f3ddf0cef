<!-- Draws trust as a liquid in two tanks, one for the honest peers and one for the clique, with the flows between them. -->
<script setup lang="ts">
import type { ReputationOverview } from '@peerlab/engine/scenarios'
import { FigureNode, ViewFrame } from '@peerlab/ui/components'
import { inUnit, shelfOf } from '@peerlab/ui/figures'
import { parameterOf, useOverview, useStates, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'

const { player } = defineProps<{ player: Player }>()

const maxPeersShown = 200

const { now } = useOverview<ReputationOverview>(player, { trust: [], deceived: [] })
const states = useStates(player)
const honest = computed(() => Math.max(0, states.value.length - parameterOf(player, 'clique')))
const sum = (scores: readonly number[]): number => scores.reduce((total, score) => total + score, 0)
const cliqueShare = computed(() => sum(now.value.trust.slice(honest.value)) / (sum(now.value.trust) || 1))
const percent = (share: number): string => inUnit(share, 'share')

function layout(width: number, height: number) {
  const tankWidth = 0.32 * width
  const floor = 0.84 * height - 36
  // Without restarts, the pre-trusted peers are like any other.
  const peers = states.value.map(({ tone }, node) => ({
    node,
    tone: tone === 'second' && parameterOf(player, 'restart') === 0 ? 'good' : tone,
  }))
  const { columns, cell } = shelfOf(
    Math.min(Math.max(honest.value, peers.length - honest.value), maxPeersShown),
    tankWidth,
    0.16 * height,
  )
  const place = (group: typeof peers) =>
    group.slice(0, maxPeersShown).map((peer, i) => ({
      ...peer,
      x: ((i % columns) + 0.5) * cell,
      y: floor + 40 + (Math.floor(i / columns) + 0.5) * cell,
      r: 0.38 * cell,
    }))
  const tanks = [
    {
      tone: 'good',
      x: 0,
      share: 1 - cliqueShare.value,
      name: `${honest.value} honest peers`,
      peers: place(peers.slice(0, honest.value)),
    },
    {
      tone: 'bad',
      x: width - tankWidth,
      share: cliqueShare.value,
      name: `clique of ${peers.length - honest.value}`,
      peers: place(peers.slice(honest.value)),
    },
  ]
  const left = tankWidth + 10
  const right = width - tankWidth - 10
  const leak = now.value.deceived.length > 0 ? parameterOf(player, 'misplaced') : 0
  const flows = [
    { kind: 'attack', rate: leak, y: 0.35 * floor, arrow: `M${left} 0H${right}m-14 -9l14 9l-14 9` },
    {
      kind: 'names',
      rate: parameterOf(player, 'restart'),
      y: 0.75 * floor,
      arrow: `M${right} 0H${left}m14 -9l-14 9l14 9`,
    },
  ]
  return { tankWidth, floor, tanks, flows }
}
</script>

<template>
  <ViewFrame
    v-slot="{ width, plan: { tankWidth, floor, tanks, flows } }"
    :label="`Trust flows from honest peers to a clique, which now holds ${percent(cliqueShare)} of all trust.`"
    :layout="layout"
  >
    <g v-for="{ tone, x, share, name, peers } of tanks" :key="tone" :transform="`translate(${x} 0)`">
      <path :class="`fill-${tone}`" :d="`M0 ${floor}v${-share * floor}h${tankWidth}V${floor}z`" />
      <path class="axis" :d="`M0 0V${floor}h${tankWidth}V0`" />
      <text
        :class="share > 0.5 ? 'inverse-text' : `bold-text of-${tone}`"
        :style="{ fontSize: `${0.3 * Math.min(tankWidth, floor)}px` }"
        :x="tankWidth / 2"
        :y="(1 - share) * floor"
        :dy="share > 0.5 ? '1.1em' : '-0.25em'"
        text-anchor="middle"
      >
        {{ Math.round(100 * share) }}%
      </text>
      <text :class="`bold-text of-${tone}`" :y="floor + 30">{{ name }}</text>
      <FigureNode
        v-for="{ node, ...peer } of peers"
        :key="node"
        v-bind="peer"
        cursor="pointer"
        @click="node < honest && player.perform('deceive', { node })"
      />
    </g>
    <g v-for="{ kind, rate, y, arrow } of flows" :key="kind" :transform="`translate(0 ${y})`">
      <path :class="rate > 0 ? kind : 'link'" :d="arrow" />
      <text :x="width / 2" y="-16" text-anchor="middle">{{ rate > 0 ? `${percent(rate)} per round` : 'nothing' }}</text>
    </g>
  </ViewFrame>
</template>
