import { slides } from '#slidev/slides'
import { watch } from 'vue'
import { START_LOCATION, type RouteLocationNormalized, type Router } from 'vue-router'
import { notesPath } from '../../../stage/protocol/messages.ts'
import { reconnectCount } from '../../../ui/room/connect-to-stage.ts'
import { strings } from '../strings.ts'
import { isAudiencePage } from './reload-after-sign-in.ts'

const routesWithoutNotes = ['play', 'start', 'decks', 'NotFound', 'playground', 'glossary', 'systems']

/**
 * Loads the speaker notes for the pages that display them. A failed download is retried at the next navigation or
 * reconnect. Call this before the first navigation ends.
 */
export function loadNotes(router: Router): void {
  if (import.meta.hot !== undefined) return // Slidev's dev server includes the notes in the slides.
  let loading: Promise<void> | undefined

  async function load(): Promise<void> {
    showNotes(undefined)
    try {
      const response = await fetch(`${import.meta.env.BASE_URL}${notesPath}`)
      if (!response.ok) throw new Error(response.statusText)
      showNotes((await response.json()) as readonly string[])
    } catch {
      loading = undefined
    }
  }

  async function loadFor({ name }: RouteLocationNormalized): Promise<void> {
    if (!routesWithoutNotes.includes(String(name))) await (loading ??= load())
  }

  router.beforeResolve(async (to, from) => {
    const loaded = loadFor(to)
    // A printout needs the notes in its first render, but a stalled download must never hold up Next.
    if (from === START_LOCATION) await loaded
  })
  watch(reconnectCount, async () => {
    await loading // A download that started during the outage can still fail.
    await loadFor(router.currentRoute.value)
  })
}

/** Until a window has all the notes, it can't know that a slide has none. */
function showNotes(notes: readonly string[] | undefined): void {
  const placeholder = notes === undefined || isAudiencePage ? `<p><em>${strings.notesPending}</em></p>` : ''
  for (const { meta } of slides.value) {
    const slide = meta.slide as { readonly id: number; noteHTML: string; fitNotes(html: string): string }
    slide.noteHTML = slide.fitNotes(notes?.[slide.id] ?? placeholder) || placeholder
  }
}
