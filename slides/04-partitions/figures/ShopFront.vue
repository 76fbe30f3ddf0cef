<!-- A shop with a price or the slot's content in its window. The origin is the middle of its roof. -->
<script setup lang="ts">
import type { Tone } from '@peerlab/engine'
import { colorOf } from '@peerlab/ui/figures'

defineProps<{ price?: number; tone: Tone }>()
</script>

<template>
  <g :stroke="colorOf(tone)" stroke-width="2" stroke-linejoin="round">
    <path d="M-50 20V80H50V20M22 80V38H42V80" fill="none" />
    <path
      v-for="stripe of 7"
      :key="stripe"
      :d="`M${14 * stripe - 63} 0h14L${16 * stripe - 56} 18a8 8 0 0 1-16 0z`"
      :fill="stripe % 2 ? colorOf(tone) : 'var(--panel)'"
    />
    <rect x="-42" y="36" width="56" height="34" rx="4" :fill="colorOf(tone)" />
    <g transform="translate(-14 53)"><slot /></g>
    <text v-if="price" class="inverse-text" x="-14" y="61" stroke="none" text-anchor="middle" style="font-size: 22px">
      ${{ price }}
    </text>
  </g>
</template>
