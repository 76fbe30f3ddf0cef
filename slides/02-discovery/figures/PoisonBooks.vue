<!-- The reader takes over nodes, and plants dead or live addresses in the other nodes' books. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureChoice, FigureNode, LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref, watch } from 'vue'
import AddressChip from './AddressChip.vue'
import BookRow from './BookRow.vue'
import { bootnode, describeMessage, nameOf } from './peer-exchange.ts'
import { planted, Poisoning } from './poisoning.ts'
import { rowNodes } from './row.ts'

const isOnline = ref(false)
const { model, act, reset } = useLive(() => {
  isOnline.value = false
  const poisoning = new Poisoning()
  poisoning.toggleAttacker(4)
  poisoning.advance(10_000)
  return poisoning
}, 1.5)
watch(isOnline, () => act((poisoning) => poisoning.setPlantedOnline(isOnline.value)), { flush: 'sync' })

const name = (node: number): string => (planted.includes(node) ? `x${planted.indexOf(node) + 1}` : nameOf(node))
const isYours = (node: number): boolean => planted.includes(node) || model.value.attackers.has(node)
const toneOf = (node: number): Tone => (isYours(node) ? 'bad' : node === bootnode ? 'special' : 'good')

const columns = computed(() =>
  rowNodes.map((node) => ({
    name: name(node),
    tone: toneOf(node),
    action: `${isYours(node) ? 'Release' : 'Take over'} ${name(node)}`,
    book: (isYours(node) ? planted.map((peer) => ({ peer, isVerified: false })) : model.value.bookOf(node))
      .filter(({ peer }) => planted.includes(peer))
      .toSorted((a, b) => a.peer - b.peer)
      .map(({ peer, isVerified }) => ({ text: name(peer), tone: toneOf(peer), isHollow: !isVerified })),
  })),
)
const links = computed(() =>
  model.value.links.filter(([, to]) => !planted.includes(to)).map(([from, to]) => [to, from] as const),
)
const captured = computed(() => model.value.links.filter(([, to]) => planted.includes(to)))
const packets = computed(() =>
  model.value.packets
    .filter(({ from, message }) => model.value.attackers.has(from) && message.type === 'peers')
    .map((packet) => ({ ...packet, text: describeMessage(packet.message, name), tone: 'bad' as const })),
)
const status = computed(() => {
  const { attackers, vouching, honest } = model.value
  if (honest.length === 0) return 'You own every node, so there’s no one left to fool.'
  if (vouching.length > 0)
    return `${vouching.length} of ${honest.length} honest nodes will now spread your addresses for you.`
  if (attackers.size === 0) return 'Every node is honest. Tap one to take it over.'
  return isOnline.value
    ? 'Your addresses will answer. Now wait for a node to dial one.'
    : 'You hand out x1 to x4, but they never answer, so they spread no further. Tap a node to take it over.'
})

function startOver(): void {
  isOnline.value = false
  reset()
}
</script>

<template>
  <LiveFigure
    goal="Trick every honest node into sharing your addresses"
    :status
    :is-done="model.honest.length > 0 && model.vouching.length === model.honest.length"
    @reset="startOver"
  >
    <template #default="{ width }">
      <BookRow
        v-slot="{ x }"
        :width
        :depth="202"
        :headroom="154"
        label="Address books under attack"
        :columns
        :packets
        :links
        :book-size="planted.length"
        book-label="your addresses in each node’s book"
        @press="(node) => act((poisoning) => poisoning.toggleAttacker(node))"
      >
        <path
          v-for="[from, to] of captured"
          :key="`${from} ${to}`"
          class="attack"
          :d="`M${x(from)} -17L${x(2 * planted.indexOf(to) + 0.5)} -116`"
        />
        <g v-for="(node, i) of planted" :key="node" :transform="`translate(${x(2 * i + 0.5)} -116)`">
          <FigureNode :x="0" :y="0" :r="13" :tone="isOnline ? 'bad' : 'dead'" />
          <text :class="isOnline ? 'bold-text fill-bad' : 'soft-text'" y="-20" text-anchor="middle">
            {{ name(node) }} {{ isOnline ? 'live' : 'dead' }}
          </text>
        </g>
        <AddressChip :x="width / 2 - 92" :y="186" text="unverified" tone="bad" is-hollow />
        <AddressChip :x="width / 2 + 54" :y="186" text="verified and shared" tone="bad" />
      </BookRow>
    </template>
    <template #controls>
      <FigureChoice
        v-model="isOnline"
        label="Your addresses are"
        :options="[
          [false, 'Dead'],
          [true, 'Live'],
        ]"
      />
    </template>
  </LiveFigure>
</template>
