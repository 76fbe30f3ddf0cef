<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { computed, ref } from 'vue'
import LiveFigure from '../../../../ui/figures/live/LiveFigure.vue'
import { onSliderKey } from '../../../../ui/figures/live/slider-keys.ts'
import { useDrag } from '../../../../ui/figures/live/use-drag.ts'
import { idBits, idCount, idOfPeer, lookUp, sharedBits } from '../models/lookup.ts'
import { arc, peers, placeOf, polar, ringRadius, translate, you, type Trail } from '../models/ring.ts'
import RingPeer from './RingPeer.vue'
import RingStage from './RingStage.vue'

const invitation = 'You only know the peers with a blue outline. Tap one to ask it, or drag the key.'
const initialKey = 27
const key = ref(initialKey)
const asked = ref<number[]>([])
const status = ref(invitation)
const lookup = computed(() => lookUp(key.value, asked.value))
const isDone = computed(() => [you, ...asked.value].includes(lookup.value.owner))
const bitsOf = (id: number): string => id.toString(2).padStart(idBits, '0')
/** The number of peers that match the key in at least as many leading bits as this one. */
const candidatesAt = (peer: number): number =>
  peers.filter((other) => sharedBits(other, key.value) >= sharedBits(peer, key.value)).length

/** The arc of IDs that could still hold the key. */
const haystack = computed(() => {
  const size = idCount >> Math.max(...[you, ...asked.value].map((peer) => sharedBits(peer, key.value)))
  const start = key.value - (key.value % size) - 0.5
  return arc(start / idCount, (start + size - 0.1) / idCount, ringRadius)
})
const trails = computed(() =>
  [...lookup.value.introducers]
    .filter(([peer]) => peer !== you)
    .map(([peer, by]): Trail => ({
      from: placeOf(by),
      to: placeOf(peer),
      tone: 'good',
      isDashed: !asked.value.includes(peer),
    })),
)

function moveKey(to: number): void {
  key.value = (to + idCount) % idCount
  asked.value = []
  status.value = isDone.value ? 'You’re the closest peer to this key, so you store it yourself.' : invitation
}
const drag = useDrag(({ x, y }) => moveKey(Math.round((idCount * Math.atan2(x, -y)) / (2 * Math.PI))))

/** Asks a peer, and returns what came of it. */
function ask(peer: number): string {
  const { introducers, closest, owner } = lookup.value
  const id = idOfPeer(peer)
  if (peer === you) return invitation
  if (!introducers.has(peer)) return `You don’t have ${id}’s address. Ask a peer with a blue outline for directions.`
  if (!asked.value.includes(peer)) asked.value.push(peer)
  if (peer === owner)
    return `${id} has it. You asked ${asked.value.length} of ${peers.length - 1} peers. Drag the key somewhere else.`
  if (lookup.value.closest === closest)
    return `${id} knows nobody closer than ${idOfPeer(closest)}, and you had that address already.`
  return `${id} says: “I don’t have it, but try ${idOfPeer(lookup.value.closest)}.”`
}

function toneOf(peer: number): Tone {
  if (isDone.value && peer === lookup.value.owner) return 'second'
  if (peer === you) return 'special'
  return lookup.value.introducers.has(peer) ? 'good' : 'idle'
}

function stateOf(peer: number): string {
  if (toneOf(peer) === 'second') return 'stores the key'
  if (peer === you) return 'that’s you'
  if (!lookup.value.introducers.has(peer)) return 'address unknown'
  return `${asked.value.includes(peer) ? 'asked' : 'known'}; leading bits that match the key: ${sharedBits(peer, key.value)}`
}
</script>

<template>
  <LiveFigure :goal="`Find the peer that stores key ${key}`" :status :is-done="isDone" @reset="moveKey(initialKey)">
    <template #default="layout">
      <RingStage
        v-bind="layout"
        label="The peers in order of ID, the few that you know, and the arc that holds the key"
        :panel-height="150"
        :trails="trails"
        :name-of="(peer) => `Ask peer ${idOfPeer(peer)}`"
        :state-of
        @press="status = ask($event)"
      >
        <template #under
          ><path :d="haystack" fill="none" stroke="var(--tone-second)" stroke-width="48" opacity="0.16"
        /></template>
        <template #default="{ node }">
          <RingPeer
            :tone="toneOf(node)"
            :is-hollow="node !== you && !asked.includes(node)"
            :name="node === you ? 'you' : idOfPeer(node)"
          />
        </template>
        <template #over>
          <!-- The nested SVG makes the drag report points relative to the ring's center. -->
          <svg overflow="visible">
            <path :transform="`rotate(${(360 * key) / idCount})`" class="fill-second" d="M-8-80L0-129L8-80z" />
            <g
              class="key"
              role="slider"
              tabindex="0"
              aria-label="Key"
              :aria-valuenow="key"
              :aria-valuemax="idCount - 1"
              :transform="translate(polar(key / idCount, 76))"
              v-on="drag"
              @touchstart.prevent
              @keydown="onSliderKey($event, { value: key, max: idCount - 1 }, moveKey)"
            >
              <circle r="34" fill="transparent" />
              <rect class="fill-second" x="-41" y="-16" width="82" height="32" rx="16" />
              <text class="inverse-text" y="5" text-anchor="middle">‹ key {{ key }} ›</text>
            </g>
          </svg>
        </template>
        <template #panel>
          <text y="16" color="var(--tone-second)">key {{ key }}</text>
          <text class="mono-text" x="66" y="16" color="var(--tone-second)">{{ bitsOf(key) }}</text>
          <text class="soft-text" x="146" y="16">peers this close</text>
          <g v-for="(peer, i) of [you, ...asked.slice(-4)]" :key="peer" :transform="`translate(0 ${42 + 25 * i})`">
            <text>{{ peer === you ? 'you' : `ask ${idOfPeer(peer)}` }}</text>
            <text class="mono-text soft-text" x="66">
              <tspan
                v-for="(bit, at) of bitsOf(idOfPeer(peer))"
                :key="at"
                :color="at < sharedBits(peer, key) ? 'var(--tone-second)' : undefined"
                v-text="bit"
              />
            </text>
            <rect class="fill-second" x="146" y="-12" height="13" :width="5 * candidatesAt(peer)" opacity="0.5" />
            <text :x="152 + 5 * candidatesAt(peer)">{{ candidatesAt(peer) }}</text>
          </g>
        </template>
      </RingStage>
    </template>
  </LiveFigure>
</template>

<style scoped>
.key {
  cursor: grab;
}
.key:focus:not(:focus-visible) {
  outline: none;
}
</style>
