import { watchEffect } from 'vue'
import { audienceTag } from '../../../stage/protocol/presentation.ts'
import { room } from '../../../ui/room/room-state.ts'
import { isRestored } from './page-load.ts'

/** True if a shared server sent this page without the parts that only a presenter gets, such as a plan's notes. */
export const isAudiencePage = document.querySelector(`meta[name="${audienceTag}"]`) !== null

/**
 * Reloads a window that may present but has the audience's page, because the presenter signed in later or followed a
 * link from another site. A reloaded page first needs a refusal, so a browser that withholds the cookie can't loop.
 */
export function reloadAfterSignIn(): void {
  if (!isAudiencePage) return
  let mayReload = !isRestored()
  watchEffect(() => {
    if (room.isRefused.value) mayReload = true
    if (room.leads.value && mayReload) location.reload()
  })
}
