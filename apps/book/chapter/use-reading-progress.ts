import { useEventListener } from '@vueuse/core'
import { onBeforeUnmount, onMounted } from 'vue'
import { readLastPlace, saveLastPlace } from '../../../ui/page/last-place.ts'
import type { Outline, OutlineSection } from '../outline.ts'
import { placeIn, progress, saveProgress } from '../progress/progress.ts'

const tickMs = 1000

/** Faster than anyone reads, so that we count a quick reader but not someone who scrolls past. */
const maxWordsPerMinute = 900

/** A visit is only a glance until it has lasted this long and the reader has scrolled by half a screen. */
const maxGlanceMs = 45_000

/**
 * Bookmarks the section in the middle of the viewport, and marks a section as read once it has been on screen for long
 * enough to read it and the reader has reached its end.
 */
export function useReadingProgress(module: string, outline: Outline): void {
  const sections = outline.map((section) => ({ ...section, visibleMs: 0, isEndReached: false }))
  const bookmark = useBookmark(module, outline)

  function tick(): void {
    if (document.hidden) return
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
    bookmark(current)
  }

  let timer: ReturnType<typeof setInterval> | undefined
  onMounted(() => (timer = setInterval(tick, tickMs)))
  onBeforeUnmount(() => clearInterval(timer))
}

/**
 * Returns a function to call with the current section on each tick. A glance moves the chapter's place only if the
 * reader goes on from that place, and it never takes Continue away from another chapter, a slide, or a lab.
 */
function useBookmark(module: string, outline: Outline): (section: OutlineSection) => void {
  const newVisit = () => ({ ms: 0, startY: 0, hasScrolled: false, isFromPlace: false, bookmarked: '' })
  let visit = newVisit()
  useEventListener('hashchange', () => (visit = newVisit()))
  // Back can restore the page as it was, after the reader has read another chapter.
  useEventListener('pagehide', () => (visit = newVisit()))

  return ({ anchor, title, replaces }) => {
    const place = placeIn({ id: module, outline })?.anchor
    if (visit.ms === 0) {
      visit.startY = scrollY
      visit.isFromPlace = location.hash === (place === undefined ? '' : `#${place}`)
    }
    visit.ms += tickMs
    visit.hasScrolled ||= Math.abs(scrollY - visit.startY) > innerHeight / 2
    visit.isFromPlace ||= anchor === place

    const { at } = progress.now
    const isFirstVisit = at === undefined && readLastPlace() === undefined
    const isReading = visit.ms >= maxGlanceMs && visit.hasScrolled
    const places = { [module]: anchor }
    if (isFirstVisit || isReading || (visit.isFromPlace && at?.module === module)) {
      // Only a move to another section updates the bookmark, so that two open tabs don't keep overwriting it.
      if (anchor === visit.bookmarked) return
      saveLastPlace({ kind: 'chapter', path: `read/${module}/#${anchor}`, label: title })
      saveProgress({ at: { module, number: replaces[0] ?? 1, title, anchor }, places })
      visit.bookmarked = anchor
    } else if (visit.isFromPlace && anchor !== place) saveProgress({ places })
  }
}
