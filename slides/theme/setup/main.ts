import { slides } from '#slidev/slides'
import { defineAppSetup } from '@slidev/types'
import { START_LOCATION } from 'vue-router'
import { captionsOn, captionsParameter } from '../../../course/decks/deck-link.ts'
import { scenarioList } from '../../../course/modules/scenario-list.ts'
import { scenarioTag } from '../../../stage/protocol/messages.ts'
import { watchAlone } from '../captions/watch-alone.ts'
import { needsOtherSession, switchSession } from '../deck/choose-slides.ts'
import { loadNotes } from '../deck/load-notes.ts'
import { connectToStage } from '../../../ui/room/connect-to-stage.ts'
import { connectWindows } from '../../../ui/room/connect-windows.ts'
import { syncSlidePosition } from '../deck/sync-slide-position.ts'
import { blurAfterPointerUse } from '../deck/blur-after-pointer-use.ts'
import { chosenPlan } from '../../../ui/room/offered-plans.ts'
import { joinRoom, room } from '../../../ui/room/room-state.ts'
import { isServed, presentationId } from '../../../ui/room/served.ts'
import { workshop } from '../../../ui/room/workshop.ts'
import { reloadAfterOutage } from '../deck/reload-after-outage.ts'
import { reloadAfterSignIn } from '../deck/reload-after-sign-in.ts'
import { reloadOnNewSlides } from '../deck/reload-on-new-slides.ts'
import { selectSlides } from '../deck/select-slides.ts'
import { slidevHost } from '../deck/slidev-host.ts'
import { hostKey } from '../../../ui/page/host.ts'
import { sessionMap } from '../../../ui/page/session-map.ts'
import { viewsKey } from '../../../ui/views/views-key.ts'
import { lazyViewsOf, loadViews } from '../../lazy-views.ts'

export default defineAppSetup(async ({ app, router }) => {
  // Over plain HTTP, browsers ignore the server's opener policy, so the site that opened this window could navigate it.
  if (isServed) window.opener = null
  app.provide(hostKey, slidevHost).provide(viewsKey, lazyViewsOf)
  const opened = router.resolve(router.options.history.location)
  if (needsOtherSession(opened)) await switchSession(opened)
  // Slidev's dev server shows the deck as written, unless a module or workshop was selected.
  if (presentationId !== '' || import.meta.hot === undefined) selectSlides(router)
  loadNotes(router)
  reloadAfterOutage()
  // The playground starts a run immediately, and any slide may look up a custom scenario.
  if (/\/playground\b/.test(location.href) || hasCustomScenarios()) await loadSimulator()
  blurAfterPointerUse()
  // `peerlab rehearse` reads the slide count from here.
  document.documentElement.dataset['slides'] = String(slides.value.length)
  const wantsCaptions = (): boolean => {
    const { name, query } = router.currentRoute.value === START_LOCATION ? opened : router.currentRoute.value
    return workshop?.hasCaptions === true && name === 'play' && query[captionsParameter] === captionsOn
  }
  const ownState = sessionMap(`peerlab.own-state:${chosenPlan ?? presentationId}`)
  await joinRoom(watchAlone(isServed ? connectToStage : connectWindows, wantsCaptions, ownState))
  reloadOnNewSlides()
  // Slidev's dev server keeps an author's windows in sync on its own.
  if (isServed && import.meta.hot === undefined) await syncSlidePosition(router)
  // A link's slide has now reached the session, which the window follows once it has signed in.
  await reloadAfterSignIn(router, opened)
  // Preload the simulator and its views so that jumping to a demo is fast. Wait until the first slide has been painted,
  // so that we don't delay it.
  new MutationObserver((_changes, observer) => {
    if (document.querySelector('.slidev-layout') === null) return
    observer.disconnect()
    requestAnimationFrame(() =>
      setTimeout(() => {
        void loadSimulator()
        void import('../../../ui/demo/Demo.vue')
        void loadViews()
        // The toolbar's Presenter Mode button has to work while the server is down.
        if (isServed && room.leads.value) void import('../presenter/PresenterView.vue')
      }),
    )
  }).observe(document, { childList: true, subtree: true })
})

function hasCustomScenarios(): boolean {
  return Object.keys(scenarioList).length > 0 || document.querySelector(`meta[name="${scenarioTag}"]`) !== null
}

/** Registers the custom scenarios and starts a worker. The imports are dynamic to keep the engine off the first slide. */
async function loadSimulator(): Promise<void> {
  const [{ prepareWorker }, { loadServedScenario }] = await Promise.all([
    import('../../../ui/player/idle-worker.ts'),
    import('../../../ui/player/custom-scenarios.ts'),
  ])
  prepareWorker()
  void loadServedScenario()
}
