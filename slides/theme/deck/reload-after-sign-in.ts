import { watchEffect } from 'vue'
import type { RouteLocationResolved, Router } from 'vue-router'
import { planParameter } from '../../../course/decks/deck-link.ts'
import { audienceTag } from '../../../stage/protocol/presentation.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isRestored, loadWithCookie, wasLoadedWithCookie } from './page-load.ts'

/** True if a shared server sent this page without the parts that only a presenter gets, such as a plan's notes. */
export const isAudiencePage = document.querySelector(`meta[name="${audienceTag}"]`) !== null

/**
 * Gets the presenter's page for a window that may present but has the audience's, because the presenter followed a link
 * from another site or signed in later. A second attempt first needs a refusal, so a withheld cookie can't cause a loop.
 * Never resolves if the window is already leaving.
 *
 * @param opened the route in the original URL. The audience's page may have redirected it, since it has no start page.
 */
export async function reloadAfterSignIn(router: Router, opened: RouteLocationResolved): Promise<void> {
  if (!isAudiencePage) return
  await router.isReady() // Firefox would report the view's canceled download as an error.
  // Only the presenter's page can open a plan. Any other link from another site must leave the session in its own.
  const kind = opened.query[planParameter] && !isRestored() ? 'requested' : 'restored'
  let wasRefused = false
  let leaving: Promise<never> | undefined
  watchEffect(() => {
    if (room.isRefused.value) wasRefused = true
    if (!room.leads.value) return
    // A participant's window may be behind, and mustn't take the session back to its own slide.
    if (wasRefused) leaving = loadWithCookie(location.hash.slice(1), 'restored')
    else if (!wasLoadedWithCookie) leaving = loadWithCookie(opened.fullPath, kind)
  })
  await leaving
}
