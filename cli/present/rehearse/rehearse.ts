import type { Context } from '../../shared/context.ts'
import { launchBrowser } from '../../shared/browser/launch-browser.ts'
import { exitCodes } from '../../shared/failure.ts'
import { columns, formatNumber } from '../../shared/format.ts'
import { defaultPort } from '../start/choose-port.ts'
import { askedDeck } from '../start/decks.ts'
import { freePort } from '../start/ports.ts'
import { whileOnStage } from '../start/serve-stage.ts'
import { askedWorkshop } from '../start/workshop.ts'
import { countSlides, playSlide, type PlayedSlide } from './play-slide.ts'

export interface RehearseRequest {
  readonly module: string | undefined
  readonly plan?: string | undefined
}

/** A room begins to wonder after so long, in ms. */
const slowSlide = 1000
/** The first slide of a server that has just started. */
const slowStart = 3000

/** `peerlab rehearse`: shows each slide and plays each demo, and says what was slow or did not work. */
export async function rehearse(context: Context, { module, plan }: RehearseRequest): Promise<void> {
  const deck = askedDeck(module)
  const workshop = plan === undefined ? undefined : askedWorkshop(plan, module)
  const browser = await launchBrowser()
  // Not the usual port: a presentation that runs meanwhile keeps it.
  const port = await freePort(defaultPort + 1)
  const shows = workshop?.id ?? (module === undefined ? undefined : deck.id)
  try {
    await whileOnStage(context, { port, shows, entry: deck.path }, async (url) => {
      const began = performance.now()
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
      page.setDefaultTimeout(0)
      await page.goto(url, { waitUntil: 'commit' })
      await page.locator('.slidev-layout').locator('visible=true').first().waitFor()
      const start = performance.now() - began
      context.out.line(`${mark(start > slowStart)} first slide after ${formatNumber(start / 1000, 1)} s`)
      const played: PlayedSlide[] = []
      for (let number = 1, total = await countSlides(page); number <= total; number++) {
        played.push(await playSlide(page, number))
        context.out.line(lineOf(played.at(-1)!))
      }
      sumUp(context, played)
    })
  } finally {
    await browser.close()
  }
}

function lineOf(slide: PlayedSlide): string {
  const { number, title, shown, ready, framesPerSecond, problem } = slide
  const parts = [
    `${Math.round(shown)} ms`,
    ready === undefined ? '' : `demo after ${Math.round(ready)} ms`,
    framesPerSecond === undefined ? '' : `${Math.round(framesPerSecond)} frames per second`,
    problem ?? '',
  ].filter((part) => part !== '')
  return `${mark(isBad(slide))} ${String(number).padStart(3)}  ${title}: ${parts.join(', ')}`
}

function isBad({ shown, ready = 0, problem }: PlayedSlide): boolean {
  return problem !== undefined || shown > slowSlide || ready > 2 * slowSlide
}

function mark(isBad: boolean): string {
  return isBad ? '!' : ' '
}

function sumUp({ out }: Context, played: readonly PlayedSlide[]): void {
  const demos = played.filter(({ ready }) => ready !== undefined)
  const broken = demos.filter(({ problem }) => problem !== undefined)
  const most = (of: (slide: PlayedSlide) => number): string => `${Math.round(Math.max(0, ...played.map(of)))} ms`
  out.line('')
  for (const line of columns([
    ['slides', String(played.length), `slowest ${most(({ shown }) => shown)}`],
    ['demos', String(demos.length), `slowest ${most(({ ready }) => ready ?? 0)}`],
  ]))
    out.line(line)
  out.line('')
  const slow = played.filter((slide) => isBad(slide) && !broken.includes(slide))
  const numbers = (some: readonly PlayedSlide[]): string => some.map(({ number }) => number).join(', ')
  if (broken.length > 0) {
    out.line(out.red(`Not ready: the demos on slides ${numbers(broken)} do not run.`))
    out.line('Press r on these slides to show the recorded run, or repair them: npx peerlab doctor')
    process.exitCode = exitCodes.checksFailed
  } else if (slow.length > 0) {
    out.line(out.yellow(`Ready, but slides ${numbers(slow)} are slow on this computer.`))
    out.line('Close other programs and plug in the power supply. Show these slides once before people come.')
  } else out.line(out.green('Ready: every slide appears at once, and every demo runs.'))
}
