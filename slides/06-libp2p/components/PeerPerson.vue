<!-- A person, 108 wide and 124 tall, standing on the origin. Eve is the attacker, so she wears a mask. -->
<script setup lang="ts">
defineProps<{ name: 'You' | 'Bob' | 'Eve'; hidesName?: boolean }>()

const fills = { You: 'var(--ink)', Bob: 'var(--tone-good)', Eve: 'var(--tone-bad)' }
</script>

<template>
  <g :fill="fills[name]">
    <circle cy="-94" r="30" />
    <path d="M-54 0q0-56 54-56t54 56z" />
    <template v-if="name === 'Eve'">
      <rect x="-33" y="-107" width="66" height="23" rx="10" fill="var(--ink)" />
      <circle v-for="cx of [-13, 13]" :key="cx" :cx cy="-95" r="5" fill="var(--paper)" />
    </template>
    <text v-if="!hidesName" class="inverse-text" y="-14" text-anchor="middle">{{ name }}</text>
  </g>
</template>
