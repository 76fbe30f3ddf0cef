<!-- A button that opens a small panel, which Escape or a click elsewhere closes. -->
<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { ref, useTemplateRef } from 'vue'

const isOpen = ref(false)
const root = useTemplateRef('root')
const button = useTemplateRef('button')

function close(): void {
  isOpen.value = false
  button.value?.focus()
}

useEventListener(document, ['pointerdown', 'focusin'], ({ target }) => {
  if (!root.value?.contains(target as Node)) isOpen.value = false
})
</script>

<template>
  <div ref="root" @keydown.esc="close">
    <button ref="button" type="button" class="quiet" :aria-expanded="isOpen" @click="isOpen = !isOpen">
      <slot name="label" />
    </button>
    <div v-if="isOpen" class="popup panel"><slot :close="close" /></div>
  </div>
</template>

<style scoped>
/* It lines up with the nearest positioned ancestor, so that it can't leave a narrow screen. */
.popup {
  position: absolute;
  z-index: 300;
  top: 100%;
  right: 0;
  overflow: auto;
  width: min(460px, 100%);
  max-height: 44vh;
  padding: 14px 18px;
  box-shadow: 0 8px 28px #0003;
  color: var(--ink);
}
</style>
