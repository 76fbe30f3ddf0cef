import { watch } from 'vue'
import { leavePage } from '../../../ui/page/leave-page.ts'
import { reconnectCount } from '../../../ui/room/connect-to-stage.ts'

/**
 * Reloads this window when the server is back, if a download has failed. Browsers remember a failed `import()` until the
 * page reloads, so its slide would stay broken. Each reload takes a new outage, so a missing file can't cause a loop.
 */
export function reloadAfterOutage(): void {
  let hasFailed = false
  function onElementError({ target }: Event): void {
    hasFailed ||= target instanceof HTMLImageElement && target.src.startsWith(`${location.origin}/`)
    if (target instanceof HTMLLinkElement && target.rel === 'modulepreload') evictFromMemoryCache(target.href)
  }
  addEventListener('vite:preloadError', () => (hasFailed = true))
  addEventListener('error', onElementError, { capture: true })
  watch(reconnectCount, () => {
    if (hasFailed) leavePage()
  })
}

/**
 * WebKit keeps a failed `modulepreload` in the tab's memory cache, even across reloads (WebKit bug 270357). A request
 * that bypasses the cache evicts it, whether or not that request succeeds.
 */
function evictFromMemoryCache(url: string): void {
  fetch(url, { cache: 'reload' }).catch(() => {})
}
