import { expect, onTestFinished, test, vi } from 'vitest'
import { nextTick, ref, type Ref } from 'vue'
import { mockModules } from '../../../ui/support/mock-modules.ts'

/** Returns the window's count of reconnects. */
async function watchDownloads(): Promise<Ref<number>> {
  const reconnectCount = ref(0)
  vi.resetModules()
  mockModules({ '/ui/room/connect-to-stage.ts': { reconnectCount } })
  const { reloadAfterOutage } = await import('../../../../slides/theme/deck/reload-after-outage.ts')
  reloadAfterOutage()
  return reconnectCount
}

function failImage(src: string): void {
  document.body.appendChild(Object.assign(new Image(), { src })).dispatchEvent(new Event('error'))
}

test.each([
  ["a slide's code", 1, () => dispatchEvent(new Event('vite:preloadError'))],
  ['one of our images', 1, () => failImage(`${location.origin}/map.png`)],
  ["another site's image", 0, () => failImage('https://other.example/map.png')],
])('if %s fails to download, the page reloads %d times, and not before it reconnects', async (_, reloads, fail) => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {})
  onTestFinished(() => reload.mockRestore())
  const reconnectCount = await watchDownloads()
  fail()
  await nextTick()
  expect(reload).not.toHaveBeenCalled()
  // Firefox reconnects again while it waits for the new page.
  for (let i = 0; i < 2; i++) {
    reconnectCount.value++
    await nextTick()
  }
  expect(reload).toHaveBeenCalledTimes(reloads)
})

test("a failed module preload is requested again without the cache, which evicts it from WebKit's", async () => {
  const fetch = vi.fn<() => Promise<Response>>().mockRejectedValue(new TypeError('Load failed'))
  vi.stubGlobal('fetch', fetch)
  await watchDownloads()
  const link = Object.assign(document.createElement('link'), { rel: 'modulepreload', href: 'http://localhost/a.js' })
  document.head.appendChild(link).dispatchEvent(new Event('error'))
  expect(fetch).toHaveBeenCalledWith('http://localhost/a.js', { cache: 'reload' })
})
