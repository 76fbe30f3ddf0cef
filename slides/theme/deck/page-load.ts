/** Tells a URL that the user asked for from one that the browser restored, which may be out of date. */

const storageKey = 'peerlab.requested-load'

const wasRequested = takeRequest()

/** Whether this tab was reloaded or restored, other than by {@link loadAgain}. */
export function isRestored(): boolean {
  if (wasRequested) return false
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return (
    (navigation?.type ?? 'navigate') !== 'navigate' || ('wasDiscarded' in document && document.wasDiscarded === true)
  )
}

/** Loads the page at a route as if the user had opened it, because Slidev can't replace its slides. Never resolves. */
export function loadAgain(fullPath: string): Promise<never> {
  try {
    sessionStorage.setItem(storageKey, 'true')
  } catch {
    // With storage blocked, the window opens at the session's slide instead.
  }
  history.replaceState(null, '', `#${fullPath}`)
  location.reload()
  return new Promise(() => {})
}

function takeRequest(): boolean {
  try {
    const isRequested = sessionStorage.getItem(storageKey) !== null
    sessionStorage.removeItem(storageKey)
    return isRequested
  } catch {
    return false
  }
}
