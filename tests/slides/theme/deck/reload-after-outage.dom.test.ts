import { expect, onTestFinished, test, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import { mockModules } from '../../../ui/support/mock-modules.ts'

function failImage(src: string): void {
  document.body.appendChild(Object.assign(new Image(), { src })).dispatchEvent(new Event('error'))
}

test.each([
  ["a slide's code", 1, () => dispatchEvent(new Event('vite:preloadError'))],
  ['one of our images', 1, () => failImage(`${location.origin}/map.png`)],
  ["another site's image", 0, () => failImage('https://other.example/map.png')],
])('if %s fails to download, the page reloads %d times, and not before it reconnects', async (_, reloads, fail) => {
  const reconnectCount = ref(0)
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {})
  onTestFinished(() => reload.mockRestore())
  vi.resetModules()
  mockModules({ '/ui/room/connect-to-stage.ts': { reconnectCount } })
  const { reloadAfterOutage } = await import('../../../../slides/theme/deck/reload-after-outage.ts')
  reloadAfterOutage()
  fail()
  await nextTick()
  expect(reload).not.toHaveBeenCalled()
  reconnectCount.value++
  await nextTick()
  expect(reload).toHaveBeenCalledTimes(reloads)
})
