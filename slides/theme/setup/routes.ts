import Play from '@slidev/client/pages/play.vue'
import { defineRoutesSetup } from '@slidev/types'
import type { RouteLocation, RouteRecordRaw } from 'vue-router'
import { offeredPlans } from '../../../ui/room/offered-plans.ts'
import { isServed } from '../../../ui/room/served.ts'

/** Matches a number, or an id such as `03-gossip/fanout`. */
const slideParameter = ':no([^/]+/[^/]+|[^/]+)'

const changedRoutes = new Map<unknown, object>([
  // Slidev loads this page lazily, which delays the first slide by a round trip.
  ['play', { path: `/${slideParameter}`, component: Play }],
  ['presenter', { path: `/presenter/${slideParameter}`, component: () => import('../presenter/PresenterView.vue') }],
  // Slidev's editors overwrite an author's changes, so the theme has none.
  ['notes-edit', { redirect: '/notes' }],
  ['NotFound', { component: () => import('../pages/MissingSlide.vue') }],
])

/** A published site has its start page in index.html. If there's nothing to choose, both paths open the slides. */
function startRoutes(): RouteRecordRaw[] {
  const component = () => import('../pages/StartPage.vue')
  const hasChoice = offeredPlans.length > 0
  return [
    hasChoice && isServed ? { name: 'start', path: '/', component } : { path: '/', redirect: { path: '/1' } },
    hasChoice
      ? { name: 'decks', path: '/decks', component, props: { listsDecks: true } }
      : { path: '/decks', redirect: { path: '/1' } },
  ]
}

/** Slidev leaves these out of a build, but `peerlab export` prints the built decks. */
const printRoutes = [
  { name: 'print', path: '/print', component: () => import('@slidev/client/pages/print.vue') },
  { path: '/presenter/print', component: () => import('@slidev/client/pages/presenter/print.vue') },
]

const searchProps = ({ query }: RouteLocation): object => ({ initialSearch: query['search'] })

/** Replaces some of Slidev's pages, and adds the pages that aren't slides. */
export default defineRoutesSetup((routes) => [
  ...routes.filter(({ path }) => path !== '').map((route) => ({ ...route, ...changedRoutes.get(route.name) })),
  ...startRoutes(),
  ...printRoutes.filter(({ path }) => !routes.some((route) => route.path === path)),
  // The optional suffix describes a run. See `toLink`.
  { name: 'playground', path: '/playground/:run(.*)*', component: () => import('../pages/PlaygroundPages.vue') },
  { name: 'glossary', path: '/glossary', component: () => import('../pages/Glossary.vue'), props: searchProps },
  { name: 'systems', path: '/systems', component: () => import('../pages/FieldGuide.vue'), props: searchProps },
])
