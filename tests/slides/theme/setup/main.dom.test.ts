/** Tests the startup of the decks, the phone page, and the practice site. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { createApp, isReactive, shallowRef } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import type { Workshop } from '../../../../course/decks/workshops.ts'
import { stageTag } from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { pass, setColorScheme, settle, stopTime } from '../../../ui/support/page.ts'

const slideOf = (title: string, frontmatter: object, noteHTML = '') => ({
  meta: { clicks: 6, slide: { title, frontmatter, noteHTML } },
})

const course = [
  slideOf('Welcome', { id: 'cover' }),
  slideOf('Setup', { id: 'setup' }),
  slideOf('Gossip', { module: '03-gossip' }),
  slideOf('Push', {}),
  slideOf('NAT', { module: '07-nat', part: 'Opening', minutes: 1 }),
  slideOf(
    'Relay',
    { id: 'relay', minutes: 2 },
    '<p>See slide #nat. See slide #test. Module 3 had it. Module 7 has it.</p>',
  ),
  slideOf('Quiz', { clicks: 6, aliases: ['test'], minutes: 3 }),
  ...['agenda', 'own', 'timer', 'break', 'end'].map((id) => slideOf(id, { id, template: true })),
]

const ownSlide = {
  id: 'us/team',
  title: 'Team',
  minutes: 4,
  html: '',
  notesHtml: 'Module 3, slide 9, slide #07-nat/quiz',
}
const plan: Workshop = {
  title: 'Meetup',
  agenda: [
    { module: '07-nat', slideIds: ['relay', 'quiz'], changes: { quiz: { clicks: 2 } } },
    { breakMinutes: 10 },
    { lab: '07-nat', title: 'Punch', minutes: 30 },
    { title: 'Us', slides: [ownSlide] },
  ],
}

async function startDecks({
  shows = '',
  workshop = undefined as Workshop | undefined,
  isServed = true,
  isAuthor = false,
  scenarioList = {},
  head = '',
  href = 'http://localhost/1',
}) {
  stopTime()
  const done: string[] = []
  const logCall = (name: string) => (): void => void done.push(name)
  const slides = shallowRef(course as ((typeof course)[number] & { readonly no?: number })[])
  vi.resetModules()
  location.href = href
  document.head.innerHTML = head
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => callback())
  vi.stubGlobal('opener', {})
  vi.stubGlobal('viteHot', isAuthor ? {} : undefined)
  const observe = vi.spyOn(MutationObserver.prototype, 'observe')
  onTestFinished(() => observe.mock.contexts.forEach((observer) => observer.disconnect()))
  mockModules({
    '#slidev/slides': { slides },
    '@slidev/types': { defineAppSetup: (setup: unknown) => setup },
    '/course/modules/scenario-list.ts': { scenarioList },
    '/ui/demo/Demo.vue': {},
    '/slides/views.ts': { viewsOf: () => [] },
    '/slides/theme/deck/load-notes.ts': { loadNotes: logCall('notes') },
    '/ui/player/idle-worker.ts': { prepareWorker: logCall('worker') },
    '/ui/player/custom-scenarios.ts': { loadServedScenario: logCall('scenario') },
    '/ui/room/connect-to-stage.ts': { connectToStage: logCall('server') },
    '/slides/theme/deck/reload-after-outage.ts': { reloadAfterOutage: () => {} },
    '/ui/room/connect-windows.ts': { connectWindows: logCall('windows') },
    '/slides/theme/deck/sync-slide-position.ts': { syncSlidePosition: logCall('follow') },
    '/slides/theme/deck/blur-after-pointer-use.ts': { blurAfterPointerUse: logCall('keyboard') },
    '/ui/room/room-state.ts': { joinRoom: (connect: () => void) => connect(), room: { leads: shallowRef(false) } },
    '/ui/room/workshop.ts': { workshop },
    '/ui/room/served.ts': { isServed, presentationId: shows },
  })
  const { default: setUp } = await import('../../../../slides/theme/setup/main.ts')
  const routes = [{ name: 'play', path: '/:no(.*)', component: {} }]
  await setUp({ app: createApp({}), router: createRouter({ history: createMemoryHistory(), routes }) })
  return { done, count: document.documentElement.dataset['slides'], slides: slides.value }
}

test.each([
  ['a live session', {}, ['server', 'follow'], '7'],
  ['a published site', { isServed: false }, ['windows'], '7'],
  ['the dev server', { isAuthor: true }, ['server'], '12'],
  ['the dev server with one module', { isAuthor: true, shows: '03-gossip' }, ['server'], '2'],
])('%s uses the appropriate sync method and reports its slide count', async (_, options, steps, slides) => {
  const { done, count } = await startDecks(options)
  expect(done).toEqual(['notes', 'keyboard', ...steps])
  expect(count).toEqual(slides)
})

test('a live session disowns the window that opened it, which could otherwise change the slide', async () => {
  await startDecks({})
  expect(window.opener).toBeNull()
})

test("a plan's notes replace the deck's, and lose the sentences about skipped slides", async () => {
  const overrides = { relay: { notesHtml: '<p>Recall slide #nat. Next is slide #quiz.</p>' } }
  const agenda = [{ module: '07-nat', slideIds: ['relay', 'quiz'], overrides }]
  const { slides } = await startDecks({ workshop: { title: 'Talk', agenda } })
  expect(slides[2]!.meta.slide.noteHTML).toBe('<p>Next is slide 4.</p>')
})

test('a workshop renumbers its slides from 1, and adapts their titles, clicks, and notes', async () => {
  const { slides } = await startDecks({ workshop: plan })
  const titles = ['Meetup', 'agenda', 'Relay', 'Quiz', 'Break', 'Setup', 'Punch (lab)', 'Team', 'end']
  expect(slides).toMatchObject(titles.map((title, i) => ({ no: i + 1, meta: { slide: { no: i + 1, title } } })))
  expect(slides.map(({ meta }) => meta.clicks)).toEqual([6, 6, 6, 2, 6, 6, 6, 6, 6])
  expect(slides.slice(2, -1).map(({ meta }) => meta.slide.frontmatter)).toMatchObject([
    ...[{ module: '07-nat', part: 'Opening' }, { clicks: 2 }],
    ...[{ agenda: 1, minutes: 10 }, {}, { agenda: 2, minutes: 30 }, { minutes: 4 }],
  ])
  expect(slides[2]!.meta.slide.noteHTML).toBe(
    '<p>See slide 4. Module 7 has it.</p><p>This module takes 5 min.</p><ul><li>Opening, slides 3 to 4: 5 min</li></ul>',
  )
  expect(slides[7]!.meta.slide.noteHTML).toBe('Module 3, slide 9, slide 4')
  expect(isReactive(slides[0]!.meta)).toBe(true)
})

test('the simulator starts only once, after the first slide is painted in a deck or immediately in the playground', async () => {
  const { done } = await startDecks({})
  const workersAfterRendering = async (html: string): Promise<number> => {
    document.body.innerHTML = html
    await pass(0)
    await vi.dynamicImportSettled()
    return done.filter((step) => step === 'worker').length
  }
  expect(await workersAfterRendering('<p>Loading</p>')).toBe(0)
  expect(await workersAfterRendering('<div class="slidev-layout">1</div>')).toBe(1)
  expect(await workersAfterRendering('<div class="slidev-layout">2</div>')).toBe(1)
  expect((await startDecks({ href: 'http://localhost/playground/gossip' })).done).toContain('worker')
})

test.each([
  ['a module', { scenarioList: { 'relays.ts': {} } }],
  ['the server', { head: '<meta name="peerlab:scenario" content="scenario.js">' }],
])('the simulator loads before the first slide when %s has a custom scenario', async (_, options) => {
  expect((await startDecks(options)).done).toContain('scenario')
})

test("keeps Slidev's routes, and adds a lazily loaded route for each extra page", async () => {
  const names = ['PlaygroundPages', 'Glossary', 'FieldGuide']
  mockModules({
    '@slidev/types': { defineRoutesSetup: (setup: unknown) => setup },
    ...Object.fromEntries(names.map((name) => [`/slides/theme/pages/${name}.vue`, { default: name }])),
  })
  const { default: setUp } = await import('../../../../slides/theme/setup/routes.ts')
  const routes = setUp([{ path: '/:no' }])
  const pages = routes.slice(-names.length)
  expect(routes.map((route) => route!.path.split('/')[1])).toEqual([
    ':no',
    '',
    'decks',
    'print',
    'presenter',
    'playground',
    'glossary',
    'systems',
  ])
  expect(await Promise.all(pages.map(async (page) => (await page.component()).default))).toEqual(names)
})

test.each([
  ['a Peerlab server', `<meta name="${stageTag}" content="half-day">`, '?shows=other', undefined, true, 'half-day'],
  ['a development server', '', '', {}, true, ''],
  ['a published site', '', '', undefined, false, ''],
])(
  'detects whether there is a server and what it presents when loaded from %s',
  async (_, tag, search, hot, isServed, shows) => {
    document.head.innerHTML = tag
    location.href = `http://localhost/${search}`
    vi.stubGlobal('viteHot', hot)
    const served = await import('../../../../ui/room/served.ts')
    expect({ ...served }).toEqual({ isServed, presentationId: shows, isProxied: false })
  },
)

const app = { default: { render: () => 'The app' } }

test('the phone page follows the system color scheme, and renders once it has joined the session', async () => {
  document.body.innerHTML = '<div id="app"></div>'
  let textWhileJoining: string | undefined
  const joinRoom = async (): Promise<void> => {
    await settle()
    textWhileJoining = document.body.textContent
  }
  setColorScheme('light')
  mockModules({ '/apps/phone/App.vue': app, '/ui/room/room-state.ts': { joinRoom } })
  await import('../../../../apps/phone/main.ts')
  expect(textWhileJoining).toBe('')
  expect(document.body.textContent).toBe('The app')
  expect(document.documentElement.className).toBe('')
  setColorScheme('dark')
  expect(document.documentElement.className).toBe('dark')
})

test('the practice site follows the system color scheme', async () => {
  document.body.innerHTML = '<div id="app"></div>'
  setColorScheme('light')
  mockModules({
    '/apps/practice/App.vue': app,
    '/slides/views.ts': { viewsOf: () => [] },
    '/ui/labs/code/labs.ts': { labs: [] },
  })
  await import('../../../../apps/practice/main.ts')
  await expect.poll(() => document.body.textContent).toBe('The app')
  expect(document.documentElement.className).toBe('')
  setColorScheme('dark')
  expect(document.documentElement.className).toBe('dark')
})

test("the context menu's Next takes the clicker's step, and its other items stay as they are", async () => {
  const next = () => {}
  const clickerNext = () => {}
  const toggle = () => {}
  mockModules({
    '@slidev/types': { defineContextMenuSetup: (setup: unknown) => setup },
    '@slidev/client': { useNav: () => ({ next }) },
    '/slides/theme/deck/clicker-nav.ts': { useNav: () => ({ next: clickerNext }) },
  })
  const { default: setUp } = await import('../../../../slides/theme/setup/context-menu.ts')
  const items = setUp(shallowRef([{ action: next }, 'separator', { action: toggle }]))
  expect(items.value).toEqual([{ action: clickerNext }, 'separator', { action: toggle }])
})
