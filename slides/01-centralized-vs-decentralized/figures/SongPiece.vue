<!-- One piece of the song. If a user sent it, it carries that user's initial. -->
<script setup lang="ts">
import { names, server } from './song-swarm.ts'

defineProps<{ x: number; y: number; from: number | undefined }>()
</script>

<template>
  <g :transform="`translate(${x} ${y})`" pointer-events="none">
    <rect
      :class="from === undefined ? 'area' : from === server ? 'fill-special' : 'fill-good'"
      x="-8.5"
      y="-8.5"
      width="17"
      height="17"
      rx="3"
    />
    <text v-if="from" class="inverse-text" y="5.5" text-anchor="middle">{{ names[from]![0] }}</text>
  </g>
</template>
