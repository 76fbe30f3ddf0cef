<!-- A `FigurePanel` that sketches a network as a ring of users. The slot is its caption. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { FigurePanel } from '@peerlab/ui/components'
import { panelWidthKey, panelWidths } from '@peerlab/ui/figures'
import { computed, inject } from 'vue'
import { layOutUsers, type Link } from './user-ring.ts'
import UserRing from './UserRing.vue'

const {
  hubs = [],
  users = ['good'],
  count = 24,
  strides = [],
  height = 370,
} = defineProps<{
  title: string
  /** Describes the drawing for screen readers. */
  label: string
  /** The state of each server or supernode. */
  hubs?: readonly Tone[]
  /** A pattern of states that repeats over `count` users. */
  users?: readonly Tone[]
  count?: number
  /** A repeating pattern of links between users, each given as a distance along the ring. */
  strides?: readonly (readonly number[])[]
  middle?: string
  labels?: { readonly [tone in Tone]?: string }
  height?: number
}>()

const width = inject(panelWidthKey, panelWidths[3].drawn)
const picture = computed(() => {
  const seats = Array.from({ length: count }, (_, seat) => seat)
  const userAt = (seat: number): number => hubs.length + (seat % count)
  const spokes =
    hubs.length === 0 ? [] : seats.map((seat): Link => [Math.floor((seat * hubs.length) / count), userAt(seat)])
  const chords = seats.flatMap((seat) =>
    (strides[seat % strides.length] ?? []).map((stride): Link => [userAt(seat), userAt(seat + stride)]),
  )
  const backbone = hubs.map((_, hub): Link => [hub, (hub + 1) % hubs.length])
  const network = { size: hubs.length + count, hubs: hubs.length, links: [...backbone, ...spokes, ...chords] }
  return {
    layout: layOutUsers(network, width, height),
    tones: [...hubs, ...seats.map((seat) => users[seat % users.length]!)],
  }
})
</script>

<template>
  <FigurePanel :title="title" :label="label" :height="height">
    <UserRing v-bind="picture" :middle="middle" :labels="labels" />
    <template #caption><slot /></template>
  </FigurePanel>
</template>
