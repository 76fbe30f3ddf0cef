import type { Page } from 'playwright-core'

/** How one slide went. Times are real ones, in ms. */
export interface PlayedSlide {
  readonly number: number
  readonly title: string
  /** From the key press until the slide stands. */
  readonly shown: number
  /** From then until its demo has its run; undefined where there is no demo. */
  readonly ready: number | undefined
  /** While the demo played; undefined where there is none, or its run is over at once. */
  readonly framesPerSecond: number | undefined
  /** What stands on the slide in the place of a run. */
  readonly problem: string | undefined
}

/** A demo that has not played to its end after so long is stopped: the rehearsal has seen enough of it. */
const longest = 12_000

/**
 * Shows a slide and plays its demo, as a leader does. It runs in the page, so that no time is lost on the way, and is text
 * because the types of a page are not those of this program.
 */
const play = (number: number): string => `(async () => {
  const frame = () => new Promise((done) => requestAnimationFrame(done))
  const until = async (isSo) => { while (!isSo()) await frame() }
  const isVisible = (element) => element?.checkVisibility() ?? false
  const began = performance.now()
  location.hash = '#/${number}'
  const slide = () => document.querySelector('.slidev-page-${number} .slidev-layout')
  await until(() => isVisible(slide()))
  await frame()
  const shown = performance.now() - began
  const title = slide().querySelector('h1')?.textContent?.trim() ?? ''
  const demo = slide().querySelector('.demo, .compare')
  if (demo === null) return { number: ${number}, title, shown }
  const problem = () => demo.querySelector('[role=alert]')?.textContent?.trim()
  await until(() => demo.getAttribute('aria-busy') === 'false' || problem() !== undefined)
  const ready = performance.now() - began - shown
  if (problem() !== undefined) return { number: ${number}, title, shown, ready, problem: problem() }
  const scrubber = demo.querySelector('.scrubber')
  const isOver = () => Number(scrubber.value) >= Number(scrubber.max)
  if (isOver()) return { number: ${number}, title, shown, ready }
  demo.querySelector('.play').click()
  const start = performance.now()
  let frames = 0
  while (!isOver() && performance.now() - start < ${longest}) {
    await frame()
    frames++
  }
  const framesPerSecond = (1000 * frames) / (performance.now() - start)
  if (!isOver()) demo.querySelector('.play').click()
  return { number: ${number}, title, shown, ready, framesPerSecond, problem: problem() }
})()`

export async function playSlide(page: Page, number: number): Promise<PlayedSlide> {
  return await page.evaluate<PlayedSlide>(play(number))
}

/** How many slides are shown. */
export async function countSlides(page: Page): Promise<number> {
  return await page.evaluate<number>('Number(document.documentElement.dataset.slides)')
}
