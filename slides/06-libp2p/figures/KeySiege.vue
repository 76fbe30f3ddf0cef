<!-- The reader places two Sybils. Bob then publishes his record, and Alice looks for it. -->
<script setup lang="ts">
import { LiveFigure } from '@peerlab/ui/components'
import { listOf } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import DhtTree from './DhtTree.vue'
import LeafHandle from './LeafHandle.vue'
import QueryRows from './QueryRows.vue'
import { alice, bits, fileKey, leaves, peers, SmallDht } from './small-dht.ts'

const sybils = ref([13, 30])
const dht = computed(() => new SmallDht(fileKey, sybils.value).lookUp())
const vacantFor = (sybil: number): number[] =>
  leaves.filter((id) => !peers.includes(id) && id !== sybils.value[1 - sybil])
const statusByCopies = [
  'Gone. Bob handed both copies to you, and Alice’s flawless lookup leads straight to your door.',
  'You’ve swallowed one copy of the record. Unfortunately for you, Alice needs only the other. Get into a smaller branch with the key than that copy.',
  'Both copies of the record are with honest peers. Out here, your Sybils are just unpaid volunteers.',
]

const description = computed(
  () => `The key is ${bits(fileKey)}. Honest peers with a copy: ${listOf(dht.value.holders.map(bits))}.`,
)
</script>

<template>
  <LiveFigure
    goal="Drag both Sybils nearer to the key than any honest peer"
    :description
    :is-done="!dht.isFound"
    @reset="sybils = [13, 30]"
  >
    <template #default="{ width }">
      <DhtTree
        v-slot="{ x }"
        :width
        :below="132 + 46 * Math.max(4, dht.queries.length)"
        label="Two Sybils next to a key receive both copies of its record."
        :marks="[
          [dht.holders, 'good'],
          [sybils, 'bad'],
          [[alice], 'special'],
        ]"
        :paths="[{ id: bits(fileKey), tone: 'good' }]"
      >
        <path :d="`M${x(alice)} 36V128`" stroke="var(--tone-special)" stroke-width="2" />
        <text class="bold-text fill-good" :x="x(fileKey + 2.5) + 28" y="-142">key</text>
        <QueryRows :x :y="128" :queries="dht.queries" :target="fileKey" />
        <LeafHandle
          v-for="i of [1, 0]"
          :key="i"
          v-model="sybils[i]!"
          :x
          :y="58 + 44 * i"
          :text="`Sybil ${i + 1}`"
          tone="bad"
          :stops="vacantFor(i)"
        />
        <text class="bold-text halo-text fill-special" :x="x(alice)" y="28">Alice</text>
        <text v-for="id of dht.holders" :key="id" class="bold-text halo-text fill-good" :x="x(id)" y="28">copy</text>
      </DhtTree>
    </template>
    <template #status>
      <span>{{ statusByCopies[dht.holders.length] }}</span>
    </template>
  </LiveFigure>
</template>
