import { expect, onTestFinished, test, vi } from 'vitest'
import type { Router } from 'vue-router'
import { audienceTag } from '../../../../stage/protocol/presentation.ts'
import { settle } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'

/** Opens a link to slide 2, which has since moved to slide 3. Returns the URLs that the window then navigates to. */
async function open({
  answers = [true],
  search = '',
  isAudiencePage = true,
  type = 'navigate',
  query = {},
}): Promise<string[]> {
  location.href = `http://localhost/${search}#/3`
  document.head.innerHTML = isAudiencePage ? `<meta name="${audienceTag}">` : ''
  const replace = vi.spyOn(location, 'replace').mockImplementation(() => {})
  const entries = vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as PerformanceNavigationTiming])
  onTestFinished(() => [replace, entries].forEach((spy) => spy.mockRestore()))
  const { welcome } = await joinRoom(null)
  const { reloadAfterSignIn } = await import('../../../../slides/theme/deck/reload-after-sign-in.ts')
  void reloadAfterSignIn({ isReady: async () => {} } as Router, { fullPath: '/2', query })
  for (const leads of answers) {
    welcome(leads)
    await settle()
  }
  return replace.mock.calls.map(([url]) => String(url).replace('http://localhost', ''))
}

test.each([
  [{}, ['/?signed-in=restored#/2']],
  [{ query: { plan: 'lecture' } }, ['/?signed-in=requested#/2']],
  [{ query: { plan: 'lecture' }, type: 'reload' }, ['/?signed-in=restored#/2']],
  [{ answers: [false, true] }, ['/?signed-in=restored#/3']],
  [{ answers: [false, true], search: '?signed-in=requested' }, ['/?signed-in=restored#/3']],
  [{ answers: [true, true], search: '?signed-in=requested' }, []],
  [{ answers: [false, false] }, []],
  [{ answers: [false, true], isAudiencePage: false }, []],
])("a presenter with the audience's page navigates, but never in a loop: %j", async (options, urls) => {
  expect(await open(options)).toEqual(urls)
})

test.each([
  ['requested', false],
  ['restored', true],
])('the page that was %s by a sign-in remembers that, and cleans up its URL', async (kind, wasRestored) => {
  await open({ search: `?range=2&signed-in=${kind}`, isAudiencePage: false })
  const { isRestored } = await import('../../../../slides/theme/deck/page-load.ts')
  expect([isRestored(), location.href]).toEqual([wasRestored, 'http://localhost/?range=2#/3'])
})
