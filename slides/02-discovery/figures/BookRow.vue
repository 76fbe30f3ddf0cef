<!-- The deck's row of nodes as buttons, with connections above and address books below. The row is at y = 0. -->
<script setup lang="ts">
import { TapTarget } from '@peerlab/ui/components'
import { facts, linkedTo, listOf, type Point } from '@peerlab/ui/figures'
import NodeRow from '../components/NodeRow.vue'
import AddressChip from './AddressChip.vue'
import type { Column, RowPacket } from './row.ts'

const {
  width,
  columns,
  links = [],
  bookSize = 0,
  headroom = 105,
} = defineProps<{
  width: number
  /** The room below the row. */
  depth: number
  /** The room above the row. */
  headroom?: number
  label: string
  columns: readonly Column[]
  links?: readonly (readonly [number, number])[]
  packets: readonly RowPacket[]
  bookSize?: number
  bookLabel?: string
  marksIsolated?: boolean
}>()
defineEmits<{ press: [node: number] }>()

const arcDepth = 160
const x = (node: number): number => ((node + 0.5) * width) / columns.length

/** Follows the half ellipse that `NodeRow` draws for a link. */
function placeOf({ from, to, progress }: RowPacket): Point {
  const span = Math.abs(to - from)
  const angle = Math.PI * progress
  return {
    x: x(from) + ((x(to) - x(from)) * (1 - Math.cos(angle))) / 2,
    y: (-Math.sin(angle) * arcDepth * span) / (span + 5),
  }
}

function stateOf(node: number): string {
  const { state, book } = columns[node]!
  const peers = linkedTo(node, links).map((peer) => columns[peer]!.name)
  const entries = book?.map(({ text, isHollow }) => (isHollow ? `${text} unverified` : text))
  return facts(state, peers.length > 0 && `linked to ${listOf(peers)}`, entries && `lists ${listOf(entries)}`)
}
</script>

<template>
  <svg class="figure" :viewBox="`0 ${-headroom} ${width} ${headroom + depth}`" role="group" :aria-label="label">
    <NodeRow
      transform="scale(1 -1)"
      :width
      :depth="arcDepth"
      :tones="columns.map(({ tone }) => tone)"
      :links
      :marks-isolated
    />
    <TapTarget
      v-for="({ name, action, book }, node) of columns"
      :key="node"
      :label="action"
      :state="stateOf(node)"
      @press="$emit('press', node)"
    >
      <rect :x="x(node - 0.5)" y="-30" :width="width / columns.length" height="76" fill="transparent" />
      <text class="bold-text" :x="x(node)" y="39" text-anchor="middle">{{ name }}</text>
      <rect v-if="book" class="area" :x="x(node) - 20.5" y="48" width="41" :height="23 * bookSize + 4" rx="7" />
      <AddressChip v-for="(entry, row) of book" :key="entry.text" v-bind="entry" :x="x(node)" :y="61.5 + 23 * row" />
    </TapTarget>
    <text v-if="bookLabel" class="soft-text" :x="width / 2" :y="23 * bookSize + 72" text-anchor="middle">
      {{ bookLabel }}
    </text>
    <slot :x="x" />
    <AddressChip
      v-for="packet of packets"
      :key="packet.id"
      v-bind="placeOf(packet)"
      :text="packet.text"
      :tone="packet.tone"
      is-hollow
    />
  </svg>
</template>
