/** Tells a URL that the user asked for from one that the browser restored, which may be out of date. */
import { leavePage } from '../../../ui/page/leave-page.ts'

/** The history entry carries this across the reload, because storage may be blocked. */
const wasRequested = (history.state as { isRequested?: true } | null)?.isRequested === true
if (wasRequested) history.replaceState(null, '')

/** A navigation starts a new history entry, so {@link loadWithCookie} marks the URL instead. */
const arrivalParameter = 'signed-in'
const url = new URL(location.href)
const arrival = url.searchParams.get(arrivalParameter)
if (arrival !== null) {
  url.searchParams.delete(arrivalParameter)
  history.replaceState(null, '', url)
}

/** True if this page is the result of {@link loadWithCookie}. */
export const wasLoadedWithCookie = arrival !== null

/** Whether this tab was reloaded or restored, other than by {@link loadAgain}. */
export function isRestored(): boolean {
  if (wasRequested) return false
  if (arrival === 'restored') return true
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return (
    (navigation?.type ?? 'navigate') !== 'navigate' || ('wasDiscarded' in document && document.wasDiscarded === true)
  )
}

/** Loads the page at a route as if the user had opened it, because Slidev can't replace its slides. Never resolves. */
export function loadAgain(fullPath: string): Promise<never> {
  history.replaceState({ isRequested: true }, '', `#${fullPath}`)
  location.reload()
  return new Promise(() => {})
}

/**
 * Replaces the page by a navigation, which carries the presenter's SameSite=Strict cookie. Firefox withholds that
 * cookie from every reload of a page that another site linked to. Never resolves.
 */
export function loadWithCookie(fullPath: string, kind: 'requested' | 'restored'): Promise<never> {
  const target = new URL(`#${fullPath}`, location.href)
  target.searchParams.set(arrivalParameter, kind)
  leavePage(() => location.replace(target))
  return new Promise(() => {})
}
