<!--
  The module's main picture, for use inside an `<svg class="figure">`. Addresses move down from the new table to the
  tried table, and from there into the node's outbound slots.
-->
<script setup lang="ts">
import { computed } from 'vue'
import { toneName } from '@peerlab/ui/figures'
import BucketGrid from './BucketGrid.vue'
import OutboundSlots from './OutboundSlots.vue'
import type { Buckets, Owner } from './buckets.ts'
import { funnelHeight, labelHeight, newHeight, victimLayout } from './victim-layout.ts'

const {
  newTable,
  tried,
  height,
  anchors = 0,
} = defineProps<{
  /** Omit it to draw only the tried table. */
  newTable?: Buckets | undefined
  tried: Buckets
  peers: readonly Owner[]
  /** How many of the first peers are anchors. */
  anchors?: number
  /** The text above each table's right end. */
  newNote?: string
  triedNote?: string
  /** Replaces “your node”. */
  name?: string | undefined
  showsAttacker?: boolean
  width: number
  height: number
}>()

const layout = computed(() => victimLayout(height, newTable !== undefined))
const countOf = (owner: Owner): number => tried.flat().filter((each) => toneName(each) === owner).length
const columnsFor = ({ length }: Buckets, aspectRatio: number): number => Math.ceil(Math.sqrt(aspectRatio * length))
</script>

<template>
  <g>
    <template v-if="newTable">
      <text y="22">new table</text>
      <text class="soft-text" :x="width" y="22" text-anchor="end">{{ newNote }}</text>
      <BucketGrid
        :transform="`translate(0 ${labelHeight})`"
        :buckets="newTable"
        :columns="columnsFor(newTable, 16)"
        :width="width"
        :height="newHeight"
      />
    </template>
    <text :y="layout.triedTop - 8">{{ width < 480 ? 'tried' : 'tried table' }}</text>
    <text v-if="triedNote" class="soft-text" :x="width" :y="layout.triedTop - 8" text-anchor="end">{{
      triedNote
    }}</text>
    <text v-else class="bold-text" :x="width" :y="layout.triedTop - 8" text-anchor="end">
      <tspan class="fill-good">{{ countOf('good') }} honest,</tspan>
      <tspan class="fill-bad" dx="8">{{ countOf('bad') }} attacker’s</tspan>
    </text>
    <BucketGrid
      :transform="`translate(0 ${layout.triedTop})`"
      :buckets="tried"
      :columns="columnsFor(tried, 4)"
      :width="width"
      :height="layout.triedHeight"
    />
    <path
      class="area"
      :d="`M4 ${layout.slotsTop - funnelHeight + 3}H${width - 4}L${width / 2 + 40} ${layout.slotsTop}h-80z`"
    />
    <OutboundSlots
      :transform="`translate(0 ${layout.slotsTop})`"
      v-bind="{ peers, anchors, name, showsAttacker, width }"
      :height="height - layout.slotsTop"
    />
  </g>
</template>
