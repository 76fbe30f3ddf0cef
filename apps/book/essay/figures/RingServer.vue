<script setup lang="ts">
defineProps<{ isOff?: boolean }>()
</script>

<template>
  <g :color="isOff ? 'var(--soft)' : 'var(--tone-special)'">
    <rect x="-22" y="-22" width="44" height="43" fill="var(--panel)" />
    <template v-for="y of [-22, -7, 8]" :key="y">
      <rect
        x="-22"
        :y="y"
        width="44"
        height="12"
        rx="3"
        :fill="isOff ? 'none' : 'currentColor'"
        stroke="currentColor"
      />
      <circle cx="-14" :cy="y + 6" r="2" fill="var(--panel)" />
    </template>
    <text class="halo-text" y="39" text-anchor="middle" color="inherit">{{ isOff ? 'server off' : 'server' }}</text>
  </g>
</template>
