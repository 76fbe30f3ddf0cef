/** So many slides before and after the one that is shown are kept ready. */
const reach = 4

/**
 * Slidev mounts every slide of a deck three seconds after it has come up, and keeps them all. In a course of nearly three
 * hundred slides, a third of them with a demo, that is thirty thousand elements and a stage that stutters. Here only the
 * neighbors of the slide are there; a demo that was left far behind is made again, at the moment that the room has.
 */
export function nearbySlidesPlugin() {
  return {
    name: 'peerlab:nearby-slides',
    enforce: 'pre' as const,
    transform(code: string, id: string): string | undefined {
      const [, file = ''] = /\/@slidev\/client\/(?:internals|pages)\/(\w+)\.vue$/.exec(id) ?? []
      return changes[file]?.reduce((text, [before, after]) => {
        const changed = text.replace(before, after)
        if (changed !== text) return changed
        throw new Error(`${id} has no "${before}": look how this version of Slidev keeps its slides`)
      }, code)
    },
  }
}

const changes: { readonly [file: string]: readonly (readonly [before: string, after: string])[] } = {
  SlidesShow: [
    [
      'function preloadRoute(',
      `const isNear = (route: SlideRoute) => Math.abs(route.no - currentSlideRoute.value.no) <= ${reach}\n\nfunction preloadRoute(`,
    ],
    ['routes.forEach(preloadRoute)', 'routes.filter(isNear).forEach(preloadRoute)'],
    ['r.meta?.__preloaded ||', '(r.meta?.__preloaded && isNear(r)) ||'],
  ],
  // The list of slides, on the key `o`: those that are in sight, from the one that is shown on.
  QuickOverview: [
    ['<SlideWrapper', '<WhenSeen :is-first="route.no === currentSlideNo"><SlideWrapper'],
    ['render-context="overview"\n              />', 'render-context="overview"\n              /></WhenSeen>'],
  ],
  // The page at `/overview`. Mounting all of its slides at once freezes the tab for minutes.
  overview: [
    ['<SlideWrapper', '<WhenSeen><SlideWrapper'],
    ['<DrawingPreview', '</WhenSeen><DrawingPreview'],
  ],
}
