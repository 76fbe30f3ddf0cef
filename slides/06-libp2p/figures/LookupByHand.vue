<!-- The reader chooses every query of a lookup, and the engine's Kademlia nodes answer. -->
<script setup lang="ts">
import { LiveFigure } from '@peerlab/ui/components'
import { useLive } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { sharedPrefix } from '../components/id-tree.ts'
import DhtTree from './DhtTree.vue'
import LeafButtons from './LeafButtons.vue'
import QueryRows from './QueryRows.vue'
import { alice, bits, bucketsOf, fileKey, idBits, peers, SmallDht } from './small-dht.ts'

const keys = [fileKey, 18, 13, 23, 16]
const known = bucketsOf(alice, 2).flatMap(({ contacts }) => contacts)
const others = peers.filter((id) => id !== alice)
const round = ref(0)
const target = computed(() => keys[round.value % keys.length]!)
const { model, act, reset } = useLive(() => new SmallDht(target.value))
const par = computed(() => new SmallDht(target.value).lookUp().queries.length)

const asked = computed(() => model.value.queries.map(({ peer }) => peer))
const latest = computed(() => model.value.queries.at(-1))
const closest = computed(
  () => Math.min(...[...model.value.candidates, ...asked.value].map((id) => id ^ target.value)) ^ target.value,
)
const prefix = computed(() => sharedPrefix(bits(closest.value), bits(target.value)))
const buttons = computed(() =>
  model.value.candidates.map((id) => ({
    id,
    text: String(id),
    note: `d${id ^ target.value}`,
    state: latest.value?.reply?.contacts.includes(id) ? 'just suggested' : '',
    tone: 'second' as const,
    isFilled: latest.value?.reply?.contacts.includes(id) ?? false,
  })),
)

const status = computed(() => {
  const { queries, isFound } = model.value
  if (!latest.value)
    return 'These are all the peers that you know. The shaded branch is as near to the key as they get.'
  if (isFound)
    return `Found on hop ${1 + queries.findIndex(({ reply }) => reply?.hasRecord)}: Bob has the file. Always asking the closest takes ${par.value}.`
  const { reply } = latest.value
  if (!reply) return 'Your query is on its way.'
  const leads = reply.contacts.filter((id) => model.value.candidates.includes(id))
  const advice = leads.length > 0 ? `but it suggests ${reply.contacts.join(' and ')}` : 'and no new leads'
  return `Peer ${latest.value.peer} has no record, ${advice}. The shaded branch has ${2 ** (idBits - prefix.value.length)} of the 32 IDs.`
})

function nextKey(): void {
  round.value++
  reset()
}

function startOver(): void {
  round.value = 0
  reset()
}

const description = computed(
  () =>
    `The shaded branch holds the IDs that start with ${prefix.value || 'any bits'}. The closest peer that you know of is ${closest.value}.`,
)
</script>

<template>
  <LiveFigure goal="Ask your way to the key" :description :status :is-done="model.isFound" @reset="startOver">
    <template #default="{ width, isNarrow }">
      <DhtTree
        v-slot="{ x }"
        :width
        :below="(isNarrow ? 170 : 120) + 46 * Math.max(1, asked.length)"
        label="Each reply narrows the search to a smaller branch."
        :marks="[
          [[...model.candidates, ...asked], 'second'],
          [model.isFound ? model.holders : [], 'good'],
          [[alice], 'special'],
        ]"
        :paths="[{ id: bits(target), tone: 'good' }]"
        :shaded="[{ prefix, tone: 'good', bottom: 14 }]"
      >
        <QueryRows :x :y="isNarrow ? 166 : 116" :queries="model.queries" :target :known />
        <LeafButtons :x :width :buttons :reserved="others" @press="(id) => act((dht) => dht.ask(id))" />
        <text class="bold-text halo-text fill-special" :x="x(alice)" y="-16">you</text>
        <text class="bold-text fill-good" :x="target < 16 ? x(7.5) - 28 : x(23.5) + 28" y="-142">key</text>
        <g :transform="`translate(${width / 2} ${isNarrow ? 154 : 104})`">
          <text class="soft-text halo-text"
            >d is the XOR distance to
            <tspan class="bold-text fill-good">key {{ target }} ({{ bits(target) }})</tspan></text
          >
          <text v-if="!latest" y="36">Tap any contact to send it a query.</text>
        </g>
      </DhtTree>
    </template>
    <template #controls><button type="button" class="button" @click="nextKey">Another key</button></template>
  </LiveFigure>
</template>
