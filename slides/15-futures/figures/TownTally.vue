<!-- Below the town, shows the moves that the reader has left and the score. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'

defineProps<{ width: number; name: string; total: number; used: number; score: string; tone: Tone }>()
</script>

<template>
  <g :transform="`translate(${width / 2} 322)`">
    <text x="-164">{{ name }}</text>
    <rect
      v-for="i of total"
      :key="i"
      :class="i <= total - used ? 'fill-special' : 'area'"
      :x="-188 + 24 * i"
      y="8"
      width="20"
      height="12"
      rx="4"
    />
    <text class="big-text" :class="`fill-${tone}`" x="164" y="16" text-anchor="end">{{ score }}</text>
  </g>
</template>
