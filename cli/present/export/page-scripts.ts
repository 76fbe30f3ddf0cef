/** The rendering status of the print page. Each list contains unique slide numbers. */
export interface PrintStatus {
  /** The number of pages. A quiz, a demo, or a slide with click steps may have several. */
  readonly pages: number
  /** Slides that are still loading, or whose demos are still running. */
  readonly unfinished: readonly number[]
  /** Slides where a demo shows an error instead of a run. */
  readonly broken: readonly number[]
  /** Slides where a demo doesn't specify a frame, and so shows time 0. */
  readonly unframed: readonly number[]
}

/**
 * Evaluates to a `PrintStatus`. A slide has loaded once its layout exists. A demo is ready once its run is available.
 * A slide's element ID starts with its number, as in `012-01`. It's a string because this program has no DOM types.
 */
export const printStatusScript = `(() => {
  const slides = [...document.querySelectorAll('.print-slide-container')]
  const demosOf = (slide) => [...slide.querySelectorAll('.demo, .compare, .incident-board')]
  const isBroken = (demo) => demo.querySelector('[role=alert]') !== null
  const hasRun = (demo) => demo.getAttribute('aria-busy') !== 'true'
  const isFinished = (slide) =>
    slide.querySelector('.slidev-layout') !== null &&
    slide.querySelector('.arena:empty') === null &&
    demosOf(slide).every((demo) => isBroken(demo) || hasRun(demo))
  const numbers = (some) => [...new Set(some.map((slide) => Number.parseInt(slide.id, 10)))]
  const having = (predicate) => numbers(slides.filter((slide) => demosOf(slide).some(predicate)))
  return {
    pages: slides.length,
    unfinished: numbers(slides.filter((slide) => !isFinished(slide))),
    broken: having(isBroken),
    unframed: having((demo) => !demo.matches('.incident-board, .has-beats, [data-frame]')),
  }
})()`

/** Changes for as long as any slide is making progress. */
export interface PrintProgress extends Pick<PrintStatus, 'pages' | 'unfinished'> {
  readonly loaded: number
  /** A simulation reports to the page after each slice of its events. */
  readonly workerMessages: number
}

/** Evaluates to a `PrintProgress` as JSON, or to false if that's the same as `previous`. */
export const progressScript = (previous: string): string => `(({ pages, unfinished }) => {
  const loaded = document.querySelectorAll('.slidev-layout').length
  const progress = JSON.stringify({ pages, unfinished, loaded, workerMessages: window.workerMessages })
  return progress !== ${JSON.stringify(previous)} && progress
})(${printStatusScript})`

/** Injected before the page's own code, for {@link progressScript}. */
export const countWorkerMessagesScript = `{
  window.workerMessages = 0
  window.Worker = class extends Worker {
    constructor(...args) {
      super(...args)
      this.addEventListener('message', () => window.workerMessages++)
    }
  }
}`

/** Resolves once the fonts have loaded and the browser has painted. */
export const waitForPaintScript = `document.fonts.ready.then(
  () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done()))),
).then(() => undefined)`

/**
 * Injected before the page's own code to extend all timeouts of a second or more. The print page runs all of a deck's
 * demos at once, so each demo takes far longer than usual and would otherwise trigger the infinite-loop watchdog.
 */
export const stretchTimeoutsScript = `{
  const original = window.setTimeout
  window.setTimeout = (callback, ms, ...rest) => original(callback, ms >= 1000 ? 15 * ms : ms, ...rest)
}`
