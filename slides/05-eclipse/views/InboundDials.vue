<!-- Follows the attacker's first addresses, from their inbound connections to their buckets in the tried table. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, PacketTrail, ViewArea } from '@peerlab/ui/components'
import { formatCount } from '@peerlab/ui/figures'
import type { Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import BucketGrid from '../components/BucketGrid.vue'
import { bucketCenter } from '../components/buckets.ts'
import { inboundDialsOf } from './inbound-dials.ts'
import { pictureOf, victimAt } from './victim.ts'

const {
  player,
  count = 8,
  showsNetgroups,
} = defineProps<{
  player: Player
  active: boolean
  /** How many addresses to follow. */
  count?: number
  showsNetgroups?: boolean
}>()

const top = 40
const firstDials = computed(() => inboundDialsOf(player.recording.value).slice(0, count))
const dials = computed(() => firstDials.value.filter(({ time }) => time <= player.readout.value))
const buckets = computed(() => pictureOf(victimAt(player.recording.value, player.readout.value), true).tried)
const reached = computed(() => new Set(dials.value.flatMap(({ bucket }) => bucket ?? [])).size)
const verdict = computed(() => {
  if (dials.value.length === 0) return ''
  if (reached.value === 0) return 'Only peers that the node dials enter the table'
  if (!showsNetgroups) return 'Dialing in is enough to enter the table'
  const netgroups = new Set(dials.value.map(({ netgroup }) => netgroup)).size
  return `${formatCount(netgroups, 'netgroup')}, hashed to ${formatCount(reached.value, 'bucket')}`
})

function layOut(width: number, height: number) {
  const table = { width: 0.38 * width, height: height - top - 66, columns: Math.ceil(Math.sqrt(buckets.value.length)) }
  const nodeX = 0.38 * width
  const tableX = width - table.width
  const rows = firstDials.value.map((dial, i) => {
    const y = ((i + 0.5) * table.height) / count
    const center = dial.bucket === undefined ? undefined : bucketCenter(dial.bucket, buckets.value.length, table)
    return {
      ...dial,
      y,
      hasDialed: dials.value.includes(dial),
      target: center && { x2: tableX + center.x, y2: center.y },
    }
  })
  return { table, nodeX, tableX, rows }
}
</script>

<template>
  <ViewArea v-slot="{ plan, width, height }" :layout="layOut" :label="`The attacker dials the victim. ${verdict}`">
    <text class="bold-text of-bad" y="24">the attacker dials from</text>
    <text class="bold-text" :x="plan.nodeX" y="24" text-anchor="middle">your node</text>
    <text :x="plan.tableX" y="24">tried table: {{ buckets.length }} buckets</text>
    <g :transform="`translate(0 ${top})`">
      <BucketGrid :transform="`translate(${plan.tableX} 0)`" :buckets v-bind="plan.table" />
      <g v-for="{ netgroup, host, y, hasDialed, target } of plan.rows" :key="y">
        <FigureNode :x="18" :y tone="bad" />
        <text x="46" :y dy="0.33em">
          <tspan class="of-bad">{{ netgroup }}</tspan>
          <tspan :class="showsNetgroups ? 'soft-text' : 'of-bad'">.{{ host }}</tspan>
        </text>
        <FigureArrow v-if="hasDialed" kind="attack" :x1="0.21 * width" :y1="y" :x2="plan.nodeX" :y2="y" :gap="20" />
        <FigureArrow v-if="hasDialed && target" kind="attack" :x1="plan.nodeX" :y1="y" v-bind="target" :gap="16" />
        <template v-else-if="hasDialed">
          <PacketTrail :from="{ x: plan.nodeX, y }" :to="{ x: plan.tableX - 8, y }" tone="bad" :scale="2" is-dropped />
          <text :x="plan.nodeX + 50" :y="y - 12">not stored</text>
        </template>
      </g>
      <rect :x="plan.nodeX - 18" width="36" :height="plan.table.height" rx="14" fill="var(--ink)" />
    </g>
    <text
      :class="[width > 1000 ? 'huge-text' : 'big-text', reached > 0 ? 'of-bad' : 'of-good']"
      :x="width / 2"
      :y="height - 12"
      text-anchor="middle"
    >
      {{ verdict }}
    </text>
  </ViewArea>
</template>
