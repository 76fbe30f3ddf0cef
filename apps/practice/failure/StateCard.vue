<!-- Shows the state at the fault below a figure that has no events. The slot is for further actions. -->
<script setup lang="ts">
import type { HandlerState } from '@peerlab/engine/judging'
import CodeText from '../CodeText.vue'
import StateRows from './StateRows.vue'

defineProps<{ state: HandlerState }>()
</script>

<template>
  <div class="state-card panel">
    <div class="bar">
      <p><CodeText :text="state.title" /></p>
      <slot />
    </div>
    <StateRows :rows="state.rows" />
  </div>
</template>

<style scoped>
.bar {
  display: flex;
  align-items: center;
  padding: 5px 16px;
  border-bottom: 1px solid var(--hairline);
  font-size: 14px;
  gap: 12px;
}
p {
  flex: 1;
  margin: 0;
  overflow-wrap: anywhere;
}
.state-card > .ff-state {
  margin: 8px 16px;
}
</style>
