import { slides } from '#slidev/slides'
import { disableBuiltinSync, onSharedUpdate } from '@slidev/client'
import { watch } from 'vue'
import type { RouteLocationNormalized, Router } from 'vue-router'
import { demoEntry, slidePositionEntry, type SlidePosition } from '../../../stage/protocol/messages.ts'
import { namesSlide, selectionQuery } from './choose-slides.ts'
import { isRestored } from './page-load.ts'
import type { CourseSlide } from './plan.ts'
import { viewPath } from './slide-addresses.ts'
import { isAhead, isSame, startsOver } from './slide-position.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isProxied } from '../../../ui/room/served.ts'
import { shareDarkMode } from './share-dark-mode.ts'
import { shareState } from './share-state.ts'

/** Slidev uses this placeholder until it has rendered a slide and counted its clicks, and then corrects the URL. */
const unknownClicks = 999_999

const presenterRoutes = ['presenter', 'notes', 'overview', 'entry']

/** A proxy's WebSocket may never connect, so the server puts that refusal in the page. */
const isRefused = (): boolean => isProxied || room.isRefused.value

/**
 * Keeps this window on the session's current slide and click, starting with the first render. A presenter window
 * updates the session only when the user navigates or opens a slide's URL, never when it reloads or follows.
 *
 * This replaces Slidev's built-in sync, in which every new window pulls all the others to its own slide.
 */
export async function syncSlidePosition(router: Router): Promise<void> {
  disableBuiltinSync()
  /** The position that this window is navigating to in order to follow the session. */
  let followed: SlidePosition | undefined

  async function follow(position: SlidePosition): Promise<void> {
    const { name } = router.currentRoute.value
    if (name === 'play' || name === 'presenter' || name === 'start') await showSlide(position)
  }

  async function showSlide(position: SlidePosition): Promise<void> {
    const { name, query } = router.currentRoute.value
    followed = position
    await router.replace({
      path: name === 'presenter' && room.leads.value ? `/presenter/${position.slide}` : `/${position.slide}`,
      query: { ...query, ...selectionQuery, clicks: position.clicks === 0 ? undefined : position.clicks },
    })
  }

  function publishPosition(route: RouteLocationNormalized): void {
    const position = positionOf(route)
    if (position === undefined || isSame(position, followed)) return
    followed = undefined
    const previous = room.get(slidePositionEntry)
    if (isSame(position, previous)) return
    const demo = demoEntry(position.slide)
    if (startsOver(position, previous) && room.get(demo) !== undefined) room.say(demo, null)
    room.say(slidePositionEntry, { ...position, title: titleOf(position.slide) })
  }

  /** Chooses between the slide in this window's URL and the session's slide. */
  async function arrive(position: SlidePosition | undefined): Promise<void> {
    const route = router.currentRoute.value
    // A projector stays on the start page until the presenter moves in another window.
    if (route.name === 'start') return
    const requested = isRequestedByUser(route) && !isWaitingForSlide ? positionOf(route) : undefined
    if (position === undefined || (requested !== undefined && room.leads.value)) return publishPosition(route)
    await follow(requested === undefined || isAhead(requested, position) ? position : requested)
  }

  await router.isReady()
  const opened = router.currentRoute.value
  /** `/presenter` shows the first slide until the server answers. A press there mustn't move the session to the second. */
  const isWaitingForSlide = positionOf(opened) !== undefined && !namesSlide(opened)
  const initial = room.get(slidePositionEntry)
  // On a slow network, the slides render before the server has said whether this window is a presenter.
  let isArriving = initial === undefined && !room.leads.value
  await arrive(initial)
  router.beforeEach((to) => {
    // A link to `/decks` or `/presenter` names no slide, so it mustn't move the session.
    const session = room.get(slidePositionEntry)
    const fallback = namesSlide(to) ? undefined : positionOf(to)
    if (fallback !== undefined && session !== undefined && !isSame(session, fallback))
      return { path: viewPath(to, String(session.slide)), query: { clicks: session.clicks || undefined } }
    if (!isRefused()) return true
    if (presenterRoutes.includes(String(to.name))) return `/${String(to.params['no'] ?? 1)}`
    return !isAhead(positionOf(to), room.get(slidePositionEntry))
  })
  router.afterEach((to, _from, failure) => {
    if (failure === undefined) publishPosition(to)
  })
  watch(
    () => room.get(slidePositionEntry),
    (next) => {
      if (next !== undefined && !isSame(next, positionOf(router.currentRoute.value)))
        void (isArriving && room.leads.value ? arrive(next) : follow(next))
      isArriving = false
    },
  )
  watch(
    isRefused,
    () => {
      const route = router.currentRoute.value
      if (isRefused() && presenterRoutes.includes(String(route.name)))
        void showSlide(room.get(slidePositionEntry) ?? positionOf(route) ?? { slide: 1, clicks: 0 })
    },
    { immediate: true },
  )
  // The notes-only page has no slide in its route, so it reads the position from Slidev's shared state.
  watch(
    () => room.get(slidePositionEntry),
    (position) => position && onSharedUpdate({ page: position.slide, clicks: position.clicks }),
    { immediate: true },
  )
  shareState()
  shareDarkMode(() => router.currentRoute.value.name === 'play')
}

/**
 * Whether the user opened this slide's URL. It's false for `/` and `/presenter`, which redirect to the first slide, and
 * for a reloaded or restored tab, whose URL may be out of date.
 */
function isRequestedByUser(route: RouteLocationNormalized): boolean {
  return namesSlide(route) && !isRestored()
}

/** Returns undefined if the route isn't a slide or its slide doesn't exist. */
function positionOf({ name, params, query }: RouteLocationNormalized): SlidePosition | undefined {
  const address = params['no']
  const slide = (slides.value as readonly CourseSlide[]).find(
    ({ no, meta }) => no === Number(address) || meta.slide?.frontmatter?.['routeAlias'] === address,
  )?.no
  const clicks = Number(query['clicks'] ?? 0)
  const isSlide = (name === 'play' || name === 'presenter') && slide !== undefined
  return isSlide && clicks !== unknownClicks ? { slide, clicks } : undefined
}

function titleOf(slide: number): string {
  const { title } = slides.value[slide - 1]!.meta.slide as { readonly title?: string }
  return title ?? ''
}
