import { useEventListener } from '@vueuse/core'
import { onBeforeUnmount, onMounted } from 'vue'

const localHosts = new Set(['localhost', '127.0.0.1', '[::1]'])
const lazyApps = [
  { path: 'read/', message: 'Building the book… It will open when it’s ready.' },
  { path: 'practice/', message: 'Building the labs… They will open when they’re ready.' },
]
/** An app that's already built opens sooner than this. */
const statusDelayMs = 600

/**
 * A local server holds the first request for the book or the labs until it has built them. This explains the wait on
 * the page whose link was clicked.
 *
 * @param root the URL of the site's root, such as `../`
 */
export function useBuildStatus(root: string): void {
  let status: HTMLElement | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  function hide(): void {
    clearTimeout(timer)
    status?.remove()
  }

  function show(message: string): void {
    // Screen readers only announce changes to a status that's already in the page.
    status = document.createElement('p')
    status.className = 'build-status'
    status.setAttribute('role', 'status')
    document.body.append(status)
    timer = setTimeout(() => status?.append(message), statusDelayMs)
  }

  function onClick(event: MouseEvent): void {
    const destination = findDestination(event)
    if (destination === undefined) return
    hide()
    const app = lazyApps.find(({ path }) => {
      const appUrl = new URL(root + path, document.baseURI).href
      return destination.startsWith(appUrl) && !location.href.startsWith(appUrl)
    })
    if (app !== undefined) show(app.message)
  }

  /** Escape cancels a pending navigation. */
  function onKeydown({ key }: KeyboardEvent): void {
    if (key === 'Escape') hide()
  }

  onMounted(() => {
    if (!localHosts.has(location.hostname)) return
    useEventListener(document, 'click', onClick)
    useEventListener('keydown', onKeydown)
    useEventListener('pagehide', hide)
  })
  onBeforeUnmount(hide)
}

/** Returns the URL that a click opens in this tab, if any. */
function findDestination(event: MouseEvent): string | undefined {
  if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return undefined
  const link = event.target instanceof Element ? event.target.closest('a') : undefined
  return link?.target === '' && !link.hasAttribute('download') ? link.href : undefined
}
