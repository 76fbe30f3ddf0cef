import { slides } from '#slidev/slides'
import type { Router } from 'vue-router'
import { notesPath } from '../../../stage/protocol/messages.ts'

const routesWithoutNotes = ['play', 'start', 'decks', 'NotFound', 'playground', 'glossary', 'systems']

/**
 * Loads the speaker notes before navigating to a page that displays them. Call this before the first navigation ends.
 */
export function loadNotes(router: Router): void {
  if (import.meta.hot !== undefined) return // Slidev's dev server includes the notes in the slides.
  let loaded: Promise<void> | undefined
  router.beforeResolve(async ({ name }) => {
    if (!routesWithoutNotes.includes(String(name))) await (loaded ??= load())
  })
}

/** If this window isn't authorized to read the notes, they stay empty. */
async function load(): Promise<void> {
  const response = await fetch(`${import.meta.env.BASE_URL}${notesPath}`).catch(() => undefined)
  if (response?.ok !== true) return
  const notes = (await response.json()) as readonly string[]
  for (const { meta } of slides.value) {
    const slide = meta.slide as { readonly id: number; noteHTML: string; fitNotes(html: string): string }
    slide.noteHTML = slide.fitNotes(notes[slide.id] ?? '')
  }
}
