import type { Router } from 'vue-router'

const siteTitle = 'Peerlab'
const startRoutes = new Set<unknown>(['start', 'decks'])

/**
 * Names the browser's tab after the plan, except on the start page. Slidev sets the title from the build whenever the
 * view changes.
 */
export function keepTitle(router: Router, title: string): void {
  let applied: string | undefined
  const apply = (): void => {
    if (startRoutes.has(router.currentRoute.value.name)) {
      if (document.title !== siteTitle) document.title = siteTitle
    } else if (document.title !== applied) {
      document.title = document.title.replace(/Peerlab.*/, () => title)
      applied = document.title
    }
  }
  apply()
  router.afterEach(apply)
  new MutationObserver(apply).observe(document.head, { childList: true, characterData: true, subtree: true })
}
