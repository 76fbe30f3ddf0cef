/** How the decks, the page for phones and the practice site begin. */
import { expect, test, vi } from 'vitest'
import { isReactive, shallowRef } from 'vue'
import type * as NoSlides from '../../slides/practice/no-slides.ts'
import type * as Served from '../../slides/theme/stage-client/served.ts'
import { load } from './support/load.ts'
import { pass, stopTime, stubGlobals, stubMedia } from './support/page.ts'

const slideOf = (title: string, frontmatter: object, noteHTML = '') => ({
  meta: { clicks: 6, slide: { title, frontmatter, noteHTML } },
})

/** The evening about NAT has module 7, a break and a lab. */
const course = [
  slideOf('Welcome', {}),
  slideOf('Agenda', { agenda: true }),
  slideOf('Gossip', { module: '03-gossip' }),
  slideOf('Push', {}),
  slideOf('NAT', { module: '07-nat' }, '<p>See slides 1, 2 and 3. Module 3 had it. Module 7 has it.</p>'),
  slideOf('About a different lab', { lab: '03-gossip' }),
  slideOf('Quiz', { clicks: 6, recalls: [3, 4, 7] }),
]

async function startDecks({ shows = '', isServed = true, isAuthor = false, href = 'http://room/1' }) {
  stopTime()
  const done: string[] = []
  const note = (name: string) => (): void => void done.push(name)
  const slides = shallowRef(course as ((typeof course)[number] & { readonly no?: number })[])
  const page = {
    layout: null as object | null,
    watched: undefined as object | undefined,
    change: (): void => undefined,
  }
  const dataset: { slides?: string } = {}
  stubGlobals({
    location: { href },
    document: { documentElement: { dataset }, querySelector: () => page.layout },
    requestAnimationFrame: (callback: () => void) => callback(),
    MutationObserver: class {
      constructor(callback: (changes: [], observer: object) => void) {
        page.change = () => page.watched && callback([], this)
      }
      observe = (_: object, what: object) => (page.watched = what)
      disconnect = () => (page.watched = undefined)
    },
  })
  const { default: setUp } = await load<{ default(app: object): Promise<void> }>('theme/setup/main.ts', {
    'import.meta': isAuthor ? { hot: {} } : {},
    '#slidev/slides': { slides },
    '@slidev/types': { defineAppSetup: (own: unknown) => own },
    '../components/Demo.vue': {},
    '../stage-client/shown-slides.ts': await load<object>('theme/stage-client/shown-slides.ts'),
    '../notes/load-notes.ts': { loadNotes: note('notes') },
    '../player/idle-worker.ts': { prepareWorker: note('worker') },
    '../player/own-scenarios.ts': { loadServedScenario: note('scenario') },
    '../stage-client/connect-to-stage.ts': { connectToStage: note('server') },
    '../stage-client/connect-windows.ts': { connectWindows: note('windows') },
    '../stage-client/follow-place.ts': { followPlace: note('follow') },
    '../stage-client/give-keyboard-back.ts': { giveKeyboardBack: note('keyboard') },
    '../stage-client/room-state.ts': { joinRoom: (connect: () => void) => connect() },
    '../stage-client/served.ts': { isServed, shows },
  })
  await setUp({ router: {} })
  return { done, page, count: dataset.slides, slides: slides.value }
}

test.each([
  ['a room', {}, ['server', 'follow'], '6'],
  ['a published site', { isServed: false }, ['windows'], '6'],
  ['an author', { isAuthor: true }, ['server'], '7'],
  ['an author of one module', { isAuthor: true, shows: '03-gossip' }, ['server'], '2'],
])('the decks of %s connect in their own way, and count the slides that they show', async (_, how, steps, slides) => {
  const { done, count } = await startDecks(how)
  expect([done, count]).toEqual([['scenario', 'notes', 'keyboard', ...steps], slides])
})

test('a workshop numbers its slides from 1, and fits titles, clicks and notes to what it shows', async () => {
  const { slides } = await startDecks({ shows: 'evening-nat' })
  const titles = ['Welcome', 'NAT', 'Quiz', 'Break', 'Lab 07-nat', 'The end']
  expect(slides).toMatchObject(titles.map((title, i) => ({ no: i + 1, meta: { slide: { no: i + 1, title } } })))
  expect(slides.map(({ meta }) => meta.clicks)).toEqual([6, 6, 2, 6, 6, 6])
  expect(slides.slice(1).map(({ meta }) => meta.slide.frontmatter)).toMatchObject([
    ...[{ module: '07-nat' }, { clicks: 2 }],
    ...[1, 2, 3].map((agenda) => ({ agenda })),
  ])
  expect(slides[1]!.meta.slide.noteHTML).toBe('<p>See slides 2, 2 (left out) and 3. Module 7 has it.</p>')
  expect(isReactive(slides[0]!.meta)).toBe(true)
})

test('the simulator starts once, after the first slide is painted; in the playground it starts first', async () => {
  const { done, page } = await startDecks({})
  const workersAfterChange = async (): Promise<number> => {
    page.change()
    await pass(0)
    return done.filter((step) => step === 'worker').length
  }
  expect([page.watched, await workersAfterChange()]).toEqual([{ childList: true, subtree: true }, 0])
  page.layout = {}
  expect([await workersAfterChange(), await workersAfterChange()]).toEqual([1, 1])
  expect((await startDecks({ href: 'http://room/playground/gossip' })).done[0]).toBe('worker')
})

test('the routes of Slidev stay, and each page beside the slides loads its own component', async () => {
  type Route = { readonly path: string; component(): Promise<{ default: string }> }
  const names = ['Playground', 'Glossary', 'FieldGuide']
  const { default: setUp } = await load<{ default(routes: object[]): Route[] }>('theme/setup/routes.ts', {
    '@slidev/types': { defineRoutesSetup: (own: unknown) => own },
    ...Object.fromEntries(names.map((name) => [`../pages/${name}.vue`, { default: name }])),
  })
  const [own, ...pages] = setUp([{ path: '/:no' }])
  expect([own, ...pages].map((route) => route!.path.split('/')[1])).toEqual([
    ':no',
    'playground',
    'glossary',
    'systems',
  ])
  expect(await Promise.all(pages.map(async (page) => (await page.component()).default))).toEqual(names)
})

test.each([
  ['a server of ours', { content: 'half-day' }, '?shows=other', undefined, true, 'half-day'],
  ['a server that prints', null, '?shows=03-gossip', {}, true, '03-gossip'],
  ['a published site', null, '', undefined, false, ''],
])('a page knows that it is served by %s, and what it shows', async (_, tag, search, hot, isServed, shows) => {
  stubGlobals({ document: { querySelector: () => tag }, location: { search } })
  const served = await load<typeof Served>('theme/stage-client/served.ts', { 'import.meta': { hot } })
  expect({ ...served }).toEqual({ isServed, shows })
})

/** A page on a system that is dark at first. */
function darkPage() {
  const [toggle, mounted] = [vi.fn(), vi.fn()]
  stubGlobals({ document: { documentElement: { classList: { toggle } } } })
  const standIns = {
    vue: { createApp: (app: string) => ({ mount: () => mounted(app) }) },
    './App.vue': { default: 'app' },
  }
  return { ...stubMedia(true), standIns, mounted, classes: () => toggle.mock.calls.flat() }
}

test('the page for phones is as dark as the system, and is shown once it has joined the room', async () => {
  const { standIns, mounted, change, classes } = darkPage()
  await load('phone/main.ts', {
    ...standIns,
    './phone.css': {},
    '../theme/stage-client/room-state.ts': { joinRoom: () => Promise.resolve().then(() => mounted('joined')) },
  })
  change(false)
  expect([mounted.mock.calls.flat(), classes()]).toEqual([
    ['joined', 'app'],
    ['dark', true, 'dark', false],
  ])
})

test('the practice site is as dark as the system, and its demos are always shown, on no slide', async () => {
  const { standIns, mounted, change, classes } = darkPage()
  const noSlides = await load<typeof NoSlides>('practice/no-slides.ts')
  await load('practice/main.ts', { ...standIns, './practice.css': {}, './no-slides.ts': noSlides })
  change(false)
  expect([mounted.mock.calls.flat(), classes()]).toEqual([['app'], ['dark', true, 'dark', false]])
  expect([noSlides.useDarkMode().isDark.value, noSlides.useIsSlideActive().value]).toEqual([false, true])
  expect(noSlides.useSlideContext).toThrow('there is no slide here')
})
