/**
 * `npm run screenshots`: makes the pictures of the README from the gossip deck, in light and in dark, each demo in the
 * middle of its run; and those that stand beside links to the site. What it writes is committed.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { launchBrowser } from '../../cli/shared/browser/launch-browser.ts'
import { createContext } from '../../cli/shared/context.ts'
import { layOutSlides } from '../../cli/present/export/lay-out-slides.ts'
import { survey, type Survey } from '../../cli/present/export/survey.ts'
import { CouldNotRun } from '../../cli/shared/failure.ts'
import { printFailure } from '../../cli/shared/print-failure.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { defaultPort } from '../../cli/present/start/choose-port.ts'
import { askedDeck } from '../../cli/present/start/decks.ts'
import { freePort } from '../../cli/present/start/ports.ts'
import { whileOnStage } from '../../cli/present/start/serve-stage.ts'
import { picturedSlides } from './pictured-slides.ts'
import { takePreviews } from './take-previews.ts'

const deck = askedDeck('03-gossip').path
const folder = join(projectRoot, 'docs')
/** A README is read on a phone as well. */
const maxBytes = 250_000

async function takeScreenshots(): Promise<void> {
  mkdirSync(folder, { recursive: true })
  const port = await freePort(defaultPort + 1)
  await whileOnStage(context, { port, shows: '03-gossip', entry: deck }, async (url) => {
    const browser = await launchBrowser()
    try {
      for (const colorScheme of ['light', 'dark'] as const) await shoot(browser, url, colorScheme)
    } finally {
      await browser.close()
    }
  })
}

async function shoot(browser: Browser, url: string, colorScheme: 'light' | 'dark'): Promise<void> {
  const pictures = await picturedSlides(deck)
  const page = await layOutSlides(browser, url, { colorScheme, slides: pictures.map(({ slide }) => slide).join() })
  const { broken } = await page.evaluate<Survey>(survey)
  for (const { name, slide } of pictures) {
    if (broken.includes(slide)) {
      throw new CouldNotRun(
        `The demo of slide ${slide} of the gossip deck could not run, so ${name}-${colorScheme}.png was not changed.`,
        'Try again when the computer is less busy, or look at the slide with: npx peerlab start gossip',
      )
    }
    const path = join(folder, `${name}-${colorScheme}.png`)
    const shown = page.locator(`.print-slide-container[id^="${String(slide).padStart(3, '0')}-"]`)
    const picture = await shown.screenshot({ animations: 'disabled', scale: 'css' })
    if (picture.length > maxBytes) {
      throw new CouldNotRun(
        `The picture ${path} has ${picture.length} bytes; it must have at most ${maxBytes}.`,
        `Give "picture: ${name}" to a slide with less on it in ${deck}`,
      )
    }
    writeFileSync(path, picture)
    console.log(`Wrote ${path} (${Math.round(picture.length / 1000)} kB)`)
  }
  await page.close()
}

const context = createContext([])
try {
  await takePreviews(context)
  await takeScreenshots()
} catch (error) {
  process.exitCode = await printFailure(error, context)
}
