<!-- The publisher's eight neighbors, surrounded by peers that it doesn't know. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import HopRings from './HopRings.vue'
import { layOutRings } from './ring-layout.ts'

/** The publisher has eight children, and every other peer has two. */
const parents = Array.from({ length: 57 }, (_, peer) =>
  peer === 0 ? undefined : Math.max(0, Math.floor((peer - 7) / 2)),
)
const tones = parents.map((parent): Tone => (parent === undefined ? 'special' : parent === 0 ? 'good' : 'idle'))
const layout = layOutRings({ publisher: 0, parents }, 560, 580)
</script>

<template>
  <HopRings
    :layout="layout"
    :tones="tones"
    :labels="{ special: 'you', idle: 'strangers' }"
    role="img"
    aria-label="You can send a message to your eight neighbors, but not to the rings of strangers beyond them."
  />
</template>
