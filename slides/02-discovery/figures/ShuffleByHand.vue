<!-- The reader triggers CYCLON shuffles, and a histogram shows how well known each node is. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import type { Shuffle } from '@peerlab/engine/protocols'
import { LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import BookRow from './BookRow.vue'
import { deadNode, ManualShuffle, viewSize } from './manual-shuffle.ts'
import { letterOf, rowNodes } from './row.ts'

const status = ref('')
/** The node that the reader last tapped. Its address stands out wherever it goes. */
const followed = ref<number>()
/** The two sides of that shuffle. Marking every trade of a whole round would bury the views. */
const traders = ref<readonly number[]>([])
const { model, act, reset } = useLive(() => {
  status.value = 'Everyone lists A, which is dead, and no one has heard of E to H. Tap a node to make it shuffle.'
  followed.value = undefined
  traders.value = []
  return new ManualShuffle()
})

const toneOf = (node: number): Tone => (node === deadNode ? 'bad' : node === followed.value ? 'second' : 'good')
const signed = (sign: string, peers: number[]): string => (peers.length > 0 ? sign + peers.map(letterOf).join('') : '')
const columns = computed(() =>
  rowNodes.map((node) => ({
    name: letterOf(node),
    tone: node === deadNode ? ('dead' as const) : toneOf(node),
    action: `Make ${letterOf(node)} shuffle`,
    state: `${node === deadNode ? 'dead, ' : ''}listed by ${model.value.inDegreeOf(node)}`,
    book: model.value.viewOf(node).map((peer) => ({ text: letterOf(peer), tone: toneOf(peer) })),
  })),
)
const packets = computed(() =>
  model.value.packets.map((packet) => ({
    ...packet,
    text: (packet.message as Shuffle).entries.map(({ address }) => letterOf(address)).join(' '),
    tone: toneOf(packet.from),
  })),
)
const links = computed(() =>
  rowNodes.flatMap((node) =>
    model.value
      .viewOf(node)
      .slice(0, 1)
      .map((peer) => [node, peer] as const),
  ),
)
const isDone = computed(() => rowNodes.every((node) => (model.value.inDegreeOf(node) === 0) === (node === deadNode)))

function shuffleOne(node: number): void {
  act((network) => network.shuffle([node]))
  followed.value = node
  const peer = model.value.packets[0]?.to
  traders.value = peer === undefined ? [] : [node, peer]
  if (peer === undefined) status.value = 'A is dead, so it will never advertise itself again.'
  else if (peer === deadNode)
    status.value = `${letterOf(node)} spends its oldest entry on A, and gets no reply. One dead entry fewer.`
  else status.value = `${letterOf(node)} spends its entry for ${letterOf(peer)}, and the two swap addresses.`
}

function shuffleAll(): void {
  act((network) => network.shuffle(rowNodes))
  traders.value = []
  status.value = 'One round: every live node spends its oldest entry and sends out a fresh one for itself.'
}
</script>

<template>
  <LiveFigure goal="Get A forgotten, and everyone else known" :is-done @reset="reset">
    <template #default="{ width }">
      <BookRow
        v-slot="{ x }"
        :width
        :depth="325"
        label="Eight partial views, and how many list each node"
        :columns
        :packets
        :links
        :book-size="viewSize"
        @press="shuffleOne"
      >
        <g v-for="node of rowNodes" :key="node" :transform="`translate(${x(node)} 296)`">
          <rect
            v-for="n of model.inDegreeOf(node)"
            :key="n"
            :class="`fill-${toneOf(node)}`"
            x="-16"
            :y="-12 * n"
            width="32"
            height="10"
            rx="2"
          />
          <text :y="-12 * model.inDegreeOf(node) - 5" text-anchor="middle">{{ model.inDegreeOf(node) }}</text>
        </g>
        <g v-for="node of traders" :key="node" :transform="`translate(${x(node)} 139)`" text-anchor="middle">
          <text class="bold-text fill-second">{{ signed('+', model.tradeOf(node).gained) }}</text>
          <text class="bold-text soft-text" y="19">{{ signed('−', model.tradeOf(node).lost) }}</text>
        </g>
        <text class="soft-text" :x="width / 2" :y="traders.length > 0 ? 180 : 142" text-anchor="middle"
          >views, oldest first{{ traders.length > 0 ? ' (+ gained, − lost)' : '' }}</text
        >
        <path class="axis" :d="`M4 297H${width - 4}`" />
        <text class="soft-text" :x="width / 2" y="317" text-anchor="middle">views that list each node</text>
      </BookRow>
    </template>
    <template #controls
      ><button type="button" class="button" @click="shuffleAll">Everyone shuffles once</button></template
    >
    <template #status>
      <span v-if="isDone"
        >A has aged out of every view, and every live node is listed. No one had to announce that A died.</span
      >
      <span v-else>{{ status }}</span>
    </template>
  </LiveFigure>
</template>
