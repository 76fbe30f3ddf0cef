<!-- The routing table of any peer, with each k-bucket under the subtree that it covers. -->
<script setup lang="ts">
import { FigureChoice, LiveFigure } from '@peerlab/ui/components'
import { computed, ref } from 'vue'
import { centerOf } from '../components/id-tree.ts'
import DhtTree from './DhtTree.vue'
import LeafHandle from './LeafHandle.vue'
import { alice, bits, bucketsOf, leaves, peers } from './small-dht.ts'

const you = ref(alice)
const k = ref(2)
const contactsOf = (peer: number): number[] => bucketsOf(peer, k.value).flatMap((bucket) => bucket.contacts)
const contacts = computed(() => contactsOf(you.value))
const fewest = computed(() => Math.min(...peers.map((peer) => contactsOf(peer).length)))
const isLeft = computed(() => you.value < leaves.length / 2)
const rows = computed(() =>
  bucketsOf(you.value, k.value).map(({ prefix, population, contacts: known }, level) => ({
    prefix,
    tone: population > 0 ? ('second' as const) : ('idle' as const),
    bottom: 42 + 27 * level,
    middle: leaves.length * centerOf(prefix) - 0.5,
    text: population > 0 ? `know ${known.length} of ${population}` : 'empty',
  })),
)

function startOver(): void {
  you.value = alice
  k.value = 2
}
</script>

<template>
  <LiveFigure
    goal="Drag yourself to a peer with the fewest contacts"
    :is-done="contacts.length === fewest"
    @reset="startOver"
  >
    <template #default="{ width }">
      <DhtTree
        v-slot="{ x }"
        :width
        :below="198"
        label="Each k-bucket covers half as much of the tree as the one before."
        :marks="[
          [contacts, 'second'],
          [[you], 'special'],
        ]"
        :paths="[{ id: bits(you), tone: 'special' }]"
        :shaded="rows"
      >
        <g
          v-for="({ prefix, tone, bottom, middle, text }, level) of rows"
          :key="level"
          :transform="`translate(0 ${bottom - 13})`"
        >
          <template v-if="level > 0">
            <path class="link" :d="`M${x(middle)} 0H${width / 2}`" />
            <circle :class="`fill-${tone}`" :cx="x(middle)" r="3" />
          </template>
          <text :x="width / 2 + (isLeft ? 8 : -8)" y="5" :text-anchor="isLeft ? 'start' : 'end'">
            <tspan class="mono-text soft-text">{{ prefix.padEnd(5, '·') }}</tspan>
            <tspan :class="tone === 'second' ? 'bold-text fill-second' : 'soft-text'" dx="8">{{ text }}</tspan>
          </text>
        </g>
        <LeafHandle v-model="you" :x :y="174" text="you" owns-leaves tone="special" :stops="peers" />
      </DhtTree>
    </template>
    <template #controls>
      <FigureChoice v-model="k" label="Bucket size, k" :options="[1, 2, 4].map((size) => [size, `${size}`] as const)" />
    </template>
    <template #status>
      <span
        >Peer {{ bits(you) }} keeps {{ contacts.length }} contacts, and only {{ k }} of them in the entire far half of
        the tree.</span
      >
    </template>
  </LiveFigure>
</template>
