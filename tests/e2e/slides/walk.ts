import type { Page } from 'playwright-core'
import { byWcag, seriousFaults } from '../support/axe.ts'
import type { Scheme } from '../support/visitor.ts'

/** What was found on a slide of the built course. */
export interface Walked {
  /** How far it stands past its lower and its right edge, in px. */
  readonly down: number
  readonly right: number
  /** What keeps people out: see {@link seriousFaults}. */
  readonly faults: readonly string[]
  /** Undefined where the slide has no demo. */
  readonly demo: WalkedDemo | undefined
}

export interface WalkedDemo {
  /** What stands in the place of its run. */
  readonly problem: string | undefined
  /** Whether time went on after a click on Play, stood still after the next one, and went where the scrubber was put. */
  readonly plays: boolean
  readonly pauses: boolean
  readonly scrubs: boolean
}

/**
 * Goes to a slide, looks at it, and plays, pauses and scrubs its demo. All of it happens in the page: hundreds of slides
 * would otherwise wait for thousands of messages. It is text because the types of a page are not those of the tests.
 */
const script = (slide: number, scheme: Scheme): string => `(async () => {
  const frame = () => new Promise((done) => requestAnimationFrame(done))
  // Not frame by frame: each frame takes processor time from the run that is being computed.
  const until = async (isSo) => {
    let wake
    const observer = new MutationObserver(() => wake())
    observer.observe(document, { subtree: true, childList: true, attributes: true })
    while (!isSo()) await new Promise((done) => (wake = done))
    observer.disconnect()
  }
  location.hash = '#/${slide}'
  const own = () => document.querySelector('.slidev-page-${slide}')
  const layout = () => own()?.querySelector('.slidev-layout')
  await until(() => layout()?.checkVisibility() && document.documentElement.classList.contains('${scheme}'))
  await frame()
  await document.fonts.ready
  const demo = layout().querySelector('.demo, .compare')
  let played
  if (demo !== null) {
    const problem = () => demo.querySelector('[role=alert]')?.textContent?.trim()
    await until(() => demo.getAttribute('aria-busy') === 'false' || problem() !== undefined)
    await frame()
    const scrubber = demo.querySelector('.scrubber')
    const [play, end, time] = [demo.querySelector('.play'), () => Number(scrubber.max), () => Number(scrubber.value)]
    played = { problem: problem(), plays: true, pauses: true, scrubs: true }
    if (played.problem === undefined && end() > 0) {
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
  }
  // Vue removes a far slide some frames later. If it were put aside then, it would come back and stay for ever.
  await until(() => document.querySelector('#slideshow > [class*=leave-active]') === null)
  const [frameBox, box] = [own(), layout()]
  // axe reads the whole page for each slide: its neighbors, which are ready but hidden, step aside meanwhile.
  // So does the empty layer for drawings: axe does not judge the contrast of text that something covers.
  const back = [...document.querySelectorAll('[class*=slidev-page-], #slide-content > svg')]
    .filter((other) => other !== frameBox)
    .map((other) => {
      const place = document.createComment('')
      other.replaceWith(place)
      return () => place.replaceWith(other)
    })
  // It would also read the hundreds of links to scripts, which have done their work.
  for (const link of document.querySelectorAll('link[rel=modulepreload]')) link.remove()
  const faults = await (${seriousFaults(byWcag)})(box)
  back.forEach((put) => put())
  return {
    down: Math.max(box.scrollHeight, box.offsetHeight) - frameBox.clientHeight,
    right: Math.max(box.scrollWidth, box.offsetWidth) - frameBox.clientWidth,
    faults,
    demo: played,
  }
})()`

/** @param scheme the one that the page was told to have: it follows a moment later */
export async function walk(page: Page, slide: number, scheme: Scheme): Promise<Walked> {
  return await page.evaluate<Walked>(script(slide, scheme))
}
