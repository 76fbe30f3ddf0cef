<!-- Shows a glossary term's definition in a popover next to the term. -->
<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { nextTick, ref } from 'vue'
import { courseModules } from '../../slides/modules.ts'
import { strings } from './strings.ts'

const note = ref<HTMLElement>()
const term = ref('')
const meaning = ref('')
const isOpen = ref(false)
let button: HTMLElement | undefined

async function onClick({ target }: Event): Promise<void> {
  if (target instanceof Node && note.value?.contains(target)) return
  const pressed = target instanceof HTMLElement ? target.closest<HTMLElement>('.term') : null
  if (pressed === null) return close()
  const found = courseModules.flatMap(({ glossary }) => glossary).find((each) => each.term === pressed.dataset['term'])
  if (found === undefined || note.value === undefined) return
  term.value = found.term
  meaning.value = found.meaning
  button = pressed
  isOpen.value = true
  await nextTick()
  const { left, bottom } = pressed.getBoundingClientRect()
  const width = note.value.offsetWidth
  note.value.style.left = `${Math.max(12, Math.min(left, innerWidth - width - 12))}px`
  note.value.style.top = `${Math.min(bottom + 8, innerHeight - note.value.offsetHeight - 12)}px`
  note.value.focus()
}

function close(): void {
  isOpen.value = false
  // A click on another control has already moved the focus there.
  if (document.activeElement === note.value || document.activeElement === document.body)
    button?.focus({ preventScroll: true })
  button = undefined
}

function onKeydown(event: KeyboardEvent): void {
  if (event.key === 'Escape') return close()
  if (!['Enter', ' '].includes(event.key) || !(event.target instanceof HTMLElement && event.target.matches('.term')))
    return
  event.preventDefault()
  void onClick(event)
}

useEventListener('click', onClick)
useEventListener('keydown', onKeydown)
</script>

<template>
  <div v-show="isOpen" ref="note" class="term-note" role="note" tabindex="-1" :aria-label="strings.term">
    <b>{{ term }}</b> <span>{{ meaning }}</span>
  </div>
</template>

<style scoped>
.term-note {
  position: fixed;
  z-index: 100;
  width: max-content;
  max-width: min(420px, 100vw - 24px);
  padding: 14px 18px;
  border: 2px solid var(--ink);
  border-radius: var(--radius);
  background: var(--panel);
  color: var(--ink);
}
b {
  display: block;
}
</style>
