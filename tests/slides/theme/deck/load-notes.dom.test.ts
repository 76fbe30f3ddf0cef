import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { settle, stopTime } from '../../../ui/support/page.ts'

const pending = '<p><em>The notes haven’t loaded yet.</em></p>'

async function openPresenterView(firstDownload: () => Promise<Response>) {
  stopTime()
  vi.resetModules()
  const slides = [0, 1].map((id) => ({ meta: { slide: { id, noteHTML: '', fitNotes: (html: string) => html } } }))
  const reconnectCount = ref(0)
  const fetch = vi.fn(firstDownload)
  vi.stubGlobal('fetch', fetch)
  vi.stubGlobal('viteHot', undefined)
  mockModules({ '#slidev/slides': { slides: ref(slides) }, '/ui/room/connect-to-stage.ts': { reconnectCount } })
  const { loadNotes } = await import('../../../../slides/theme/deck/load-notes.ts')
  const routes = [{ name: 'presenter', path: '/:no', component: {} }]
  const router = createRouter({ history: createMemoryHistory(), routes })
  loadNotes(router)
  await router.push('/1')
  return { router, fetch, reconnectCount, notes: () => slides.map(({ meta }) => meta.slide.noteHTML) }
}

test.each([
  ['fails', () => Promise.reject(new TypeError('Failed to fetch'))],
  ['is refused', async () => new Response('[]', { status: 404 })],
  ['is cut short', async () => new Response('["On')],
])('a download that %s is retried at each reconnect, until it succeeds', async (_, download) => {
  const { fetch, reconnectCount, notes } = await openPresenterView(download)
  expect(notes()).toEqual([pending, pending])
  const downloadCounts = []
  for (const isUp of [false, true, true]) {
    if (isUp) fetch.mockResolvedValue(Response.json(['One', '']))
    reconnectCount.value++
    await settle()
    downloadCounts.push(fetch.mock.calls.length)
  }
  expect(downloadCounts).toEqual([2, 3, 3])
  expect(notes()).toEqual(['One', ''])
})

test("Next retries a failed download, but doesn't wait for it", async () => {
  const { router, fetch } = await openPresenterView(() => Promise.reject(new TypeError('Failed to fetch')))
  fetch.mockReturnValue(new Promise(() => {}))
  for (const to of ['/2', '/3']) await router.push(to)
  expect(fetch).toHaveBeenCalledTimes(2)
})
