<!-- An address in a book, or a message in flight. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { colorOf } from '@peerlab/ui/figures'
import { computed } from 'vue'

const { text } = defineProps<{ x: number; y: number; text: string; tone: Tone; isHollow?: boolean }>()
const width = computed(() => Math.max(36, 8.5 * text.length + 8))
</script>

<template>
  <g :transform="`translate(${x} ${y})`" pointer-events="none">
    <rect
      :x="-width / 2"
      y="-10"
      :width
      height="20"
      rx="5"
      :fill="isHollow ? 'var(--panel)' : colorOf(tone)"
      :stroke="colorOf(tone)"
    />
    <text class="bold-text" y="5.5" text-anchor="middle" :style="{ fill: isHollow ? colorOf(tone) : 'var(--panel)' }">{{
      text
    }}</text>
  </g>
</template>
