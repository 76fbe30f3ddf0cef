import type { Browser, Page } from 'playwright-core'
import { CouldNotRun } from '../../shared/failure.ts'
import { isComplete, moreTime, showFrames, survey, untilDrawn, type Survey } from './survey.ts'

/** The size of a slide, and so of a page, in CSS pixels. */
export const slideSize = { width: 1280, height: 720 }
/** Canvases are pixels even on paper: so many for each CSS pixel. */
const deviceScaleFactor = 2
/** All runs of the course, on a slow machine, take less than this. */
const patienceMillis = 180_000

export interface LayOutOptions {
  /** Which slides, by number: `7-13,20`. Default: all. */
  readonly slides?: string
  /** Each slide once for each click. Default: false, once, as it is after its last click. */
  readonly withClicks?: boolean
  /** Default: light, as paper is. */
  readonly colorScheme?: 'light' | 'dark'
}

/**
 * Opens a page that shows all the slides at once, with each demo at the frame that its slide asks for. The caller must close it.
 *
 * @param stageUrl The root URL of a running stage server.
 */
export async function layOutSlides(
  browser: Browser,
  stageUrl: string,
  { slides = 'all', withClicks = false, colorScheme = 'light' }: LayOutOptions = {},
): Promise<Page> {
  const page = await browser.newPage({ viewport: slideSize, deviceScaleFactor })
  await page.emulateMedia({ media: 'screen', colorScheme, reducedMotion: 'reduce' })
  await page.addInitScript(moreTime)
  await load(page, `${stageUrl}?print=${withClicks ? 'clicks' : 'true'}&range=${slides}#/print`)
  await page.evaluate(showFrames)
  await page.evaluate(untilDrawn)
  return page
}

async function load(page: Page, url: string): Promise<void> {
  await page.goto(url, { timeout: patienceMillis })
  try {
    await page.waitForFunction(isComplete, undefined, { polling: 250, timeout: patienceMillis })
  } catch (error) {
    throw new CouldNotRun(await whatIsMissing(page), 'Look at the slides with: npx peerlab start', error)
  }
}

async function whatIsMissing(page: Page): Promise<string> {
  const { unfinished } = await page.evaluate<Survey>(survey)
  const time = `${patienceMillis / 1000} seconds`
  if (unfinished.length === 0) return `The slides did not appear within ${time}.`
  return `These slides were not complete after ${time}: ${unfinished.join(', ')}.`
}
