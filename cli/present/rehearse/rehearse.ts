import type { Context } from '../../shared/context.ts'
import { launchBrowser } from '../../shared/browser/launch-browser.ts'
import { exitCodes } from '../../shared/failure.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import { defaultPort } from '../start/choose-port.ts'
import { findFreePort } from '../start/ports.ts'
import { withStageServer } from '../start/serve-stage.ts'
import { loadPresentation } from '../plan/presentation.ts'
import { countSlides, playSlide, type PlayedSlide } from './play-slide.ts'

export interface RehearseRequest {
  readonly module: string | undefined
  readonly plan?: string | undefined
}

/** An audience notices a delay longer than this. */
const slowSlideMs = 1000
/** The first slide gets more time, because the server has only just started. */
const slowStartMs = 3000

/** `peerlab rehearse`: opens every slide, plays every demo, and reports the ones that are slow or broken. */
export async function rehearse(context: Context, { module, plan }: RehearseRequest): Promise<void> {
  const { deck, shows, page: presentationPage, added } = await loadPresentation(module, plan)
  const browser = await launchBrowser()
  // Leave the default port free for a presentation.
  const port = await findFreePort(defaultPort + 1)
  try {
    await withStageServer(context, { port, shows, page: presentationPage, entry: deck.path, added }, async (url) => {
      const startedAt = performance.now()
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
      page.setDefaultTimeout(0)
      await page.goto(url, { waitUntil: 'commit' })
      await page.locator('.slidev-layout').locator('visible=true').first().waitFor()
      const firstSlideMs = performance.now() - startedAt
      context.out.line(
        `${warningMarker(firstSlideMs > slowStartMs)} First slide loaded in ${formatNumber(firstSlideMs / 1000, 1)} s`,
      )
      const played: PlayedSlide[] = []
      for (let number = 1, total = await countSlides(page); number <= total; number++) {
        played.push(await playSlide(page, number))
        context.out.line(formatSlide(played.at(-1)!))
      }
      printSummary(context, played)
    })
  } finally {
    await browser.close()
  }
}

function formatSlide(slide: PlayedSlide): string {
  const { number, title, shown, ready, framesPerSecond, problem } = slide
  const parts = [
    `${Math.round(shown)} ms`,
    ready === undefined ? '' : `demo ready in ${Math.round(ready)} ms`,
    framesPerSecond === undefined ? '' : `${Math.round(framesPerSecond)} frames per second`,
    problem ?? '',
  ].filter((part) => part !== '')
  return `${warningMarker(isBad(slide))} ${String(number).padStart(3)}  ${title}: ${parts.join(', ')}`
}

function isBad({ shown, ready = 0, problem }: PlayedSlide): boolean {
  return problem !== undefined || shown > slowSlideMs || ready > 2 * slowSlideMs
}

function warningMarker(isBad: boolean): string {
  return isBad ? '!' : ' '
}

function printSummary({ out }: Context, played: readonly PlayedSlide[]): void {
  const demos = played.filter(({ ready }) => ready !== undefined)
  const broken = demos.filter(({ problem }) => problem !== undefined)
  const slowest = (durationOf: (slide: PlayedSlide) => number): string =>
    `${Math.round(Math.max(0, ...played.map(durationOf)))} ms`
  out.line('')
  for (const line of columns([
    ['slides', String(played.length), `slowest ${slowest(({ shown }) => shown)}`],
    ['demos', String(demos.length), `slowest ${slowest(({ ready }) => ready ?? 0)}`],
  ]))
    out.line(line)
  out.line('')
  const slow = played.filter((slide) => isBad(slide) && !broken.includes(slide))
  const numbers = (slides: readonly PlayedSlide[]): string => slides.map(({ number }) => number).join(', ')
  if (broken.length > 0) {
    out.line(out.red(`Not ready: the demos on these slides failed: ${numbers(broken)}.`))
    out.line('Press r on those slides to show a recorded run instead. To diagnose the problem, run: npx peerlab doctor')
    process.exitCode = exitCodes.checksFailed
  } else if (slow.length > 0) {
    out.line(out.yellow(`Ready, but these slides are slow on this machine: ${numbers(slow)}.`))
    out.line('Close other programs and plug in your laptop. Open those slides once before your audience arrives.')
  } else out.line(out.green('Ready: every slide loads quickly and every demo runs.'))
}
