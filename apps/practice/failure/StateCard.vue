<!-- Shows the state at the fault below a figure that has no events. The slot is for further actions. -->
<script setup lang="ts">
import type { HandlerState } from '@peerlab/engine/judging'
import { ref } from 'vue'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import CodeText from '../CodeText.vue'
import StateRows from './StateRows.vue'
import { strings } from './strings.ts'

defineProps<{ state: HandlerState }>()

const isExpanded = ref(false)
</script>

<template>
  <div class="state-card panel">
    <p><CodeText :text="state.title" /></p>
    <StateRows :rows="state.rows" :is-expanded />
    <div class="more">
      <button type="button" class="quiet soft" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">
        <LabIcon :name="isExpanded ? 'down' : 'right'" />
        <span>{{ strings.moreState }}</span>
      </button>
      <slot />
    </div>
  </div>
</template>

<style scoped>
.state-card {
  font-size: 14px;
}
p {
  padding: 5px 16px;
  border-bottom: 1px solid var(--hairline);
  margin: 0;
}
.state-card > .ff-state {
  margin: 6px 16px;
}
.is-folded {
  max-height: max(80px, 11vh);
}
.more {
  display: flex;
  justify-content: space-between;
  padding: 0 16px 4px 14px;
}
</style>
