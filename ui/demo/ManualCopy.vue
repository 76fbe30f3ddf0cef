<!-- Shows text that the browser wouldn't let us copy, already selected, above the nearest positioned ancestor. -->
<script setup lang="ts">
import { onMounted, useTemplateRef } from 'vue'
import { useEscape } from '../page/use-escape.ts'
import { strings } from '../player/strings.ts'

defineProps<{ text: string }>()
const emit = defineEmits<{ close: [] }>()
const field = useTemplateRef('field')
useEscape(field, () => emit('close'))

onMounted(() => {
  field.value!.focus()
  field.value!.select()
})
</script>

<template>
  <div class="manual-copy" @keydown.stop>
    <label>
      {{ strings.copyManually }}
      <input ref="field" readonly :value="text" />
    </label>
    <button type="button" @click="emit('close')">{{ strings.close }}</button>
  </div>
</template>

<style scoped>
.manual-copy {
  position: absolute;
  z-index: 4;
  right: 0;
  bottom: calc(100% + 8px);
  display: flex;
  width: min(100%, 640px);
  gap: 12px;
  align-items: end;
  padding: 12px 18px;
  border: 1px solid var(--soft);
  border-radius: var(--radius);
  background: var(--panel);
  font-size: 18px;
}
label {
  min-width: 0;
  flex: 1;
}
input,
button {
  padding: 4px 10px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: none;
  color: var(--ink);
  font: inherit;
}
input {
  width: 100%;
  margin-top: 6px;
}
button {
  cursor: pointer;
}
</style>
