<!-- The cover figure: clients that all depend on one failed server. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { layOutUsers, type Link } from './user-ring.ts'
import UserRing from './UserRing.vue'

const links = Array.from({ length: 39 }, (_, i): Link => [0, i + 1])
const layout = layOutUsers({ size: 40, hubs: 1, links }, 600, 600)
const tones: Tone[] = ['dead', ...links.map((): Tone => 'good')]
</script>

<template>
  <svg
    class="figure beside-words"
    viewBox="0 0 600 600"
    role="img"
    aria-label="A ring of users surrounds one server, which is down."
  >
    <UserRing :layout="layout" :tones="tones" />
  </svg>
</template>
