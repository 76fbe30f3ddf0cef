<!-- Holds the dashboard's rare controls. Pressing one of its buttons, Escape, or anything outside closes it. -->
<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { useTemplateRef } from 'vue'
import { useEscape } from '../page/use-escape.ts'
import { strings } from './strings.ts'

const menu = useTemplateRef('menu')
function close(): void {
  menu.value!.open = false
  menu.value!.querySelector('summary')!.focus()
}

useEscape(menu, close, () => menu.value!.open)
useEventListener('pointerdown', ({ target }) => {
  if (menu.value?.open && !menu.value.contains(target as Node)) menu.value.open = false
})
</script>

<template>
  <details ref="menu" class="board-menu">
    <summary>{{ strings.more }}</summary>
    <div class="board-card board-form" @click.capture="($event.target as Element).closest('button') && close()">
      <slot />
    </div>
  </details>
</template>
