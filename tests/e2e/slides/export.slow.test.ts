/** A deck on paper, as `peerlab export` makes it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from '@slidev/parser'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createContext } from '../../../cli/shared/context.ts'
import { addNotes, notesStyle } from '../../../cli/present/export/add-notes.ts'
import { slideSize } from '../../../cli/present/export/lay-out-slides.ts'
import { printSlides, type Printed } from '../../../cli/present/export/print-slides.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { whileOnStage } from '../../../cli/present/start/serve-stage.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { pagesOf } from '../support/pdf.ts'

const deck = join(projectRoot, 'slides', '03-gossip', 'slides.md')
/** A part is enough, and has all kinds: demos alone and side by side, predictions, pictures. */
const [first, last] = [7, 14]

/** The slides that were printed, as their file has them. */
async function slidesOfDeck(): Promise<Awaited<ReturnType<typeof parse>>['slides']> {
  const { slides } = await parse(readFileSync(deck, 'utf8'), deck)
  return slides.slice(first - 1, last)
}

let browser: Browser
let page: Page
let printed: Printed
/** What was asked for, and is not on this computer. */
const outside: string[] = []

beforeAll(async () => {
  browser = await launchBrowser()
  // A leader's own browser may prefer the dark.
  const watched = {
    newPage: async (options: Parameters<Browser['newPage']>[0]) => {
      page = await browser.newPage({ ...options, colorScheme: 'dark' })
      page.on('request', (request) => {
        if (!/^(?:blob|data):|^http:\/\/localhost:/.test(request.url())) outside.push(request.url())
      })
      return page
    },
  } as Browser
  await whileOnStage(createContext([]), { port: await unusedPort(), shows: '03-gossip', entry: deck }, async (url) => {
    printed = await printSlides(watched, url, { slides: `${first}-${last}` })
  })
}, 300_000)

afterAll(async () => {
  await browser?.close()
})

test('each slide is a page of a PDF', async () => {
  const slides = await slidesOfDeck()
  expect(slides).toHaveLength(last - first + 1)
  expect(printed.pages).toBe(slides.length)
  expect(Buffer.from(printed.pdf).toString('latin1', 0, 5)).toBe('%PDF-')
  expect(pagesOf(printed.pdf)).toBe(slides.length)
})

test('each demo stands at the frame that its slide names', async () => {
  const slides = await slidesOfDeck()
  const named = slides.flatMap(({ content }) =>
    [...content.matchAll(/<(?:Demo|Compare)\b[^]*?:at="(\d+)"/g)].map(([, at]) => Number(at)),
  )
  expect(named.length).toBeGreaterThan(2)
  const shown = await page.evaluate<readonly [number, number][]>(
    `[...document.querySelectorAll('.scrubber')].map((scrubber) => [Number(scrubber.value), Number(scrubber.max)])`,
  )
  // A run may be over before: the starter of a lab sends nothing.
  expect(shown.map(([at]) => at)).toEqual(named.map((at, i) => Math.min(at, shown[i]?.[1] ?? 0)))
  expect(shown.filter(([at]) => at > 0).length).toBeGreaterThan(2)
  expect({ broken: printed.broken, unframed: printed.unframed }).toEqual({ broken: [], unframed: [] })
})

test('paper is light and has no buttons to press', async () => {
  expect(await page.evaluate(`document.documentElement.classList.contains('dark')`)).toBe(false)
  expect(await page.locator('.predict').count()).toBeGreaterThan(0)
  expect(await page.locator('.predict button').count()).toBe(0)
})

test('the notes of each slide stand on a page behind it', async () => {
  const slides = await slidesOfDeck()
  await page.addStyleTag({ content: notesStyle })
  await page.evaluate(addNotes)
  const notes = await page.locator('.print-slide-container + .print-notes').allInnerTexts()
  expect(notes).toHaveLength(slides.length)
  const firstWords = (text: string): string => (/\w[\w ]*/.exec(text.replaceAll('*', '')) ?? [''])[0].trim()
  expect(notes.map(firstWords)).toEqual(slides.map(({ note }) => firstWords(note ?? '')))
  // The pages alone: their pictures take long to print.
  await page.evaluate(`document.querySelectorAll('.print-slide-container').forEach((slide) => slide.replaceChildren())`)
  expect(pagesOf(await page.pdf(slideSize))).toBeGreaterThanOrEqual(2 * slides.length)
})

test('nothing was asked from the network', () => {
  expect(outside).toEqual([])
})
