/** Tests the book's home page and chapters on a phone, with a keyboard, and for screen readers. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createContext } from '../../../cli/shared/context.ts'
import { builtBook } from '../../../cli/present/start/build-decks.ts'
import { chapterFiles } from '../../../apps/book/build/chapter-files.ts'
import { strings } from '../../../apps/book/strings.ts'
import { progressPath } from '../../../stage/protocol/messages.ts'
import { releaseTest } from '../../support/sample.ts'
import { serveStatic } from '../../support/static-server.ts'
import { accessibilityViolations } from '../support/axe.ts'
import { eventually } from '../support/demo.ts'
import { layoutProblems, smallScreens } from '../support/small-screens.ts'
import { Visitor } from '../support/visitor.ts'

let site: Awaited<ReturnType<typeof serveStatic>>
let bookDir: string
let visitor: Visitor

beforeAll(async () => {
  bookDir = await builtBook(createContext([]))
  site = await serveStatic(bookDir, '/a/path/read/')
  visitor = await Visitor.at(site.url)
}, 300_000)

afterAll(async () => {
  await visitor?.close()
  site?.server.close()
  site?.server.closeAllConnections()
})

const hydrated = '#app:not([data-prerendered])'

async function fitsSmallScreens(page: Page): Promise<void> {
  for (const size of smallScreens) {
    await page.setViewportSize(size)
    // Glossary terms are inline, like links, so they're exempt from the minimum target size.
    const misfits = (await layoutProblems(page)).filter((misfit) => !/^[\w -]+: [\d,]+,(?:2\d|3\d)$/.test(misfit))
    expect(misfits).toEqual([])
  }
}

/** Returns the elements that need horizontal scrolling. */
async function overflowingElements(page: Page): Promise<string[]> {
  return await page.evaluate(`
    [...document.querySelectorAll('.chapter-section *')]
      .filter((each) => /auto|scroll/.test(getComputedStyle(each).overflowX) && each.scrollWidth > each.clientWidth + 2)
      .map((each) => each.closest('.chapter-section').id + ' ' + each.className)`)
}

releaseTest('the home page’s network spreads a message from the clicked peer', async () => {
  const page = await visitor.open('')
  const status = page.locator('.told')
  await eventually(() => status.innerText()).toMatch(/^\d+ of 70 peers/)
  await page.getByRole('button', { name: strings.home.crash }).click()
  await eventually(() => status.innerText()).toMatch(/^\d+ of 5\d peers/)
  await page.locator('canvas').click({ position: { x: 60, y: 60 } })
  await eventually(async () => Number.parseInt(await status.innerText(), 10)).toBeGreaterThan(20)
  expect(await accessibilityViolations(page)).toEqual([])
  await fitsSmallScreens(page)
})

test.each(chapterFiles().map(({ id }) => id))('%s has a still of each figure, and is readable after 200 kB', (id) => {
  const html = readFileSync(join(bookDir, id, 'index.html'), 'utf8')
  const styles = readFileSync(join(bookDir, /assets\/[^"]+\.css/.exec(html)![0]))
  expect(html.includes('data-prerendered')).toBe(true)
  expect(html.match(/class="figure-still"[^>]*><\/div>/g)).toBeNull()
  expect(gzipSync(html).length + gzipSync(styles).length).toBeLessThan(200_000)
})

test('a figure stays a still until the reader approaches it', async () => {
  const page = await visitor.open('how-p2p-works/')
  await page.locator(hydrated).waitFor()
  const figure = page.locator('.chapter-figure').last()
  expect(await figure.locator('.figure-still svg').count()).toBeGreaterThan(0)
  await figure.scrollIntoViewIfNeeded()
  await figure.locator('.live-figure:not(.is-still)').waitFor()
  expect(visitor.errors).toEqual([])
})

releaseTest('the essay labels the peer that a goal names', async () => {
  const page = await visitor.open('how-p2p-works/')
  await page.locator(hydrated).waitFor()
  const figure = page.locator('.chapter-figure', { hasText: 'Take all four of Bob’s connections' })
  await figure.scrollIntoViewIfNeeded()
  const bob = figure.locator('.live-figure:not(.is-still)').getByRole('button', { name: 'Restart Bob' })
  expect(await bob.textContent()).toContain('Bob')
})

releaseTest('the progress page fits on a 320 px phone', async () => {
  const page = await visitor.open('')
  // This file belongs to the site's root, and these tests serve only the book.
  await page.route(`**/${progressPath}`, (route) => route.fulfill({ json: { isReadable: true, labs: {} } }))
  await page.goto(`${site.url}progress/`)
  await page.setViewportSize({ width: 320, height: 640 })
  await page.locator('.lab-mark').first().waitFor()
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(320)
})

test('a demo opens on its chosen frame, and playing it to the end reveals the result of a prediction', async () => {
  const page = await visitor.open('11-trust/')
  await page.locator(hydrated).waitFor()
  const section = page.locator('.chapter-section:has(.choices ~ .chapter-demo ~ .predict-result)').first()
  await section.locator('.choice').first().press('Enter')
  const demo = section.locator('.chapter-demo:has(~ .predict-result)').last()
  await demo.scrollIntoViewIfNeeded()
  await demo.locator('[aria-busy=false]').waitFor()
  expect(Number(await demo.locator('.scrubber').inputValue())).toBeCloseTo(20_000, -3)
  expect(await section.locator('.is-right, .predict-result[open]').count()).toBe(0)
  await demo.locator('.scrubber').press('End')
  await section.locator('.predict-result[open]').waitFor()
  expect(await accessibilityViolations(page)).toEqual([])
  await fitsSmallScreens(page)
  expect(await overflowingElements(page)).toEqual([])
  expect(visitor.errors).toEqual([])
})

releaseTest(
  'an old section link opens the heading that replaced it, and a reload keeps the reader’s place',
  async () => {
    const page = await visitor.open('05-eclipse/#18')
    const heading = page.locator('#what-an-eclipsed-node-believes')
    const top = async (): Promise<number> => (await heading.boundingBox())!.y
    await page.locator(hydrated).waitFor()
    await eventually(async () => Math.abs(await top())).toBeLessThan(40)
    await page.evaluate('scrollBy(0, 300)')
    await page.waitForFunction(`history.state?.place && localStorage['peerlab.read']?.includes('what-an-eclipsed')`)
    const before = await top()
    await page.reload()
    await page.locator(hydrated).waitFor()
    await eventually(async () => Math.abs((await top()) - before)).toBeLessThan(3)
    await page.goto(site.url)
    await page.getByRole('link', { name: strings.resume('What an eclipsed node believes') }).click()
    await eventually(async () => Math.abs(await top())).toBeLessThan(40)
  },
)

releaseTest.each([
  ['a term’s note', '.chapter-section [data-term]:text-is("discv5")', ['Enter', 'Tab', 'Enter']],
  ['a link below a figure', '.chapter-section a[href*="08-dos"]', ['Enter']],
  ['a link within the chapter', '.chapter-section a[href="#what-gloas-changes"]', ['Enter']],
])('after following %s, Back returns the focus to where it was on the screen', async (_, selector, keys) => {
  const page = await visitor.open('16-production/')
  await page.locator(hydrated).waitFor()
  const origin = page.locator(selector).last()
  await origin.focus()
  await page.waitForFunction('history.state?.place')
  const before = (await origin.boundingBox())!.y
  const url = page.url()
  for (const key of keys) await page.keyboard.press(key)
  // Chromium refuses to go back while it's still switching to the new document, so this also waits for the load.
  await page.waitForURL(({ href }) => href !== url)
  await page.goBack()
  await eventually(() => origin.evaluate((element) => element.matches(':focus'))).toBe(true)
  await eventually(async () => Math.abs((await origin.boundingBox())!.y - before)).toBeLessThan(3)
})

/** Types each query into the search page, and returns the paths of its first two results. */
async function firstResults(queries: readonly string[]): Promise<string[][]> {
  const page = await visitor.open('')
  // The manual is built separately.
  await page.route('**/manual/search.json', (route) => route.fulfill({ json: [] }))
  await page.goto(`${site.url}search/`)
  await page.locator('input').waitFor()
  return await page.evaluate(`(async () => {
    const input = document.querySelector('input')
    const results = []
    for (const query of ${JSON.stringify(queries)}) {
      input.value = query
      await input.dispatchEvent(new Event('input'))
      results.push([...document.querySelectorAll('main li a')].slice(0, 2).map(({ href }) => href.split('/a/path/')[1]))
    }
    return results
  })()`)
}

test('a search finds a term in the plural, in any case, in a question, and by its start', async () => {
  const queries = ['K-Buckets', 'kbucket', 'What is a k bucket?', 'k-buck']
  const expected = ['glossary/?search=k-bucket', 'read/06-kademlia/#a-few-friends-in-every-branch:kbucket']
  expect(await firstResults(queries)).toEqual(queries.map(() => expected))
})

test('a term’s note links to its section, and closes when the reader scrolls on', async () => {
  const page = await visitor.open('09-search/', 'light', true)
  const note = page.locator('.term-note')
  await note.waitFor({ state: 'attached' })
  await page.locator('.term[data-term=TTL]').tap()
  expect(await note.locator('a').getAttribute('href')).toBe(`${site.url}03-gossip/#tell-everyone-you-know:timetolive`)
  await page.evaluate('scrollBy(0, 200)')
  await note.waitFor({ state: 'hidden' })
})

test('following a link from the slides’ glossary keeps the reader’s place until they read on', async () => {
  const page = await visitor.open('')
  await page.route('**/manual/search.json', (route) => route.fulfill({ json: [] }))
  await page.clock.install()
  async function placeAfterThreeSeconds(): Promise<string> {
    await page.locator(`${hydrated} .chapter`).waitFor()
    await page.clock.runFor(3000)
    return await page.evaluate(`JSON.parse(localStorage['peerlab.last-place']).path`)
  }
  await page.goto(`${site.url}09-search/#one-step-at-a-time`)
  expect(await placeAfterThreeSeconds()).toBe('read/09-search/#one-step-at-a-time')
  await page.goto(`${site.url}search/?q=metadata&module=12-privacy`, { waitUntil: 'commit' })
  await page.waitForURL(`${site.url}12-privacy/#privacy-and-anonymity:metadata`)
  expect(await placeAfterThreeSeconds()).toBe('read/09-search/#one-step-at-a-time')
  await page.evaluate(`document.getElementById('how-real-systems-do-it').scrollIntoView()`)
  await page.clock.runFor(45_000)
  expect(await placeAfterThreeSeconds()).toBe('read/12-privacy/#how-real-systems-do-it')
})

test('a pending prediction isn’t scored, and prints without instructions for the screen', async () => {
  const page = await visitor.open('11-trust/')
  await page.route(`**/${progressPath}`, (route) => route.fulfill({ json: { isReadable: true, labs: {} } }))
  async function score(): Promise<string> {
    await page.goto(`${site.url}progress/`)
    return await page.locator('h1 + p span').first().innerText()
  }
  await page.locator(hydrated).waitFor()
  await page.locator('.choice').first().press('Enter')
  await page.emulateMedia({ media: 'print' })
  expect((await page.locator('article').innerText()).match(/Show the answer|Keep reading|Open lab|Or use/g)).toBeNull()
  expect(await score()).toBe(strings.record.answers(0, 0))
  await page.emulateMedia({ media: 'screen' })
  await page.goto(`${site.url}11-trust/`)
  await page.locator(`${hydrated} .predict-result summary`).first().press('Enter')
  await page.locator('.is-right').waitFor()
  expect(await score()).toMatch(/^[01] of 1 question /)
})

releaseTest(
  'a printed chapter includes an image of every demo and reveals every answer, even if the reader never scrolled',
  async () => {
    const page = await visitor.open('11-trust/')
    await page.emulateMedia({ media: 'print' })
    await eventually(() => page.locator('article details:not([open])').count()).toBe(0)
    // A malformed image has a width of zero.
    await page.pdf()
    const widths = await page
      .locator('.still img')
      .evaluateAll((images) => images.map((image) => (image as unknown as { naturalWidth: number }).naturalWidth))
    expect(widths.length).toBeGreaterThan(0)
    expect(widths).not.toContain(0)
    expect(await page.locator('.demo-player:visible, button:not(.term, .choice):visible').count()).toBe(0)
    await page.emulateMedia({ media: 'screen' })
    await eventually(() => page.locator('article details[open]').count()).toBe(0)
  },
)
