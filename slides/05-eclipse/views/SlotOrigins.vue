<!-- Links each outbound slot to where a restart found its peer: an entry in the table, or the saved anchors. -->
<script setup lang="ts">
import { FigureArrow, FigureNode, ViewArea } from '@peerlab/ui/components'
import { formatCount } from '@peerlab/ui/figures'
import { parameterOf, valueOf, type Player } from '@peerlab/ui/player'
import { computed } from 'vue'
import BucketGrid from '../components/BucketGrid.vue'
import { bucketCenter } from '../components/buckets.ts'
import { slotOriginsAt } from './slot-origins.ts'
import { capturedOf, pictureOf, victimAt } from './victim.ts'

const { player } = defineProps<{ player: Player; active: boolean }>()

const top = 34
const minSlots = 8
const restartTime = computed(() => parameterOf(player, 'strike') || Infinity)
const hasRestarted = computed(() => player.readout.value >= restartTime.value)
const buckets = computed(() => pictureOf(victimAt(player.recording.value, player.readout.value), true).tried)
const peers = computed(() => slotOriginsAt(player.recording.value, player.readout.value, restartTime.value))
const honest = computed(() => peers.value.filter(({ owner }) => owner === 'good').length)
const verdict = computed(() => (honest.value > 0 ? formatCount(honest.value, 'honest peer') : 'No honest peer'))
const selection = computed(() =>
  valueOf(player, 'randomSelection') === true
    ? 'refilled uniformly at random'
    : 'refilled with a bias toward fresh addresses',
)

function layOut(width: number, height: number) {
  const pitch = width / Math.max(minSlots, peers.value.length)
  const left = peers.value.some(({ isAnchor }) => isAnchor) ? 2 * pitch + 12 : 0
  const table = { width: width - left, height: 0.4 * height, columns: Math.ceil(2 * Math.sqrt(buckets.value.length)) }
  const placed = peers.value.map((peer, i) => {
    const center = peer.bucket === undefined ? undefined : bucketCenter(peer.bucket, buckets.value.length, table)
    const file = { x: (i + 0.5) * pitch, y: table.height - 36 }
    return { ...peer, from: peer.isAnchor ? file : center && { x: left + center.x, y: center.y } }
  })
  // Slots follow the table from left to right, so that the arrows rarely cross.
  placed.sort((a, b) => (a.from?.x ?? width) - (b.from?.x ?? width))
  const slots = Array.from({ length: Math.round(width / pitch) }, (_, i) => ({ x: (i + 0.5) * pitch, ...placed[i] }))
  const hasVerdict = height > 440
  return { hasVerdict, table, left, slots, y: height - top - (hasVerdict ? 128 : 70), r: Math.min(20, 0.28 * pitch) }
}
</script>

<template>
  <ViewArea v-slot="{ plan, width, height }" :layout="layOut" :label="`The victim’s outbound slots: ${verdict}.`">
    <text :x="plan.left" y="22">tried table</text>
    <text class="of-bad" :x="width" y="22" text-anchor="end">{{ capturedOf(buckets.flat()) }} are the attacker’s</text>
    <g :transform="`translate(0 ${top})`" text-anchor="middle">
      <BucketGrid
        :transform="`translate(${plan.left} 0)`"
        :buckets
        v-bind="plan.table"
        :opacity="hasRestarted ? 0.35 : 1"
      />
      <template v-if="plan.left > 0">
        <rect class="way" x="2" y="-26" :width="plan.left - 16" :height="plan.table.height + 26" rx="14" />
        <text
          v-for="(line, i) of ['anchors:', 'old peers,', 'on disk']"
          :key="line"
          class="bold-text of-good"
          :x="plan.left / 2 - 6"
          :y="12 + 28 * i"
        >
          {{ line }}
        </text>
      </template>
      <g v-for="{ x, owner, from, isAnchor } of plan.slots" :key="x">
        <rect
          class="axis"
          :x="x - 1.5 * plan.r"
          :y="plan.y - 1.5 * plan.r"
          :width="3 * plan.r"
          :height="3 * plan.r"
          rx="8"
        />
        <FigureNode v-if="owner" :x :y="plan.y" :tone="owner" :r="plan.r" />
        <template v-if="owner && from">
          <FigureNode
            v-bind="from"
            :tone="owner"
            :r="isAnchor ? plan.r : (0.33 * plan.table.width) / plan.table.columns"
          />
          <FigureArrow
            :kind="owner === 'good' ? 'way' : 'attack'"
            :x1="from.x"
            :y1="from.y"
            :x2="x"
            :y2="plan.y - 1.5 * plan.r"
            :gap="2"
          />
        </template>
      </g>
      <template v-if="peers.length >= minSlots && !hasRestarted">
        <text class="bold-text" :x="width / 2" :y="(plan.table.height + plan.y) / 2 - 6">
          No slot is free, so the node doesn’t use the table
        </text>
      </template>
      <text :x="width / 2" :y="plan.y + 62">outbound slots{{ hasRestarted ? `, ${selection}` : '' }}</text>
      <text
        v-if="plan.hasVerdict && peers.length > 0"
        class="huge-text"
        :class="honest > 0 ? 'of-good' : 'of-bad'"
        :x="width / 2"
        :y="height - top - 12"
      >
        {{ verdict }}
      </text>
    </g>
  </ViewArea>
</template>
