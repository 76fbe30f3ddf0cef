import { expect, test, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { assembleSlides } from '../../../../course/decks/assemble-slides.ts'
import { identifySlides } from '../../../../course/decks/slide-ids.ts'
import { lecturePlaceKey, readLastPlace, saveLastPlace } from '../../../../ui/page/last-place.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { settle } from '../../../ui/support/page.ts'

const course = identifySlides(
  [{ id: 'cover' }, { id: 'star', module: 'a' }, { id: 'push', module: 'b' }, { id: 'pull', aliases: 'poll' }].map(
    (frontmatter) => ({ title: frontmatter.id, frontmatter }),
  ),
)
const routes = [
  { name: 'decks', path: '/decks' },
  { name: 'play', path: '/:no([^/]+/[^/]+|[^/]+)' },
  { name: 'presenter', path: '/presenter/:no(.+)' },
  { name: 'NotFound', path: '/:pathMatch(.*)*' },
].map((route) => ({ ...route, component: {} }))

/** The plan `talk` shows only the module `b`. */
async function open(address: string, chosenPlan?: 'talk') {
  const loadAgain = vi.fn(async () => false)
  mockModules({
    '/ui/room/offered-plans.ts': { offeredPlans: ['talk'], canChooseSlides: true, chosenPlan },
    '/slides/theme/deck/page-load.ts': { loadAgain, isRestored: () => false },
  })
  const { routeBySlideId } = await import('../../../../slides/theme/deck/slide-addresses.ts')
  const router = createRouter({ history: createMemoryHistory(), routes })
  routeBySlideId(router, assembleSlides(course, chosenPlan === undefined ? '' : 'b'), course)
  await router.push(address)
  return { router, route: router.currentRoute, loadAgain }
}

test.each([
  ['/b/pull', '/b/pull'],
  ['/3?clicks=2', '/b/push?clicks=2'],
  ['/presenter/2', '/presenter/a/star'],
  ['/b/poll', '/b/pull'],
  ['/b', '/b/push'],
  ['/2?module=b', '/b/pull'],
])('%s opens %s', async (address, expected) => {
  expect((await open(address)).route.value.fullPath).toBe(expected)
})

test('the address stays readable when only the click changes', async () => {
  const { router, route } = await open('/b/pull')
  await router.replace({ query: { clicks: 1 } })
  expect(route.value.fullPath).toBe('/b/pull?clicks=1')
})

test('an unknown id opens the error page instead of another slide', async () => {
  expect((await open('/b/gone')).route.value).toMatchObject({ name: 'NotFound', path: '/b/gone' })
})

test('moving within a plan keeps the plan in the address that Continue opens', async () => {
  const { router } = await open('/1?plan=talk', 'talk')
  await router.push('/2')
  expect(readLastPlace()).toEqual({ kind: 'slide', path: '#/b/pull?plan=talk', label: 'pull', number: 2 })
})

test("a self-paced visitor's place survives opening the cover, or slides without captions", async () => {
  for (const address of ['/2?captions=on', '/1?captions=on', '/1']) await open(address, 'talk')
  expect(readLastPlace(lecturePlaceKey).path).toBe('#/b/pull?plan=talk&captions=on')
})

test.each([2, 30])('Continue opens the nearest slide if slide %i has left the plan', async (number) => {
  saveLastPlace({ kind: 'slide', path: '#/a/star?plan=talk', label: 'star', number })
  expect((await open('/a/star?plan=talk', 'talk')).route.value.fullPath).toBe('/b/pull?plan=talk')
})

test.each([
  ['/decks', undefined, '/1?plan=talk', '/1?plan=talk'],
  ['/decks', 'talk', '/b/pull', '/b/pull'],
  ['/1', 'talk', '/a/star', '/a/star?module=a'],
] as const)('from %s (plan: %s), %s loads other slides', async (from, plan, to, loaded) => {
  const { router, loadAgain } = await open(from, plan)
  await router.push(to)
  expect(loadAgain.mock.calls).toEqual([[loaded]])
})

test('a link to a slide keeps the presenter view open', async () => {
  const { router, route } = await open('/presenter/a/star')
  const { followLinks } = await import('../../../../slides/theme/deck/slide-addresses.ts')
  followLinks(router, assembleSlides(course, ''))
  document.body.innerHTML = '<a href="#/b/poll"><b>Pull</b></a>'
  document.querySelector('b').click()
  await settle()
  expect(route.value.fullPath).toBe('/presenter/b/pull')
})

test.each([
  ['b/poll', 'b/push-2', 'b/pull-2'],
  ['b/pull', 'a/star', 'b/pull'],
  ['b/pull-2', 'b/push', 'b/pull-2'],
  ['4', 'b/push-2', 'b/pull'],
])('if a module is repeated, a link to %s on %s leads to %s', async (no, from, expected) => {
  const { findLinked } = await import('../../../../slides/theme/deck/slide-addresses.ts')
  const once = assembleSlides(course, '')
  const slides = [...once, ...once.slice(2).map((slide) => ({ ...slide, id: `${slide.id}-2`, round: 2 }))]
  const origin = slides.find(({ id }) => id === from)
  expect(findLinked({ params: { no }, query: {} }, origin, slides).id).toBe(expected)
})

test.each([
  ['', [null, null]],
  ['<link rel="canonical" href="https://b.example/">', ['https://b.example/#/b/push', 'https://b.example/read/']],
])('in a PDF, a slide has one bookmark, and links lead to its first page or to the site (%#)', async (head, urls) => {
  document.head.innerHTML = head
  const { router } = await open('/1')
  const { preparePdf } = await import('../../../../slides/theme/deck/prepare-pdf.ts')
  const hrefs = ['#/b/poll', '#2', '#/b/push', './read/', 'plan-files/a.pdf', 'https://a.example/']
  const page = (id: string, content = '') => `<div id="${id}" class="print-slide-container"><h1>A</h1>${content}</div>`
  const links = hrefs.map((href) => `<a href="${href}"></a>`).join('')
  document.body.innerHTML = page('002-01', links) + page('004-01') + page('004-02')
  preparePdf(router, assembleSlides(course, ''))
  const attributes = (selector: string, name: string) =>
    Array.from(document.querySelectorAll(selector), (element) => element.getAttribute(name))
  expect(attributes('[role=heading] > [role=img]', 'aria-label')).toEqual(['star', 'pull'])
  expect(attributes('h1', 'role')).toEqual(['none', 'none', 'none'])
  expect(attributes('a', 'href')).toEqual(['#004-01', '#002-01', ...urls, null, 'https://a.example/'])
})
