<!-- Shows a hint or a failure message, with its backticked parts as code. -->
<script setup lang="ts">
import { splitCode } from '../../course/labs/code-spans.ts'

defineProps<{ text: string }>()
</script>

<template>
  <component
    :is="part.kind === 'prose' ? 'span' : 'code'"
    v-for="(part, i) of splitCode(text)"
    :key="i"
    :class="{ 'is-block': part.kind === 'block' }"
    >{{ part.text }}</component
  >
</template>

<style scoped>
.is-block {
  display: block;
  padding-left: 7px;
  border-left: 2px solid var(--tone-good);
  margin: 4px -9px;
  font-size: 14px;
  letter-spacing: -0.06em;
  line-height: 1.25;
  white-space: pre;
  overflow-x: auto;
  /* A long line scrolls instead of widening the column. */
  contain: inline-size;
}
</style>
