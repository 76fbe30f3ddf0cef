import { expect, test, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { assembleSlides } from '../../../../course/decks/assemble-slides.ts'
import { identifySlides } from '../../../../course/decks/slide-ids.ts'
import { readLastPlace } from '../../../../ui/page/last-place.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'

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
  expect(readLastPlace()).toEqual({ kind: 'slide', path: '#/b/pull?plan=talk', label: 'pull' })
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
