import type { Browser, Page } from 'playwright-core'
import {
  countWorkerMessagesScript,
  progressScript,
  stretchTimeoutsScript,
  waitForPaintScript,
  type PrintProgress,
} from './page-scripts.ts'

/** The size of a slide and of a PDF page, in CSS pixels. */
export const slideSize = { width: 1280, height: 720 }
/** Canvases are rasterized even in a PDF, so we render them at a higher resolution. */
const deviceScaleFactor = 2
/** Generous, because a page that's mounting its slides, or a simulation that's setting up, reports no progress. */
const stallTimeoutMs = 180_000

export interface LayOutOptions {
  /** Slide numbers and ranges, such as `7-13,20`. Defaults to all slides. */
  readonly slides?: string
  /** Whether to render every click step. Defaults to false, which renders only each slide's final step. */
  readonly withClicks?: boolean
  /** Defaults to light, which suits printing. */
  readonly colorScheme?: 'light' | 'dark'
}

/**
 * Opens a page that renders all slides at once, with each demo at the frame that its slide specifies. The caller must
 * close the page.
 *
 * @param stageUrl The root URL of a running presentation server.
 */
export async function layOutSlides(
  browser: Browser,
  stageUrl: string,
  { slides = 'all', withClicks = false, colorScheme = 'light' }: LayOutOptions = {},
): Promise<Page> {
  const page = await browser.newPage({ viewport: slideSize, deviceScaleFactor })
  await page.emulateMedia({ media: 'screen', colorScheme, reducedMotion: 'reduce' })
  await page.addInitScript(stretchTimeoutsScript)
  await page.addInitScript(countWorkerMessagesScript)
  const url = `${stageUrl}?print=${withClicks ? 'clicks' : 'true'}&range=${slides}#/print`
  await page.goto(url, { waitUntil: 'commit', timeout: stallTimeoutMs })
  await waitForSlides(page)
  await page.evaluate(waitForPaintScript)
  return page
}

/** The export gave up on the slides. Its caller knows which command to suggest. */
export class StalledError extends Error {}

/** Waits for as long as the slides make progress, however slow the machine is. */
async function waitForSlides(page: Page): Promise<void> {
  let json = ''
  let progress: Pick<PrintProgress, 'pages' | 'unfinished'> = { pages: 0, unfinished: [] }
  while (progress.pages === 0 || progress.unfinished.length > 0) {
    try {
      const changed = await page.waitForFunction<string>(progressScript(json), undefined, {
        polling: 250,
        timeout: stallTimeoutMs,
      })
      json = await changed.jsonValue()
    } catch (error) {
      if ((error as Error).name !== 'TimeoutError') throw error
      const { unfinished } = progress
      const slides =
        unfinished.length === 0
          ? 'The slides'
          : `${unfinished.length === 1 ? 'Slide' : 'Slides'} ${unfinished.join(', ')}`
      throw new StalledError(`${slides} made no progress for ${stallTimeoutMs / 1000} seconds.`, { cause: error })
    }
    progress = JSON.parse(json) as PrintProgress
    // A running simulation changes the count all the time, and polling without a pause would slow it down.
    if (progress.unfinished.length > 0) await page.waitForTimeout(250)
  }
}
