<!-- The town's phones and links. A phone lights up when a message reaches it. The slot is drawn behind the phones. -->
<script setup lang="ts">
import { PacketTrail, PictureIcon } from '@peerlab/ui/components'
import { between, polyline, shorten } from '@peerlab/ui/figures'
import { computed } from 'vue'
import { names, neighborsOf, phones, positionOf, type Link } from './town.ts'

const {
  width,
  links,
  hops,
  removed = [],
  cutOff = [],
  progress = 1,
} = defineProps<{
  width: number
  links: readonly Link[]
  /** The hops that the message takes to each phone that it reaches. */
  hops: ReadonlyMap<number, number>
  removed?: readonly number[]
  cutOff?: readonly number[]
  /** How far the message has spread, from 0 to 1. */
  progress?: number
}>()

const at = (phone: number) => positionOf(phone, width)
const front = computed(() => progress * Math.max(0, ...hops.values()))
const hasMessage = (phone: number): boolean => (hops.get(phone) ?? Infinity) <= front.value
const isBroken = (link: Link): boolean => link.some((phone) => removed.includes(phone))
const trails = computed(() =>
  [...hops]
    .filter(([, count]) => count > 0 && count - 1 < front.value)
    .map(([phone, count]) => {
      const sender = neighborsOf(phone, links).find((other) => hops.get(other) === count - 1)!
      return { ...shorten(at(sender), at(phone), 16, 23), progress: Math.min(1, front.value - count + 1) }
    }),
)
</script>

<template>
  <g text-anchor="middle">
    <rect
      class="area"
      opacity="0.5"
      :x="Math.max(4, width / 2 - 300)"
      :width="Math.min(width - 8, 600)"
      height="300"
      rx="70"
    />
    <path
      v-for="link of links"
      :key="link.join()"
      :d="polyline(link.map(at))"
      :stroke="isBroken(link) ? 'var(--tone-bad)' : 'var(--idle)'"
      stroke-width="2"
      :stroke-dasharray="isBroken(link) ? '2 6' : undefined"
    />
    <PacketTrail v-for="(trail, i) of trails" :key="i" v-bind="trail" tone="good" :scale="1.15" />
    <slot />
    <g
      v-for="phone of phones"
      :key="phone"
      :transform="`translate(${at(phone).x} ${at(phone).y})`"
      pointer-events="none"
    >
      <PictureIcon
        shape="phone"
        :scale="1.35"
        :tone="removed.includes(phone) ? 'bad' : hasMessage(phone) ? 'good' : 'idle'"
        :is-filled="hasMessage(phone)"
      />
      <path v-if="hasMessage(phone)" d="M-4 14h8" stroke="var(--panel)" stroke-width="2.5" stroke-linecap="round" />
      <text :class="hasMessage(phone) ? 'inverse-text' : 'soft-text'" y="3">{{ names[phone] }}</text>
      <g v-if="removed.includes(phone)" transform="translate(0 20) rotate(-10)">
        <rect class="fill-bad" x="-32" y="-11" width="64" height="22" rx="3" />
        <text class="inverse-text" y="6">down</text>
      </g>
      <g v-if="cutOff.includes(phone)" transform="translate(15 -17)">
        <circle class="fill-bad" r="11" />
        <text class="inverse-text" y="6">?</text>
      </g>
    </g>
    <PictureIcon
      v-for="({ from, to, progress: share }, i) of trails.filter((trail) => trail.progress < 1)"
      :key="i"
      v-bind="between(from, to, share)"
      shape="envelope"
      tone="good"
      :scale="0.7"
    />
  </g>
</template>
