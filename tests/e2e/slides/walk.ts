import type { Page } from 'playwright-core'
import { wcagTags, seriousViolationsScript } from '../support/axe.ts'
import { collisionsScript, legibilityScript } from './legibility.ts'
import type { Scheme } from '../support/visitor.ts'

/** The result of inspecting one slide of the built course. */
export interface SlideInspection {
  /** The overflow past the bottom and right edges, in pixels. */
  readonly down: number
  readonly right: number
  /** Accessibility violations. See {@link seriousViolationsScript}. */
  readonly faults: readonly string[]
  /** The controls and small text on a demo's last beat, and the texts that collide in a chart. */
  readonly clutter: readonly string[]
  /** Undefined if the slide has no demo. */
  readonly demo: DemoInspection | undefined
}

export interface DemoInspection {
  /** The error that the demo shows instead of a run. */
  readonly problem: string | undefined
  /** Whether the playhead advanced on Play, stopped on Pause, and followed the scrubber. */
  readonly plays: boolean
  readonly pauses: boolean
  readonly scrubs: boolean
}

/**
 * Opens a slide, inspects it, and plays, pauses, and seeks its demo. It all runs inside the page, because hundreds of
 * slides would otherwise need thousands of round trips. It's a string because the tests are compiled without DOM types.
 */
const script = (slide: number, scheme: Scheme): string => `(async () => {
  const frame = () => new Promise((done) => requestAnimationFrame(done))
  // Observe mutations instead of polling every frame, which would take CPU time from the simulation.
  const until = async (condition) => {
    let wake
    const observer = new MutationObserver(() => wake())
    observer.observe(document, { subtree: true, childList: true, attributes: true })
    while (!condition()) await new Promise((done) => (wake = done))
    observer.disconnect()
  }
  location.hash = '#/${slide}'
  const own = () => document.querySelector('.slidev-page-${slide}')
  const layout = () => own()?.querySelector('.slidev-layout')
  await until(() => layout()?.checkVisibility() && document.documentElement.classList.contains('${scheme}'))
  await frame()
  await document.fonts.ready
  const demo = layout().querySelector('.demo, .compare, .incident-board')
  const press = async (key) => {
    for (const type of ['keydown', 'keyup']) document.body.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true }))
    await frame()
  }
  let played
  let clutter = []
  if (demo !== null) {
    const problem = () => demo.querySelector('[role=alert]')?.textContent?.trim()
    await until(() => demo.getAttribute('aria-busy') === 'false' || problem() !== undefined)
    await frame()
    const stage = demo.querySelector('.beat-stage')
    if (stage !== null) await press('c')
    const scrubber = demo.querySelector('.scrubber')
    const [play, end, time] = [demo.querySelector('.play'), () => Number(scrubber.max), () => Number(scrubber.value)]
    played = { problem: problem(), plays: true, pauses: true, scrubs: true }
    // An incident's dashboard has no playback.
    if (played.problem === undefined && !demo.matches('.incident-board') && end() > 0) {
      // Some demos open at their end, and play from the beginning.
      const opened = time()
      play.click()
      for (let i = 0; i < 600 && time() === opened; i++) await frame()
      played.plays = time() !== opened
      if (time() < end()) play.click()
      await frame()
      const paused = time()
      await frame()
      await frame()
      played.pauses = time() === paused
      scrubber.value = String(end() / 2)
      scrubber.dispatchEvent(new Event('input', { bubbles: true }))
      await frame()
      played.scrubs = Math.abs(time() - end() / 2) <= end() / 1000
    }
    if (demo.matches('.incident-board') && played.problem === undefined) {
      if (Number(demo.dataset.beatsLeft) > 0) {
        location.hash = '#/${slide}?clicks=' + demo.dataset.beatsLeft
        await until(() => demo.dataset.beatsLeft === '0')
      }
      await frame()
      clutter = (${legibilityScript})(layout())
    }
    if (stage !== null && played.problem === undefined) {
      await press('0')
      // One click per beat, and one to skip to the end of the last.
      for (let i = 0; i <= Number(stage.dataset.beats) && stage.dataset.finished !== 'true'; i++) {
        stage.querySelector('.beat-buttons button').click()
        await frame()
      }
      await frame()
      clutter = stage.dataset.finished === 'true' ? (${legibilityScript})(layout()) : ['the last beat never ended']
    }
  }
  // Vue removes a distant slide a few frames later. If it were detached then, restoring it would leak it forever.
  await until(() => document.querySelector('#slideshow > [class*=leave-active]') === null)
  const [frameBox, box] = [own(), layout()]
  // axe scans the entire page, so temporarily detach the preloaded neighboring slides. Detach the empty drawing
  // layer too, because axe doesn't check the contrast of covered text.
  const back = [...document.querySelectorAll('[class*=slidev-page-], #slide-content > svg')]
    .filter((other) => other !== frameBox)
    .map((other) => {
      const place = document.createComment('')
      other.replaceWith(place)
      return () => place.replaceWith(other)
    })
  // It would also scan hundreds of preload links that are no longer needed.
  for (const link of document.querySelectorAll('link[rel=modulepreload]')) link.remove()
  const faults = await (${seriousViolationsScript(wcagTags)})(box)
  back.forEach((put) => put())
  return {
    down: Math.max(box.scrollHeight, box.offsetHeight) - frameBox.clientHeight,
    right: Math.max(box.scrollWidth, box.offsetWidth) - frameBox.clientWidth,
    faults,
    clutter: [...clutter, ...(${collisionsScript})(box)],
    demo: played,
  }
})()`

/** @param scheme The color scheme that was set on the page. We wait for it to take effect. */
export async function walk(page: Page, slide: number, scheme: Scheme): Promise<SlideInspection> {
  return await page.evaluate<SlideInspection>(script(slide, scheme))
}
