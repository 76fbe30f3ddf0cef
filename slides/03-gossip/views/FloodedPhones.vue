<!-- The latest rumor's path between phones. The center of a star is a cell tower, and a crashed node is under water. -->
<script setup lang="ts">
import { FigureCallout, ViewArea } from '@peerlab/ui/components'
import { calloutTo, polyline, ring } from '@peerlab/ui/figures'
import { useStates, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import { layOutRings } from '../components/ring-layout.ts'
import { hasRumor, publicationsOf, spreadOf } from './spread.ts'

const { player } = defineProps<{ player: Player }>()

const maxPhones = 200
const labelHeight = 20
const tower = 'M-34 60L0 -60L34 60L-23 20H23L-11 -20H11M-16 -76a22 22 0 0 0 0 32M16 -76a22 22 0 0 1 0 32'
const water = 'M-24 -2q6 -6 12 0t12 0t12 0t12 0v20h-48z'

const states = useStates(player)
const informed = computed(() => states.value.filter(({ tone }) => hasRumor(tone)).length)
const data = computed(() => {
  const recorded = player.recording.value?.data
  return recorded && recorded.size <= maxPhones ? recorded : undefined
})
const publications = computed(() => (data.value ? publicationsOf(data.value, player.scenario.value.states) : []))
const latest = computed(() => publications.value.findLastIndex(([time]) => time <= player.readout.value))
const spread = computed(
  () => data.value && spreadOf(data.value, player.scenario.value.states, Math.max(0, latest.value)),
)

function layout(width: number, height: number) {
  if (spread.value === undefined) return undefined
  const { parents } = spread.value
  const isStar = valueOf(player, 'topology') === 'star'
  const rings = layOutRings(spread.value, width, height - labelHeight)
  const star = [{ x: 0, y: 0 }, ...ring(parents.length - 1, { x: 0, y: 0 }, 1)]
  const nodes = states.value.map(({ tone }, i) => {
    // Two staggered rings leave room for every phone.
    const reach = i % 2 === 0 ? 0.46 : 0.37
    const x = isStar ? width * (0.5 + reach * star[i]!.x) : rings.x[i]!
    const y = isStar ? (height - labelHeight) * (0.5 + reach * star[i]!.y) : rings.y[i]!
    return { x, y: y + labelHeight, tone, isTower: isStar && i === 0 }
  })
  const lines = nodes.map((node, i) =>
    hasRumor(node.tone) && parents[i] !== undefined ? polyline([nodes[parents[i]]!, node]) : '',
  )
  const flooded = nodes.filter(({ tone, isTower }) => tone === 'dead' && !isTower)
  const [callout] = calloutTo(flooded, { x: width, y: 22 })
  return { isStar, nodes, lines: lines.join(''), callout, sender: nodes.find(({ tone }) => tone === 'special') }
}
</script>

<template>
  <ViewArea
    v-slot="{ plan }"
    :label="`${informed} of ${states.length} nodes have the latest message.`"
    :layout="layout"
  >
    <template v-if="plan">
      <path :d="plan.lines" stroke="var(--tone-good)" stroke-width="2" />
      <FigureCallout v-if="plan.callout" v-bind="plan.callout" tone="dead" anchor="end">under water</FigureCallout>
      <g v-for="({ x, y, tone, isTower }, i) of plan.nodes" :key="i" :transform="`translate(${x} ${y})`">
        <path v-if="isTower" :d="tower" fill="none" stroke="var(--ink)" stroke-width="4" stroke-linejoin="round" />
        <template v-else>
          <rect x="-8" y="-13" width="16" height="26" rx="3" :fill="hasRumor(tone) ? 'var(--ink)' : 'var(--idle)'" />
          <path d="M-6.5 -11h13v19h-13z" :fill="hasRumor(tone) ? `var(--tone-${tone})` : 'var(--panel)'" />
        </template>
        <path
          v-if="tone === 'dead'"
          class="fill-second"
          fill-opacity="0.45"
          :d="water"
          :transform="`scale(${isTower ? 3.6 : 1})`"
        />
      </g>
      <text
        v-if="plan.sender"
        class="of-special bold-text halo-text"
        :x="Math.max(84, plan.sender.x + (plan.isStar ? 50 : -14))"
        :y="plan.sender.y + (plan.isStar ? -20 : 8)"
        text-anchor="end"
        >sender</text
      >
    </template>
    <text v-else-if="states.length > 0" y="24">This view shows up to {{ maxPhones }} phones</text>
  </ViewArea>
</template>
