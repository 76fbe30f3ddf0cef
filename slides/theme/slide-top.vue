<!-- Slidev puts this on every slide, whatever its layout. -->
<script setup lang="ts">
import WorkshopLogo from './components/WorkshopLogo.vue'
</script>

<template>
  <WorkshopLogo class="corner-logo" />
</template>

<style scoped>
/* The top margin is the only one that's free in every layout. Sources and demos reach into the bottom one. */
.workshop-logo.corner-logo {
  position: absolute;
  top: 3px;
  right: 52px;
  height: 32px;
  padding: 3px 4px;
  border-radius: 4px;
  pointer-events: none;
}

/* The cover, the agenda, and the closing slide have room for a larger one. */
.slidev-layout:has(.workshop-logo) ~ .corner-logo {
  display: none;
}
</style>
