<!-- The reader runs the discovery loop, and each dial adds a line to a sequence diagram. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigureArrow, LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import AddressChip from './AddressChip.vue'
import BookRow from './BookRow.vue'
import { ManualJoin, you } from './manual-join.ts'
import { bootnode, describeMessage, hopMs, nameOf } from './peer-exchange.ts'
import { rowNodes } from './row.ts'

const visibleDials = 5
const tapped = ref(bootnode)
const { model, act, reset } = useLive(() => {
  const join = new ManualJoin()
  join.dial(bootnode)
  join.advance(4 * hopMs)
  tapped.value = bootnode
  return join
})

const name = (node: number): string => (node === you ? 'you' : nameOf(node))
const peerCount = computed(() => model.value.connected.size - 1)

function toneOf(node: number): Tone {
  if (node === you) return 'second'
  if (node === bootnode) return 'special'
  if (model.value.connected.has(node)) return 'good'
  return model.value.dials.some((dial) => dial.peer === node && !model.value.isPending(dial)) ? 'dead' : 'idle'
}

const unknown = computed(() => rowNodes.filter((node) => node !== you && !model.value.known.has(node)))
const columns = computed(() =>
  rowNodes.map((node) => {
    const isUnknown = unknown.value.includes(node)
    return {
      name: isUnknown ? '' : name(node),
      tone: toneOf(node),
      action: isUnknown ? `Unknown node ${node}` : `Dial ${name(node)}`,
      state: toneOf(node) === 'dead' ? 'timed out' : undefined,
    }
  }),
)
const packets = computed(() =>
  model.value.packets
    .filter(({ from, to, message }) => from === you || (to === you && ['welcome', 'peers'].includes(message.type)))
    .map((packet) => ({ ...packet, text: describeMessage(packet.message, name), tone: toneOf(packet.from) })),
)
const status = computed(() => {
  if (tapped.value === you) return 'That’s you. Good company, but no new addresses.'
  const dial = model.value.dials.findLast(({ peer }) => peer === tapped.value)
  if (!dial) return 'There may be a node there, but you can’t dial it until you learn its address.'
  const peer = dial.peer === bootnode ? 'The bootnode' : name(dial.peer)
  if (dial.addresses)
    return `${peer} names ${dial.addresses.map(name).join(' and ') || 'no one'}. Tap a node to dial it and ask for more.`
  return model.value.isPending(dial) ? 'Dialing…' : `${peer} never answers. Its address looked as good as any other.`
})

function press(node: number): void {
  tapped.value = node
  act((join) => join.dial(node))
}
</script>

<template>
  <LiveFigure :goal="`Find three peers (${peerCount} so far)`" :status :is-done="peerCount >= 3" @reset="reset">
    <template #default="{ width }">
      <BookRow
        v-slot="{ x }"
        :width
        :depth="56 + 36 * visibleDials"
        label="The nodes that you know, and your recent dials"
        :columns
        :packets
        :links="[...model.connected].map((peer) => [peer, you])"
        @press="press"
      >
        <g v-for="node of rowNodes" :key="node" :transform="`translate(${x(node)})`" pointer-events="none">
          <template v-if="unknown.includes(node)">
            <circle r="20" fill="var(--panel)" opacity="0.85" />
            <text class="soft-text" y="6" text-anchor="middle">?</text>
          </template>
          <path v-else :d="`M0 48v${36 * visibleDials}`" stroke="var(--hairline)" />
        </g>
        <g
          v-for="(dial, row) of model.dials.slice(-visibleDials)"
          :key="row"
          :transform="`translate(0 ${68 + 36 * row})`"
        >
          <template v-if="dial.addresses">
            <FigureArrow :x1="x(dial.peer)" :y1="0" :x2="x(you)" :y2="0" :gap="0" />
            <AddressChip
              :x="Math.min(x(you) - 64, x((dial.peer + you) / 2))"
              :y="0"
              :text="`try ${dial.addresses.map(name).join(', ') || 'later'}`"
              tone="good"
            />
          </template>
          <template v-else>
            <FigureArrow
              :x1="x(you)"
              :y1="0"
              :x2="x(dial.peer)"
              :y2="0"
              :gap="0"
              :kind="model.isPending(dial) ? 'names' : 'attack'"
              stroke-dasharray="4 5"
            />
            <text
              v-if="!model.isPending(dial)"
              class="bold-text halo-text fill-bad"
              :x="x(dial.peer) - 8"
              y="5"
              text-anchor="end"
              >timed out</text
            >
          </template>
        </g>
      </BookRow>
    </template>
  </LiveFigure>
</template>
