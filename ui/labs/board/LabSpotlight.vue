<!-- Covers the slide with whatever the presenter chose on the lab board. -->
<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { spotlightEntry } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import ProgressScreen from './ProgressScreen.vue'

// These draw failures, which takes code that the first slide doesn't need.
const BugScreen = defineAsyncComponent(() => import('./BugScreen.vue'))
const CodeScreen = defineAsyncComponent(() => import('./CodeScreen.vue'))

const shown = computed(() => room.get(spotlightEntry))
</script>

<template>
  <div v-if="shown" class="lab-spotlight">
    <BugScreen v-if="shown.kind === 'rule'" :card="shown.card" :count="shown.count" />
    <CodeScreen v-else-if="shown.kind === 'code'" :code="shown.code" />
    <ProgressScreen v-else :key="shown.lab" :lab="shown.lab" />
  </div>
</template>

<style scoped>
/* Polls, questions, and the QR code can still appear on top. */
.lab-spotlight {
  position: absolute;
  z-index: 7;
  inset: 0;
}
</style>
