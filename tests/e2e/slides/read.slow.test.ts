/** The course to read alone: what its first page and a module do for somebody with a phone, a keyboard or a screen reader. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createContext } from '../../../cli/shared/context.ts'
import { builtRead } from '../../../cli/present/start/build-decks.ts'
import { fanoutTwo } from '../../../slides/03-gossip/predictions.ts'
import { strings } from '../../../slides/read/strings.ts'
import { serveStatic } from '../../support/static-server.ts'
import { faultsOf } from '../support/axe.ts'
import { eventually } from '../support/demo.ts'
import { misfitsOf, smallScreens } from '../support/small-screens.ts'
import { Visitor } from '../support/visitor.ts'

let site: Awaited<ReturnType<typeof serveStatic>>
let visitor: Visitor

beforeAll(async () => {
  site = await serveStatic(await builtRead(createContext([])), '/a/path/read/')
  visitor = await Visitor.at(site.url)
}, 300_000)

afterAll(async () => {
  await visitor?.close()
  site?.server.close()
  site?.server.closeAllConnections()
})

async function fitsSmallScreens(page: Page): Promise<void> {
  for (const size of smallScreens) {
    await page.setViewportSize(size)
    // Words of the glossary stand in the text, as links do.
    const misfits = (await misfitsOf(page)).filter((misfit) => !/^[\w -]+: [\d,]+,(?:2\d|3\d)$/.test(misfit))
    expect(misfits).toEqual([])
  }
}

/** What only a finger that moves sideways could show. */
async function cutOff(page: Page): Promise<string[]> {
  return await page.evaluate(`
    [...document.querySelectorAll('.read-section *')]
      .filter((each) => /auto|scroll/.test(getComputedStyle(each).overflowX) && each.scrollWidth > each.clientWidth + 2)
      .map((each) => each.closest('.read-section').id + ' ' + each.className)`)
}

test('the first page has a network that spreads a message from the peer that is touched', async () => {
  const page = await visitor.open('')
  const told = page.locator('.told')
  await eventually(() => told.innerText()).toMatch(/^\d+ of 70 peers/)
  await page.getByRole('button', { name: strings.home.crash }).click()
  await eventually(() => told.innerText()).toMatch(/^\d+ of 5\d peers/)
  await page.locator('canvas').click({ position: { x: 60, y: 60 } })
  await eventually(async () => Number.parseInt(await told.innerText(), 10)).toBeGreaterThan(20)
  expect(await faultsOf(page)).toEqual([])
  await fitsSmallScreens(page)
})

test('the demo waits for the prediction, shows its most telling moment, and plays from the beginning', async () => {
  const page = await visitor.open('03-gossip/')
  const demo = page.locator('[id="9"]')
  await demo.getByRole('button', { name: strings.showAnyway }).waitFor()
  expect(await demo.locator('h2').isVisible()).toBe(false)
  const answer = page.locator('[id="8"]').getByRole('button', { name: fanoutTwo.options[0]! })
  await answer.focus()
  await page.keyboard.press('Enter')
  await demo.scrollIntoViewIfNeeded()
  await demo.locator('[aria-busy=false]').waitFor()
  const time = async (): Promise<number> => Number(await demo.locator('.scrubber').inputValue())
  await eventually(time).toBe(330)
  await demo.locator('.play').click()
  expect(await time()).toBeLessThan(330)
  expect(await faultsOf(page)).toEqual([])
  await fitsSmallScreens(page)
  // Whoever comes back finds the answer, and the way to where they were.
  await page.goto(site.url)
  await page.getByRole('link', { name: /^Continue at/ }).click()
  await page.locator('[id="8"] [aria-pressed=true]').waitFor()
  expect(visitor.troubles).toEqual([])
})

test('a page that nobody has scrolled prints a picture of each demo, and each answer', async () => {
  const page = await visitor.open('08-dos/')
  const closed = page.locator('.questions details:not([open])')
  await eventually(() => closed.count()).toBeGreaterThan(20)
  await page.emulateMedia({ media: 'print' })
  await eventually(() => closed.count()).toBe(0)
  // A picture that is not well-formed has no size.
  await page.pdf()
  const widths = await page
    .locator('.still img')
    .evaluateAll((images) => images.map((image) => (image as unknown as { naturalWidth: number }).naturalWidth))
  expect(widths.length).toBeGreaterThan(10)
  expect(widths).not.toContain(0)
  expect(await page.locator('.demo-slide:visible, button:not(.term, .choice):visible').count()).toBe(0)
  await page.emulateMedia({ media: 'screen' })
  await eventually(() => page.locator('.questions details[open]').count()).toBe(0)
})

test('on a phone nothing has to be moved sideways, and a picture with small words can have the whole screen', async () => {
  const page = await visitor.open('08-dos/')
  await page.setViewportSize({ width: 390, height: 844 })
  // Where no demo has come near yet, the pictures that keep their places stay there, and not at the top of the page.
  const places = page.locator('.is-empty [aria-busy="true"] .demo-picture')
  expect(await places.count()).toBeGreaterThan(0)
  const positions = await places.evaluateAll((all) =>
    all.map((each) => each.ownerDocument.defaultView.getComputedStyle(each).position),
  )
  expect(positions).not.toContain('static')
  const section = page.locator('[id="7"]')
  await section.getByRole('button', { name: strings.enlarge }).click()
  const words = page.locator('dialog text').first()
  expect((await words.boundingBox())!.width).toBeGreaterThan(14) // it is turned: this is the height of its letters
  await page.keyboard.press('Escape')
  await words.waitFor({ state: 'detached' })
  expect(await cutOff(page)).toEqual([])
})
