/** Makes a slide's id its address. A number, an alias, or a module's ID redirects to that address. */
import { START_LOCATION, type RouteLocationNormalized, type RouteLocationRaw, type Router } from 'vue-router'
import { inSameRound, type ShownSlide } from '../../../course/decks/assemble-slides.ts'
import { captionsParameter, moduleParameter } from '../../../course/decks/deck-link.ts'
import { findSlide, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import { lecturePlaceKey, readLastPlace, saveLastPlace } from '../../../ui/page/last-place.ts'
import { canChooseSlides } from '../../../ui/room/offered-plans.ts'
import { isServed } from '../../../ui/room/served.ts'
import { hasSelection, needsOtherSlides, selectionQuery } from './choose-slides.ts'
import { isRestored, loadAgain } from './page-load.ts'

type Route = RouteLocationNormalized

/** Returns a slide's id, or its number if the id is the path of another page, as in a deck named `playground`. */
export function slideAddress(router: Router, slide: ShownSlide, slides: readonly ShownSlide[]): string {
  return router.resolve(`/${slide.id}`).name === 'play' ? slide.id : String(slides.indexOf(slide) + 1)
}

/** Call this before the router's first navigation reaches its guards. */
export function routeBySlideId(router: Router, slides: readonly ShownSlide[], course: readonly DeckSlide[]): void {
  function redirect(to: Route, slide: ShownSlide): RouteLocationRaw | true {
    const address = slideAddress(router, slide, slides)
    // The router escapes the id's slash when only the query changes.
    const hasAddress = to.params['no'] === address && !/%2F/i.test(to.path)
    if (hasAddress && Object.entries(selectionQuery).every(([name, value]) => to.query[name] === value)) return true
    return { path: viewPath(to, address), query: { ...to.query, ...selectionQuery }, ...replaceIfTyped(to) }
  }

  function openMissing(to: Route): RouteLocationRaw | true | Promise<never> {
    const address = String(to.params['no'])
    // Slidev opens the nearest slide for these.
    if (/^\d+$|^index\.html$/.test(address)) return true
    // If an update has removed the visitor's slide, they continue at the one that took its number.
    const saved = [readLastPlace(), readLastPlace(lecturePlaceKey)].find((place) => place?.path === `#${to.fullPath}`)
    if (saved !== undefined) return redirect(to, slides[(saved.number ?? 1) - 1] ?? slides.at(-1)!)
    const module = findSlide(course, address, '')?.module
    if (canChooseSlides && module && module !== to.query[moduleParameter])
      return loadAgain(router.resolve({ path: to.path, query: { [moduleParameter]: module } }).fullPath)
    return { name: 'NotFound', params: { pathMatch: address.split('/') }, ...replaceIfTyped(to) }
  }

  /** A typed address is already in the history, where Back would only run into its redirect again. */
  function replaceIfTyped({ fullPath }: Route): { replace?: true } {
    return router.options.history.location === fullPath ? { replace: true } : {}
  }

  router.beforeEach((to, from) => {
    if (!isSlideView(to)) return true
    const isFirst = from === START_LOCATION
    const staysInPresentation = isFirst || (isSlideView(from) && !hasSelection(to.query))
    if (!staysInPresentation && needsOtherSlides(to)) return loadAgain(to.fullPath)
    const slide = findAddressed(to, slides)
    if (slide !== undefined) return redirect(to, slide)
    // A restored window is about to follow the session, so it doesn't matter that its slide is gone.
    return isFirst && isServed && isRestored() ? redirect(to, slides[0]!) : openMissing(to)
  })
  router.afterEach((to, _from, failure) => {
    const slide = failure === undefined && isSlideView(to) ? findAddressed(to, slides) : undefined
    if (slide === undefined || !canChooseSlides) return
    const number = slides.indexOf(slide) + 1
    const captions = to.query[captionsParameter]
    // Merely opening the lecture again mustn't lose the visitor's place.
    if (captions && number === 1) return
    const query = { ...selectionQuery, [captionsParameter]: captions }
    const { fullPath } = router.resolve({ path: `/${String(to.params['no'])}`, query })
    const label = String(slide.source.frontmatter['asks'] ?? slide.title)
    const place = { kind: 'slide', path: `#${fullPath}`, label, number } as const
    saveLastPlace(place)
    if (captions) saveLastPlace(place, lecturePlaceKey)
  })
}

/** Keeps a click on a link, on a slide or in the notes, within the presenter view and within a repeated module. */
export function followLinks(router: Router, slides: readonly ShownSlide[]): void {
  function follow(event: MouseEvent): void {
    const href = (event.target as Element).closest('a:not([target])')?.getAttribute('href')
    const isModified = event.ctrlKey || event.metaKey || event.shiftKey
    const from = router.currentRoute.value
    if (!isSlideView(from) || isModified || href?.startsWith('#/') !== true) return
    const to = router.resolve(href.slice(1))
    if (to.name !== 'play') return
    const slide = findLinked(to, findAddressed(from, slides), slides)
    const isElsewhere = slide !== findAddressed(to, slides)
    if (!isElsewhere && from.name !== 'presenter') return
    event.preventDefault()
    const address = isElsewhere ? slideAddress(router, slide!, slides) : to.path.slice(1)
    void router.push({ path: viewPath(from, address), query: to.query })
  }
  // Slidev's <Link> navigates in its own listener, unless an earlier one has prevented the default.
  document.addEventListener('click', follow, { capture: true })
}

/** Returns the slide that a link on another slide leads to. */
export function findLinked(
  to: Pick<Route, 'params' | 'query'>,
  from: ShownSlide | undefined,
  slides: readonly ShownSlide[],
): ShownSlide | undefined {
  const slide = findAddressed(to, slides)
  return slide === undefined || /^\d+$/.test(String(to.params['no'])) ? slide : inSameRound(slide, from, slides)
}

const isSlideView = ({ name }: Route): boolean => name === 'play' || name === 'presenter'

/** Returns the path of a slide in the same view as a route: the presenter's, or the audience's. */
export const viewPath = ({ name }: Route, address: string): string =>
  name === 'presenter' ? `/presenter/${address}` : `/${address}`

/** Returns the slide that a route names by its number, its id, an alias, or its module. */
export function findAddressed(
  { params, query }: Pick<Route, 'params' | 'query'>,
  slides: readonly ShownSlide[],
): ShownSlide | undefined {
  const address = String(params['no'])
  if (/^\d+$/.test(address)) {
    // In a link to a module's deck, the number counts that deck's slides.
    const deck = slides.filter(({ source }) => source.module === query[moduleParameter])
    return deck.find(({ source }) => source.number === Number(address)) ?? deck[0] ?? slides[Number(address) - 1]
  }
  return (
    slides.find(({ id }) => id === address) ??
    slides.find(({ aliases, source }) => aliases.includes(address) || source.frontmatter['routeAlias'] === address) ??
    slides.find(({ source, isHook }) => source.module === address && isHook !== true)
  )
}
