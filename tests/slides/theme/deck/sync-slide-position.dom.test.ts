import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { slidePositionEntry, type SlidePosition } from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { settle } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'

const slides = ref(['One', 'Two', undefined, 'Four'].map((title, i) => ({ no: i + 1, meta: { slide: { title } } })))
const pages = ['notes', 'overview', 'entry', 'glossary']
const routes = [
  ...pages.map((name) => ({ name, path: `/${name}` })),
  ...['presenter', 'print'].map((name) => ({ name, path: `/${name}/:no` })),
  { name: 'play', path: '/:no' },
  { path: '/decks', redirect: '/1' },
  { path: '/', redirect: '/1' },
  { path: '/presenter', redirect: '/presenter/1' },
].map((route) => ({ ...route, component: {} }))

async function open(isPresenter: boolean | null, address: string, place?: SlidePosition) {
  const { takeSent, tell, welcome } = await joinRoom(isPresenter)
  if (place !== undefined) await tell(slidePositionEntry, place)
  const disableBuiltinSync = vi.fn()
  const onSharedUpdate = vi.fn()
  const shareState = vi.fn()
  mockModules({
    '#slidev/slides': { slides },
    '@slidev/client': { disableBuiltinSync, onSharedUpdate },
    '/slides/theme/deck/share-state.ts': { shareState },
    '/slides/theme/deck/share-dark-mode.ts': { shareDarkMode: () => {} },
  })
  const { syncSlidePosition } = await import('../../../../slides/theme/deck/sync-slide-position.ts')
  const router = createRouter({ history: createMemoryHistory(), routes })
  void router.push(address)
  await syncSlidePosition(router)
  expect(disableBuiltinSync).toHaveBeenCalledTimes(1)
  expect(shareState).toHaveBeenCalledTimes(1)
  const at = (): string => router.currentRoute.value.fullPath
  return {
    ...{ at, router, onSharedUpdate, welcome },
    takePositions: async () => (await takeSent()).map(({ entry: [, value] }) => value),
    setSessionPosition: (next: SlidePosition | null) => tell(slidePositionEntry, next),
    async go(to: string): Promise<string> {
      await router.push(to)
      await settle()
      return at()
    },
  }
}

test('the first presenter window publishes its initial position and every navigation', async () => {
  const { go, takePositions } = await open(true, '/2?clicks=1')
  expect(await takePositions()).toEqual([{ slide: 2, clicks: 1, title: 'Two' }])
  for (const to of ['/presenter/2?clicks=1', '/presenter/3', '/4?clicks=2']) await go(to)
  expect(await takePositions()).toEqual([
    { slide: 3, clicks: 0, title: '' },
    { slide: 4, clicks: 2, title: 'Four' },
  ])
})

test("the slide position isn't published for a page that isn't a slide, a placeholder click count, or a failed navigation", async () => {
  const { go, router, takePositions } = await open(true, '/1', { slide: 1, clicks: 0 })
  router.beforeEach(({ path }) => path !== '/4')
  for (const to of ['/glossary', '/print/2', '/5', '/2?clicks=999999', '/4']) await go(to)
  expect(await takePositions()).toEqual([])
})

test.each([
  [true, '/?theme=dark', '/3?theme=dark&clicks=2', '/2?theme=dark'],
  [true, '/presenter', '/presenter/3?clicks=2', '/presenter/2'],
  [false, '/presenter/4', '/3?clicks=2', '/2'],
  [true, '/notes', '/notes', '/notes'],
])(
  'a new window (presenter: %s) at %s follows the session without publishing its position',
  async (isPresenter, address, first, next) => {
    const { at, setSessionPosition, takePositions, onSharedUpdate } = await open(isPresenter, address, {
      slide: 3,
      clicks: 2,
    })
    expect(at()).toBe(first)
    await setSessionPosition({ slide: 2, clicks: 0 })
    await setSessionPosition(null)
    expect(at()).toEqual(next)
    expect(await takePositions()).toEqual([])
    expect(onSharedUpdate.mock.calls).toEqual([[{ page: 3, clicks: 2 }], [{ page: 2, clicks: 0 }]])
  },
)

test.each([
  [true, '/4', [{ slide: 4, clicks: 0, title: 'Four' }]],
  [true, '/presenter/1', [{ slide: 1, clicks: 0, title: 'One' }]],
  [false, '/2', []],
])("a new window (presenter: %s) opens %s instead of the session's slide", async (isPresenter, address, published) => {
  const { at, takePositions } = await open(isPresenter, address, { slide: 3, clicks: 2 })
  expect(at()).toBe(address)
  expect(await takePositions()).toEqual(published)
})

test.each([
  ['/decks', '/3?clicks=2'],
  ['/presenter', '/presenter/3?clicks=2'],
])("a link to %s opens the session's slide", async (link, opened) => {
  const { go, takePositions } = await open(true, '/glossary', { slide: 3, clicks: 2 })
  expect(await go(link)).toBe(opened)
  expect(await takePositions()).toEqual([])
})

test('a reloaded presenter window follows the session, because its URL may be out of date', async () => {
  vi.spyOn(performance, 'getEntriesByType').mockReturnValueOnce([{ type: 'reload' }])
  const { at, takePositions } = await open(true, '/1', { slide: 3, clicks: 0 })
  expect(at()).toBe('/3')
  expect(await takePositions()).toEqual([])
})

test("a presenter window doesn't republish a slide position that it received from another window", async () => {
  const { router, at, go, setSessionPosition, takePositions } = await open(true, '/1', { slide: 1, clicks: 0 })
  // Clear the session's position in the middle of the navigation.
  const remove = router.beforeResolve(() => setSessionPosition(null))
  await setSessionPosition({ slide: 2, clicks: 0 })
  await settle()
  remove()
  expect(at()).toBe('/2')
  expect(await takePositions()).toEqual([])
  for (const to of ['/3', '/2']) await go(to)
  expect(await takePositions()).toMatchObject([{ slide: 3 }, { slide: 2 }])
})

test('a participant can open earlier slides and the glossary, but not later slides or presenter pages', async () => {
  const { go } = await open(false, '/', { slide: 3, clicks: 1 })
  const tried = ['/2', '/4', '/3?clicks=2', '/glossary', '/presenter/3', '/notes', '/overview', '/entry']
  const reached = []
  for (const to of tried) reached.push(await go(to))
  expect(reached).toEqual(['/2', '/2', '/2', '/glossary', '/3', ...Array(3).fill('/3?clicks=1')])
})

test.each([
  [true, '/presenter/4'],
  [false, '/4'],
])(
  "a press before the server's answer (presenter: %s) changes neither the view nor the session",
  async (leads, end) => {
    const { at, go, welcome, takePositions } = await open(null, '/presenter')
    expect(await go('/presenter/2')).toBe('/presenter/2')
    welcome(leads, [[slidePositionEntry, { slide: 4, clicks: 0 }]])
    expect(await takePositions()).toEqual([])
    expect(at()).toBe(end)
  },
)

test.each([
  ['/presenter/3', { slide: 3, clicks: 0 }, '/3'],
  ['/presenter/2', undefined, '/2'],
  ['/notes', { slide: 3, clicks: 1 }, '/3?clicks=1'],
  ['/glossary', { slide: 3, clicks: 1 }, '/glossary'],
])('a refusal takes a window at %s, with the session at %j, to %s', async (address, place, end) => {
  const { at, welcome } = await open(null, address)
  welcome(false, place === undefined ? [] : [[slidePositionEntry, place]])
  await settle()
  expect(at()).toBe(end)
})
