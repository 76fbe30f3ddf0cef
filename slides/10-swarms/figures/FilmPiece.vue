<!-- One strip of the picture that the swarm shares, centered on `x` and `y`. -->
<script setup lang="ts">
const { x = 0, y = 0 } = defineProps<{ piece: number; x?: number; y?: number; width: number }>()

const mountains = ['M0 60V42L16 22l9 11V60z', 'M0 60V33l6 7L25 13V60z', 'M0 60V13L25 43V60z', 'M0 60V43l11-9 14 12V60z']
</script>

<template>
  <g :transform="`translate(${x} ${y}) scale(${width / 25}) translate(-12.5 -30)`" pointer-events="none">
    <rect width="25" height="60" fill="color-mix(in srgb, var(--tone-good) 28%, var(--panel))" />
    <path class="fill-good" :d="mountains[piece]" />
    <circle v-if="piece === 3" class="fill-good" cx="12" cy="15" r="7" />
    <rect width="25" height="60" fill="none" stroke="var(--panel)" stroke-width="0.8" />
  </g>
</template>
