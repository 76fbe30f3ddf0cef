/** The playground of the built course, from a plain file server and below a path, and what a hidden slide costs. */
import { engineVersion, readLink, scenarios } from '@peerlab/engine'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { strings } from '../../../slides/theme/player/strings.ts'
import { faultsOf } from '../support/axe.ts'
import { eventually, frames, ShownDemo } from '../support/demo.ts'
import { pagesOf } from '../support/pdf.ts'
import { slidesOf, slideWith } from '../support/slides.ts'
import { misfitsOf, networkShare, smallScreens } from '../support/small-screens.ts'
import { schemes, Visitor, type Scheme } from '../support/visitor.ts'

let visitor: Visitor
/** For all tests that do not say how a page begins: to load the decks takes three seconds of the processor. */
let shared: Page

beforeAll(async () => {
  visitor = await Visitor.at(inject('siteUrl'))
  shared = await visitor.openForAll('#/1')
}, 300_000)

afterAll(() => visitor?.close())

/** Goes to an address of the deck from another one, as a click on a link does. */
async function goTo(address: string): Promise<Page> {
  await shared.evaluate(`location.hash = '#/1'`)
  await shared.locator('.slidev-page-1').locator('visible=true').waitFor()
  await shared.evaluate(`location.hash = ${JSON.stringify(address)}`)
  await shared.locator('.playground').waitFor()
  return shared
}

describe.each(schemes)('in %s', (scheme: Scheme) => {
  test('the playground, the drawer and an answer keep nobody out', async () => {
    await shared.emulateMedia({ colorScheme: scheme })
    const page = await goTo('#/playground')
    expect(await page.evaluate(`document.documentElement.classList.contains('dark')`)).toBe(scheme === 'dark')
    const demo = await ShownDemo.on(page)
    await demo.scrub(await demo.end())
    expect(await faultsOf(page)).toEqual([])
    for (const tab of Object.keys(strings.tabs) as (keyof typeof strings.tabs)[]) {
      await demo.openDrawer(tab)
      expect(await faultsOf(page), `the tab ${tab}`).toEqual([])
    }
    await demo.drawer.getByRole('button', { name: strings.close }).click()
    await demo.network.press('?')
    await eventually(() => demo.why.locator('.answer').count()).toBe(1)
    await demo.why.locator('summary').click()
    expect(await faultsOf(page), 'an answer').toEqual([])
  })
})

test('the playground runs what no slide shows and the run of a link that is pasted, and refuses a broken one', async () => {
  const page = await goTo('#/playground')
  // every-slide.slow.test.ts plays all others.
  const slides = (await slidesOf('course.md')).join()
  const elsewhere = scenarios.filter(({ id }) => !slides.includes(`scenario="${id}"`))
  expect(elsewhere.length).toBeGreaterThan(0)
  for (const { id, title } of elsewhere) {
    await page.getByLabel(strings.scenario).selectOption(title)
    const demo = await ShownDemo.on(page)
    expect(await demo.link()).toContain(`#/playground/${id}?`)
  }
  const link = page.getByLabel(strings.pasteLink)
  await link.fill('peerlab:gossip?seed=7&size=40&at=120')
  await link.press('Enter')
  const demo = await ShownDemo.on(page)
  await eventually(() => demo.clock()).toBe('0.120 s')
  await link.fill('peerlab:gossip?seed=7&size=many')
  await link.press('Enter')
  await eventually(() => page.getByRole('alert').allInnerTexts()).toEqual([expect.stringContaining('size')])
  expect(await demo.clock()).toBe('0.120 s')
  await page.goto(`${inject('siteUrl')}#/playground/search`)
  await eventually(() => page.getByLabel(strings.scenario).inputValue()).toBe('search')
})

test('a link with actions is opened once, whatever the router makes of its characters', async () => {
  const page = await visitor.open('#/playground/gossip?seed=7;size=12;do=publish@2000~%7B%22node%22:11%7D')
  const demo = await ShownDemo.on(page)
  await demo.box.evaluate((box) => box.setAttribute('data-first', ''))
  await eventually(() => page.url()).toContain('fingerprint=')
  await frames(page, 3)
  expect(await demo.box.getAttribute('data-first')).toBe('')
})

test('the address says what is shown, and the way back leads out of the playground', async () => {
  const page = await goTo('#/playground/gossip?seed=7;size=40')
  const demo = await ShownDemo.on(page)
  for (const time of [80, 120]) {
    await demo.scrub(time)
    await eventually(() => page.url()).toBe(await demo.link())
    expect(readLink(page.url())).toMatchObject({ spec: { seed: 7, parameters: { size: 40 } }, playhead: time })
  }
  await page.goBack()
  await page.locator('.slidev-page-1').locator('visible=true').waitFor()
})

test('a web address that was cut off says so, and leaves a playground that works', async () => {
  const page = await goTo('#/playground/gossip?seed=7;do=crash@250%2B31~%7B%22no%2')
  expect(await page.getByRole('alert').innerText()).toContain('crash')
  const demo = await ShownDemo.on(page)
  expect(await demo.end()).toBeGreaterThan(0)
})

test('a link opens at its moment, and says when its run is another', async () => {
  const page = await goTo('#/playground#peerlab:gossip?seed=7&size=40&at=120&fingerprint=0&version=0.0.0')
  const demo = await ShownDemo.on(page)
  await eventually(() => demo.clock()).toBe('0.120 s')
  await eventually(() => demo.box.innerText()).toContain(strings.differsVersion('0.0.0', engineVersion))
})

test('a run of a million nodes says at once that it is computed, and is given up at once', async () => {
  const page = await goTo('#/playground/gossip?seed=7;size=40')
  const demo = await ShownDemo.on(page)
  const link = await demo.link()
  await (await demo.openDrawer('controls')).getByLabel('size').first().fill('100')
  await demo.box.getByText(strings.working(0)).waitFor()
  await demo.button(strings.stop).click()
  await demo.settled()
  expect(await demo.link()).toBe(link)
  await demo.scrub(80)
  expect(await demo.clock()).toBe('0.080 s')
})

test('a hidden slide asks for no frames, leaves its worker to the next demo, and goes on when it comes back', async () => {
  const slide = await slideWith('course.md', /<Demo (?![^>]*protocol=)[^>]*'loss'/)
  const page = await visitor.open(`#/${slide}?clicks=1`)
  const demo = await ShownDemo.on(page)
  await demo.button(/^Speed/).click() // a faster one, so that its end is no reason to rest
  await page.evaluate(`{
    const ask = window.requestAnimationFrame.bind(window)
    window.nextFrame = ask
    window.framesAsked = 0
    window.requestAnimationFrame = (callback) => { window.framesAsked++; return ask(callback) }
  }`)
  const asked = (): Promise<number> =>
    page.evaluate(`(async () => {
      const before = framesAsked
      for (let i = 0; i < 10; i++) await new Promise((resolve) => nextFrame(resolve))
      return framesAsked - before
    })()`)
  await demo.playButton.click()
  expect(await asked()).toBeGreaterThan(0)
  expect(page.workers()).toHaveLength(1)
  const time = await demo.time()
  await page.keyboard.press('PageDown')
  await page
    .locator(`.slidev-page-${slide + 1}`)
    .locator('visible=true')
    .waitFor()
  expect(page.workers()).toHaveLength(1)
  // The change of slides itself is drawn, and then nothing is.
  await eventually(asked).toBe(0)
  await page.keyboard.press('PageUp')
  await demo.box.waitFor()
  expect(await demo.isPlaying()).toBe(false)
  expect(await demo.time()).toBeGreaterThanOrEqual(time)
  await demo.playButton.click()
  expect(await asked()).toBeGreaterThan(0)
})

test('playground and glossary fit a phone and 200 % zoom, and the network is large there', async () => {
  const page = await goTo('#/playground')
  const demo = await ShownDemo.on(page)
  for (const size of smallScreens) {
    await page.setViewportSize(size)
    expect(await misfitsOf(page)).toEqual([])
    const { width, height } = await networkShare(page)
    expect(width).toBeGreaterThan(0.9)
    expect(height).toBeGreaterThan(0.45)
    await demo.openDrawer('controls')
    expect(await misfitsOf(page)).toEqual([])
    await demo.drawer.getByRole('button', { name: strings.close }).click()
  }
  await page.goto(`${inject('siteUrl')}#/glossary`)
  await page.locator('.glossary').waitFor()
  expect(await misfitsOf(page)).toEqual([])
  await page.locator('.glossary > :last-child').hover() // scrolls there
  expect(await page.evaluate('scrollY')).toBeGreaterThan(1000)
})

test('a browser prints the slide that is shown on one page, and all of the glossary, in light', async () => {
  const page = await visitor.open('#/1', 'dark')
  const slide = await page.pdf({ preferCSSPageSize: true })
  expect(pagesOf(slide)).toBe(1)
  await page.goto(`${inject('siteUrl')}#/glossary`)
  await page.locator('.glossary').waitFor()
  expect(pagesOf(await page.pdf())).toBeGreaterThan(5)
  await page.emulateMedia({ media: 'print' })
  expect(await page.evaluate('getComputedStyle(document.documentElement).colorScheme')).toBe('light')
  expect(await page.evaluate(`getComputedStyle(document.querySelector('.glossary')).color`)).toBe('rgb(20, 24, 31)')
})

test('no page had an error or asked for anything outside', () => {
  expect(visitor.troubles).toEqual([])
})
