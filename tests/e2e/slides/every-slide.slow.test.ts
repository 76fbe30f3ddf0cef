/** Every slide of the built course, in a browser. */
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { bringAxe } from '../support/axe.ts'
import { slidesOf } from '../support/slides.ts'
import { schemes, Visitor } from '../support/visitor.ts'
import { walk, type WalkedDemo } from './walk.ts'

let visitor: Visitor
let slides: readonly string[]

beforeAll(async () => {
  slides = await slidesOf('course.md')
  visitor = await Visitor.at(inject('siteUrl'))
}, 300_000)

afterAll(() => visitor?.close())

const works: WalkedDemo = { problem: undefined, plays: true, pauses: true, scrubs: true }

/**
 * The walk switches between light and dark after this many slides. Each slide is seen once: a fault in only one of the two is the theme's,
 * and shows on many slides.
 */
const slidesPerScheme = 5

test('every slide is whole: nothing past its edges, nobody kept out, and its demo plays, pauses and scrubs', async () => {
  expect(slides.length).toBeGreaterThan(200)
  const page = await visitor.open('#/1')
  await bringAxe(page)
  // The first neighbors come after some seconds. That must not happen while `walk` has put others aside.
  await page.locator('.slidev-page-5').waitFor({ state: 'attached' })
  for (const index of slides.keys()) {
    const scheme = schemes[Math.floor(index / slidesPerScheme) % schemes.length]!
    if (index % slidesPerScheme === 0) await page.emulateMedia({ colorScheme: scheme })
    const { down, right, faults, demo } = await walk(page, index + 1, scheme)
    const slide = `slide ${index + 1} in ${scheme}`
    expect.soft({ down: Math.max(down, 1), right: Math.max(right, 1) }, slide).toEqual({ down: 1, right: 1 })
    expect.soft(faults, slide).toEqual([])
    expect.soft(demo ?? works, `the demo of ${slide}`).toEqual(works)
  }
}, 900_000)

test('no page had an error or asked for anything outside', () => {
  expect(visitor.troubles).toEqual([])
})
