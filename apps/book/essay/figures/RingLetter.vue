<!-- The message that a peer holds, on a pile of its duplicates. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { colorOf } from '../../../../ui/figures/tone-color.ts'

const { duplicates = 0 } = defineProps<{ tone: Tone; name?: string | number | undefined; duplicates?: number }>()
</script>

<template>
  <g :transform="`translate(0 ${1.75 * duplicates})`" stroke="var(--panel)" stroke-width="1.2">
    <rect
      v-for="i of duplicates"
      :key="i"
      class="fill-bad"
      x="-15"
      :y="-11 - 3.5 * (duplicates + 1 - i)"
      width="30"
      height="10"
      rx="3"
    />
    <rect x="-17" y="-11" width="34" height="22" rx="3" :fill="colorOf(tone)" />
    <text v-if="name" class="inverse-text" y="5" text-anchor="middle" stroke="none">{{ name }}</text>
    <path v-else d="M-12-6L0 3L12-6" fill="none" stroke-width="1.8" />
  </g>
</template>
