<!-- The reader plays the attacker against the victim's address table. -->
<script setup lang="ts">
import { LiveFigure, PacketTrail, PictureButton } from '@peerlab/ui/components'
import { useLive, type Point } from '@peerlab/ui/figures'
import { computed } from 'vue'
import VictimPicture from '../components/VictimPicture.vue'
import type { Owner } from '../components/buckets.ts'
import { labelHeight, newHeight, victimLayout } from '../components/victim-layout.ts'
import FlyingAddress from './FlyingAddress.vue'
import { ManualAttack, outboundSlots, type Transfer } from './manual-attack.ts'

const height = 420
const { triedTop, triedHeight, slotsTop } = victimLayout(height, true)
const grids = {
  new: { top: labelHeight, columns: 32, rowHeight: newHeight / 2 },
  tried: { top: triedTop, columns: 16, rowHeight: triedHeight / 4 },
}
const moves = [
  ['Dial in', 'dial'],
  ['Send junk', 'sendJunk'],
  ['Restart it', 'restart'],
] as const
const { model, act, reset } = useLive(() => new ManualAttack().dial().settle())

const count = (owners: readonly Owner[], owner: Owner): number => owners.filter((each) => each === owner).length
const captured = computed(() => count(model.value.peers, 'bad'))
const status = computed(() => {
  const { lastMove, peers } = model.value
  if (lastMove === 'dial') return 'Your botnet dials in and lands in the tried table. The outbound peers don’t budge.'
  if (lastMove === 'junk') return 'Dead addresses bury the new table. Dialing one fails, so the node draws again.'
  if (peers.length < outboundSlots) return 'The node has forgotten its peers, and draws new ones from its tables…'
  if (captured.value === outboundSlots) return 'Eclipsed. Eight healthy connections, and every one of them is to you.'
  return `You captured ${captured.value} of ${outboundSlots}. One honest peer spoils the attack, so poison the tables further and restart it again.`
})

function routeOf({ table, bucket, slot }: Transfer, width: number): { from: Point; to: Point } {
  const { top, columns, rowHeight } = grids[table]
  const cell = {
    x: (((bucket % columns) + 0.5) * width) / columns,
    y: top + (Math.floor(bucket / columns) + 0.5) * rowHeight,
  }
  if (slot === undefined) return { from: { x: 0.75 * width, y: height - 38 }, to: cell }
  return { from: cell, to: { x: ((slot + 0.5) * width) / outboundSlots, y: (slotsTop + height) / 2 } }
}

const description = computed(() =>
  Object.entries({
    'New table': model.value.buckets('new').flat(),
    'Tried table': model.value.buckets('tried').flat(),
    'Outbound peers': model.value.peers,
  })
    .map(
      ([name, owners]) =>
        `${name}: ${count(owners, 'good')} honest, ${count(owners, 'bad')} yours, ${count(owners, 'dead')} dead.`,
    )
    .join(' '),
)
</script>

<template>
  <LiveFigure goal="Capture all eight outbound slots" :description :is-done="captured === outboundSlots" @reset="reset">
    <template #default="{ width, isNarrow }">
      <svg class="figure" :viewBox="`-10 0 ${width} ${height + 60}`" role="group" aria-label="The victim">
        <VictimPicture
          :new-table="model.buckets('new')"
          :tried="model.buckets('tried')"
          :peers="[...model.peers]"
          :width="width - 20"
          :height
          :new-note="`${count(model.buckets('new').flat(), 'good')} honest`"
          name="victim"
          shows-attacker
        />
        <component
          :is="flight.slot === undefined ? FlyingAddress : PacketTrail"
          v-for="(flight, i) of model.flights"
          :key="i"
          v-bind="routeOf(flight, width - 20)"
          :progress="flight.progress"
          :tone="flight.owner"
        />
        <PictureButton
          v-for="([text, move], i) of moves"
          :key="text"
          :x="(isNarrow ? 0.5 : 0.75) * (width - 20) + 112 * (i - 1)"
          :y="height + 34"
          :text
          tone="bad"
          @press="act((it) => it[move]())"
        />
      </svg>
    </template>
    <template #status><span :key="status">{{ status }}</span></template>
  </LiveFigure>
</template>
