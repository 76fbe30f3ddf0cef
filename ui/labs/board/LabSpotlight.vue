<!-- Covers the slide with whatever the presenter chose on the lab board. -->
<script setup lang="ts">
import { computed } from 'vue'
import { spotlightEntry } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'
import BugScreen from './BugScreen.vue'
import CodeScreen from './CodeScreen.vue'
import ProgressScreen from './ProgressScreen.vue'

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
