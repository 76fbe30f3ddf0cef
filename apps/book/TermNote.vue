<!-- Shows a glossary term's definition in a popover next to the term. -->
<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { nextTick, ref, shallowRef } from 'vue'
import { explanations } from 'virtual:explanations'
import { courseModules } from '../../slides/modules.ts'
import { siteAddress } from './addresses.ts'
import { strings } from './strings.ts'

const entries = courseModules.flatMap(({ id, glossary }) =>
  glossary.map((entry) => ({ ...entry, section: explanations[id]?.[entry.term] })),
)

const note = ref<HTMLElement>()
const shown = shallowRef<(typeof entries)[number]>()
let button: HTMLElement | undefined
let buttonBottom = 0

async function onClick({ target }: Event): Promise<void> {
  if (target instanceof Node && note.value?.contains(target)) return
  const pressed = target instanceof HTMLElement ? target.closest<HTMLElement>('.term') : null
  if (pressed === null) return close()
  const found = entries.find(({ term }) => term === pressed.dataset['term'])
  if (found === undefined || note.value === undefined) return
  const definition = document.getElementById(found.section?.path.split('#')[1] ?? '')
  shown.value = definition?.parentElement?.contains(pressed) ? { ...found, section: undefined } : found
  button = pressed
  await nextTick()
  const { left, bottom } = pressed.getBoundingClientRect()
  buttonBottom = bottom
  const width = note.value.offsetWidth
  note.value.style.left = `${Math.max(12, Math.min(left, innerWidth - width - 12))}px`
  note.value.style.top = `${Math.min(bottom + 8, innerHeight - note.value.offsetHeight - 12)}px`
  note.value.focus({ preventScroll: true })
}

function close(): void {
  shown.value = undefined
  // A click on another control has already moved the focus there.
  if (note.value?.contains(document.activeElement) || document.activeElement === document.body)
    button?.focus({ preventScroll: true })
  button = undefined
}

/** The link moves the focus to the definition, so the term mustn't take it back. */
function onFollow(): void {
  button = undefined
  close()
}

/** The note is at the end of the page, so Tab has to leave it by way of its term. */
function onTab(event: KeyboardEvent): void {
  if (event.shiftKey) event.preventDefault()
  const isBeforeLink = event.target === note.value && shown.value?.section !== undefined
  if (event.shiftKey || !isBeforeLink) close()
}

/** The browser also scrolls, to keep the text in place while a figure above it loads. */
function onScroll(): void {
  if (button !== undefined && Math.abs(button.getBoundingClientRect().bottom - buttonBottom) > 8) close()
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
useEventListener('scroll', onScroll, { passive: true })
</script>

<template>
  <div
    v-show="shown"
    ref="note"
    class="term-note"
    role="note"
    tabindex="-1"
    :aria-label="strings.term"
    @keydown.tab="onTab"
  >
    <b>{{ shown?.term }}</b> <span>{{ shown?.meaning }}</span>
    <a v-if="shown?.section" :href="siteAddress(shown.section.path)" @click="onFollow">{{
      strings.explainedIn(shown.section.name)
    }}</a>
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
b,
a {
  display: block;
}
a {
  margin-top: 6px;
}
</style>
