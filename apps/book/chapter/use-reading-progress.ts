import { useEventListener } from '@vueuse/core'
import { onBeforeUnmount, onMounted } from 'vue'
import { readLastPlace, saveLastPlace } from '../../../ui/page/last-place.ts'
import type { Outline } from '../outline.ts'
import { progress, saveProgress } from '../progress/progress.ts'

const tickMs = 1000

/** Faster than anyone reads, so that we count a quick reader but not someone who scrolls past. */
const maxWordsPerMinute = 900

/** A reader who follows a link to a section and leaves again within this time was only looking something up. */
const maxLookupMs = 60_000

/**
 * Bookmarks the section in the middle of the viewport, and marks a section as read once it has been on screen for long
 * enough to read it and the reader has reached its end.
 */
export function useReadingProgress(module: string, outline: Outline): void {
  const sections = outline.map((section) => ({ ...section, visibleMs: 0, isEndReached: false }))
  /** Only a move to another section updates the bookmark, so that two open tabs don't keep overwriting it. */
  let bookmarked: string | undefined
  let msSinceLink = 0

  function tick(): void {
    if (document.hidden) return
    msSinceLink += tickMs
    let current = sections[0]!
    for (const section of sections) {
      const element = document.getElementById(section.anchor)!
      const { top, bottom } = element.getBoundingClientRect()
      if (top < innerHeight / 2) current = section
      if (top > 0.8 * innerHeight) continue
      // The end may scroll past between two ticks.
      if (bottom <= innerHeight && section.visibleMs > 0) section.isEndReached = true
      if (bottom > 0.2 * innerHeight) section.visibleMs += tickMs
      const key = `${module}#${section.anchor}`
      const isRead = section.isEndReached && section.visibleMs >= (60_000 * section.words) / maxWordsPerMinute
      const isNew = progress.now.sections?.includes(key) !== true
      if (isRead && isNew) saveProgress({ sections: [key] })
    }
    const { anchor, title, replaces } = current
    const hasPlace = progress.now.at !== undefined || readLastPlace() !== undefined
    if (anchor === bookmarked || (hasPlace && msSinceLink < maxLookupMs && isLinkedSectionInView())) return
    saveLastPlace({ kind: 'chapter', path: `read/${module}/#${anchor}`, label: title })
    saveProgress({ at: { module, number: replaces[0] ?? 1, title, anchor } })
    bookmarked = anchor
  }

  let timer: ReturnType<typeof setInterval> | undefined
  onMounted(() => (timer = setInterval(tick, tickMs)))
  onBeforeUnmount(() => clearInterval(timer))
  useEventListener('hashchange', () => (msSinceLink = 0))
}

function isLinkedSectionInView(): boolean {
  // `:target` doesn't match in a page that wasn't prerendered.
  const box = document.getElementById(location.hash.slice(1))?.closest('.chapter-section')?.getBoundingClientRect()
  return box !== undefined && box.bottom > 0 && box.top < innerHeight
}
