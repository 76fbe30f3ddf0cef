<!-- Alice's queries, one row each. A row's band is the smallest subtree that holds both the queried peer and the key. -->
<script setup lang="ts">
import { PacketTrail } from '@peerlab/ui/components'
import { computed } from 'vue'
import { sharedPrefix } from '../components/id-tree.ts'
import { alice, bits, idBits, type Query } from './small-dht.ts'

const {
  x,
  queries,
  target,
  known = [],
} = defineProps<{
  x: (id: number) => number
  y: number
  queries: readonly Query[]
  target: number
  /** Alice's contacts, against which a reply counts as progress. */
  known?: readonly number[]
}>()

const rows = computed(() => {
  let closest = Math.min(...known.map((id) => id ^ target))
  return queries.map(({ peer, progress, reply }) => {
    const size = 2 ** (idBits - sharedPrefix(bits(peer), bits(target)).length)
    const before = Math.min(closest, peer ^ target)
    closest = Math.min(before, ...(reply?.contacts ?? []).map((id) => id ^ target))
    const isLost = progress === 1 && !reply
    const advice = reply?.contacts.length ? `“try ${reply.contacts.join(' or ')}”` : 'no contacts'
    const news = reply?.hasRecord
      ? '“Bob has it”'
      : closest < before
        ? advice
        : `${advice} (${before ^ target} is closest)`
    const tone = reply?.hasRecord ? 'good' : closest < before ? 'second' : 'bad'
    const band = { x: x(target - (target % size) - 0.5), width: x(size) - x(0) }
    return {
      peer,
      progress,
      reply,
      band,
      isLost,
      tone,
      text: reply ? `${peer}: ${news}` : isLost ? `${peer} timed out` : '',
    } as const
  })
})
</script>

<template>
  <g
    v-for="({ peer, progress, reply, band, isLost, tone, text }, i) of rows"
    :key="peer"
    :transform="`translate(0 ${y + 46 * i})`"
  >
    <rect class="fill-good" v-bind="band" height="42" rx="8" opacity="0.1" />
    <path :d="`M${x(peer)} 16V${-y - 46 * i}`" stroke="var(--idle)" stroke-dasharray="2 4" />
    <text class="soft-text" :x="x(alice) - 8" y="39" text-anchor="end">hop {{ i + 1 }}</text>
    <path :d="`M${x(alice)} 0v46`" stroke="var(--tone-special)" stroke-width="2" />
    <PacketTrail
      :from="{ x: x(alice), y: 6 }"
      :to="{ x: x(peer), y: 11 }"
      tone="special"
      :progress="Math.min(1, 2 * progress)"
      :is-dropped="isLost"
    />
    <PacketTrail
      v-if="progress > 0.5 && !isLost"
      :from="{ x: x(peer), y: 16 }"
      :to="{ x: x(alice), y: 21 }"
      :tone="reply?.hasRecord ? 'good' : 'second'"
      :progress="2 * progress - 1"
    />
    <text class="bold-text halo-text" :class="`fill-${tone}`" :x="x(alice) + 14" y="39" text-anchor="start">{{
      text
    }}</text>
  </g>
</template>
