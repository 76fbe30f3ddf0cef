/** Tests the built playground on a static server under a subpath, and the resource use of hidden slides. */
import { engineVersion, readLink, scenarios } from '@peerlab/engine'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { strings } from '../../../ui/player/strings.ts'
import { releaseTest, sample } from '../../support/sample.ts'
import { accessibilityViolations } from '../support/axe.ts'
import { eventually, frames, DemoPage } from '../support/demo.ts'
import { countPdfPages } from '../support/pdf.ts'
import { fanoutDemo, slidesOf, slideWith } from '../support/slides.ts'
import { layoutProblems, networkShare, smallScreens } from '../support/small-screens.ts'
import { schemes, Visitor, type Scheme } from '../support/visitor.ts'

let visitor: Visitor
/** Shared by the tests that don't need a fresh page, because loading the decks takes three seconds of CPU time. */
let shared: Page

beforeAll(async () => {
  visitor = await Visitor.at(inject('siteUrl'))
  shared = await visitor.openShared('#/1')
}, 300_000)

afterAll(() => visitor?.close())

/** Navigates within the app, as clicking a link would. */
async function goTo(address: string): Promise<Page> {
  await shared.evaluate(`location.hash = '#/1'`)
  await shared.locator('.slidev-page-1').locator('visible=true').waitFor()
  await shared.evaluate(`location.hash = ${JSON.stringify(address)}`)
  await shared.locator('.playground').waitFor()
  return shared
}

describe.each(sample(schemes, (scheme) => scheme === 'light'))('in %s mode', (scheme: Scheme) => {
  test('the playground, its drawer, and a node’s explanation pass the accessibility checks', async () => {
    await shared.emulateMedia({ colorScheme: scheme })
    const page = await goTo('#/playground/gossip?seed=7')
    expect(await page.evaluate(`document.documentElement.classList.contains('dark')`)).toBe(scheme === 'dark')
    const demo = await DemoPage.on(page)
    await demo.scrub(await demo.end())
    expect(await accessibilityViolations(page)).toEqual([])
    for (const tab of Object.keys(strings.tabs) as (keyof typeof strings.tabs)[]) {
      await demo.openDrawer(tab)
      expect(await accessibilityViolations(page), `the ${tab} tab`).toEqual([])
    }
    await demo.drawer.getByRole('button', { name: strings.close }).click()
    await demo.network.press('?')
    await eventually(() => demo.why.locator('.answer').count()).toBe(1)
    await demo.why.locator('summary').click()
    expect(await accessibilityViolations(page), 'the explanation').toEqual([])
  })
})

test('the embed code keeps the view that is showing', async () => {
  const page = await goTo('#/playground/gossip?seed=7')
  await page.locator('.views').getByRole('button', { name: 'hops' }).click()
  await page.getByRole('button', { name: strings.copyEmbedCode }).click()
  await eventually(() => page.evaluate('navigator.clipboard.readText()')).toMatch(
    /embed\/gossip\/\?seed=7;\S*view=hops"/,
  )
})

test('the playground runs scenarios that no slide uses, opens a pasted link, and rejects an invalid one', async () => {
  const page = await goTo('#/playground/gossip')
  // walk.sampled.test.ts covers the other scenarios.
  const slides = (await slidesOf('course.md')).join()
  const unusedScenarios = scenarios.filter(({ id }) => !slides.includes(`scenario="${id}"`))
  for (const { id } of sample(unusedScenarios, (_, i) => i === 0)) {
    await page.getByRole('link', { name: strings.allSimulations }).click()
    await page.locator(`.simulation-list a[href$="/${id}"]`).click()
    const demo = await DemoPage.on(page)
    expect(await demo.link()).toContain(`#/playground/${id}?`)
  }
  const link = page.getByLabel(strings.pasteLink)
  await link.fill('peerlab:gossip?seed=7&size=40&at=120')
  await link.press('Enter')
  const demo = await DemoPage.on(page)
  await eventually(() => demo.clock()).toBe('0.120 s')
  await link.fill('peerlab:gossip?seed=7&size=many')
  await link.press('Enter')
  await eventually(() => page.getByRole('alert').allInnerTexts()).toEqual([expect.stringContaining('size')])
  expect(await demo.clock()).toBe('0.120 s')
  await page.goto(`${inject('siteUrl')}#/playground/search`)
  await eventually(() => page.locator('.playground h1').innerText()).toBe('Search')
}, 300_000)

releaseTest('a link with actions loads only once, even if the router re-encodes it', async () => {
  const page = await visitor.open('#/playground/gossip?seed=7;size=12;do=publish@2000~%7B%22node%22:11%7D')
  const demo = await DemoPage.on(page)
  await demo.box.evaluate((box) => box.setAttribute('data-first', ''))
  await eventually(() => page.url()).toContain('fingerprint=')
  await frames(page, 3)
  expect(await demo.box.getAttribute('data-first')).toBe('')
})

test('the URL tracks the current run, and the Back button leaves the playground', async () => {
  const page = await goTo('#/playground/gossip?seed=7;size=40')
  const demo = await DemoPage.on(page)
  for (const time of [80, 120]) {
    await demo.scrub(time)
    await eventually(() => page.url()).toBe(await demo.link())
    expect(readLink(page.url())).toMatchObject({ spec: { seed: 7, parameters: { size: 40 } }, playhead: time })
  }
  await page.goBack()
  await page.locator('.slidev-page-1').locator('visible=true').waitFor()
})

test('a truncated URL shows an error and leaves the playground usable', async () => {
  const page = await goTo('#/playground/gossip?seed=7;do=crash@250%2B31~%7B%22no%2')
  expect(await page.getByRole('alert').innerText()).toContain('crash')
  const demo = await DemoPage.on(page)
  expect(await demo.end()).toBeGreaterThan(0)
})

test('a link opens at its saved time and warns if the run differs from the original', async () => {
  const page = await goTo('#/playground#peerlab:gossip?seed=7&size=40&at=120&fingerprint=0&version=0.0.0')
  const demo = await DemoPage.on(page)
  await eventually(() => demo.clock()).toBe('0.120 s')
  await eventually(() => demo.box.innerText()).toContain(strings.differsVersion('0.0.0', engineVersion))
})

releaseTest('a million-node run shows progress immediately and can be canceled', async () => {
  const page = await goTo('#/playground/gossip?seed=7;size=40')
  const demo = await DemoPage.on(page)
  const link = await demo.link()
  await (await demo.openDrawer('controls')).getByLabel('size').first().fill('100')
  await demo.box.getByText(strings.working(0)).waitFor()
  await demo.button(strings.stop).click()
  await demo.settled()
  expect(await demo.link()).toBe(link)
  await demo.scrub(80)
  expect(await demo.clock()).toBe('0.080 s')
})

releaseTest(
  'a hidden slide requests no animation frames, releases its worker to the next demo, and resumes when shown',
  async () => {
    const slide = await slideWith('course.md', fanoutDemo)
    const page = await visitor.open(`#/${slide}?clicks=1`)
    const demo = await DemoPage.on(page)
    await demo.showControls()
    await demo.button(/^Speed/).click() // Switch to a faster speed.
    await page.evaluate(`{
    const ask = window.requestAnimationFrame.bind(window)
    window.nextFrame = ask
    window.framesAsked = 0
    window.requestAnimationFrame = (callback) => { window.framesAsked++; return ask(callback) }
  }`)
    const countFrameRequests = (): Promise<number> =>
      page.evaluate(`(async () => {
      const before = framesAsked
      for (let i = 0; i < 10; i++) await new Promise((resolve) => nextFrame(resolve))
      return framesAsked - before
    })()`)
    await demo.playButton.click()
    expect(await countFrameRequests()).toBeGreaterThan(0)
    expect(page.workers()).toHaveLength(1)
    const time = await demo.time()
    await page.keyboard.press('Shift+ArrowRight')
    await page
      .locator(`.slidev-page-${slide + 1}`)
      .locator('visible=true')
      .waitFor()
    expect(page.workers()).toHaveLength(1)
    // The slide transition requests some frames, and then the requests stop.
    await eventually(countFrameRequests).toBe(0)
    await page.keyboard.press('Shift+ArrowLeft')
    await demo.box.waitFor()
    // The interrupted beat resumes, and stops at its end.
    await eventually(() => demo.isPlaying()).toBe(false)
    expect(await demo.time()).toBeGreaterThanOrEqual(time)
    await demo.playButton.click()
    expect(await countFrameRequests()).toBeGreaterThan(0)
  },
)

releaseTest(
  'the playground and glossary fit on a phone screen and at 200% zoom, and the network view stays large',
  async () => {
    const page = await goTo('#/playground/gossip?seed=7')
    const demo = await DemoPage.on(page)
    for (const size of smallScreens) {
      await page.setViewportSize(size)
      expect(await layoutProblems(page)).toEqual([])
      const { width, height } = await networkShare(page)
      expect(width).toBeGreaterThan(0.9)
      expect(height).toBeGreaterThan(0.45)
      await demo.openDrawer('controls')
      expect(await layoutProblems(page)).toEqual([])
      await demo.drawer.getByRole('button', { name: strings.close }).click()
    }
    await page.goto(`${inject('siteUrl')}#/glossary`)
    await page.locator('.glossary').waitFor()
    expect(await layoutProblems(page)).toEqual([])
    await page.locator('.glossary > :last-child').hover() // Scrolls to the last entry.
    expect(await page.evaluate('scrollY')).toBeGreaterThan(1000)
  },
)

test("a phone in landscape shows a puzzle's goal and its whole drawing without scrolling", async () => {
  const page = await visitor.open('#/playground?puzzle=1')
  await page.setViewportSize({ width: 844, height: 390 })
  for (const part of ['.is-puzzle h2', '.drawing-canvas']) {
    const { y, height } = (await page.locator(part).boundingBox())!
    expect(y + height, part).toBeLessThanOrEqual(390)
  }
})

releaseTest(
  'printing puts the current slide on one page, and prints the full glossary in the light theme',
  async () => {
    const page = await visitor.open('#/1', 'dark')
    const slide = await page.pdf({ preferCSSPageSize: true })
    expect(countPdfPages(slide)).toBe(1)
    await page.goto(`${inject('siteUrl')}#/glossary`)
    await page.locator('.glossary').waitFor()
    expect(countPdfPages(await page.pdf())).toBeGreaterThan(5)
    await page.emulateMedia({ media: 'print' })
    expect(await page.evaluate('getComputedStyle(document.documentElement).colorScheme')).toBe('light')
    expect(await page.evaluate(`getComputedStyle(document.querySelector('.glossary')).color`)).toBe('rgb(20, 24, 31)')
  },
)

test('no page logged an error or made an external request', () => {
  expect(visitor.errors).toEqual([])
})

/** Waits until the slide has been scaled to the new size, and returns its scale. */
async function resize(page: Page, size: { width: number; height: number }): Promise<number> {
  await page.setViewportSize(size)
  const scale = Math.min(size.width / 1280, size.height / 720)
  await eventually(async () => (await page.locator('#slide-content').boundingBox())!.width / 1280).toBeCloseTo(scale)
  return scale
}

/** Expects each control to take the taps at its center, and over at least `minPx` across and down. */
async function expectTapAreas(controls: Locator, minPx: number): Promise<void> {
  expect(await controls.count()).toBeGreaterThan(0)
  for (const control of await controls.all()) {
    const size = await control.evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect()
      const hits = (dx: number, dy: number): boolean =>
        element.contains(element.ownerDocument.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy))
      if (!hits(0, 0)) return 0
      const offsets = Array.from({ length: 51 }, (_, i) => i - 25)
      return Math.min(offsets.filter((dx) => hits(dx, 0)).length, offsets.filter((dy) => hits(0, dy)).length)
    })
    expect(size, `the tap area of "${await control.textContent()}"`).toBeGreaterThanOrEqual(minPx)
  }
}

releaseTest.each([
  { slide: '13-chains/hash-chain', width: 390, height: 844, minPx: 24 },
  { slide: '03-gossip/fanout', width: 750, height: 342, minPx: 24 },
  // A ballot's rows are too close together for larger areas.
  { slide: '16-production/paged-act', width: 390, height: 844, minPx: 8 },
])('a phone doesn’t enlarge the buttons of $slide, and each takes its own taps', async ({ slide, minPx, ...size }) => {
  const page = await visitor.open(`#/${slide}`, 'light', true)
  const buttons = page.locator('.slidev-layout button:visible')
  await buttons.first().waitFor()
  await page.locator('[aria-busy=true]:visible').waitFor({ state: 'hidden' })
  const height = async () => (await buttons.last().boundingBox())!.height
  const fullHeight = await height()
  const scale = await resize(page, size)
  expect(await height()).toBeCloseTo(fullHeight * scale, 0)
  await expectTapAreas(buttons, minPx)
})

releaseTest('a phone offers a slide’s demo controls only in landscape, where they fit a finger', async () => {
  const page = await visitor.open(`#/${await slideWith('course.md', fanoutDemo)}`, 'light', true)
  const demo = await DemoPage.on(page)
  await demo.showControls()
  const controls = demo.box.locator('button:visible, input:visible')
  await resize(page, { width: 844, height: 390 })
  await expectTapAreas(controls, 24)
  await page.setViewportSize({ width: 390, height: 844 })
  await eventually(() => controls.count()).toBe(0)
})

releaseTest.each([
  { width: 390, height: 844 },
  { width: 844, height: 390 },
])('a $width×$height remote offers no demo controls in its small copy of the slide', async (size) => {
  const page = await visitor.open(`#/presenter/${await slideWith('course.md', fanoutDemo)}`, 'light', true)
  const demo = await DemoPage.on(page)
  await demo.showControls()
  await page.setViewportSize(size)
  await eventually(() => demo.box.locator('button:visible, input:visible').count()).toBe(0)
})
