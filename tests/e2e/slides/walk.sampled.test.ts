import type { Page } from 'playwright-core'
import { beforeAll, expect, inject, test } from 'vitest'
import { resolvePresentation } from '../../../cli/present/plan/presentation.ts'
import { sample } from '../../support/sample.ts'
import { injectAxe } from '../support/axe.ts'
import { schemes, Visitor } from '../support/visitor.ts'
import { walk, type DemoInspection } from './walk.ts'

const workingDemo: DemoInspection = { problem: undefined, plays: true, pauses: true, scrubs: true }

/**
 * We alternate between light and dark mode after this many slides. Visiting each slide once is enough, because a bug in
 * only one color scheme comes from the theme and shows up on many slides.
 */
const slidesPerScheme = 5

const lecture = resolvePresentation(undefined, 'lecture').slides.map(({ id }) => id)
const course = resolvePresentation(undefined, undefined).slides.map(({ id }, index) => ({ id, number: index + 1 }))

/** A push visits every other slide of the lecture. */
const slides = sample(course, ({ id }) => lecture.indexOf(id) % 2 === 0)

const decks = [...Map.groupBy(slides.entries(), ([, { id }]) => id.split('/')[0])]

let visitor: Visitor
let page: Page

beforeAll(async () => {
  visitor = await Visitor.at(inject('siteUrl'))
  page = await visitor.openShared('#/1')
  await injectAxe(page)
  // Slidev preloads neighboring slides after a few seconds, which must not happen while `walk` has detached some.
  await page.locator('.slidev-page-5').waitFor({ state: 'attached' })
  return () => visitor.close()
}, 600_000)

test.each(decks)(
  'each slide of %s fits its frame and is accessible, and its demo works and ends legibly',
  async (_, deck) => {
    for (const [index, { id, number }] of deck) {
      const scheme = schemes[Math.floor(index / slidesPerScheme) % schemes.length]!
      await page.emulateMedia({ colorScheme: scheme })
      const { down, right, faults, clutter, demo } = await walk(page, number, scheme)
      const slide = `slide ${number} (${id}) in ${scheme}`
      expect
        .soft({ down: Math.max(down, 1), right: Math.max(right, 1) }, `${slide} overflows by this many pixels`)
        .toEqual({ down: 1, right: 1 })
      expect.soft(faults, slide).toEqual([])
      expect.soft(clutter, `the text of ${slide}`).toEqual([])
      expect.soft(demo ?? workingDemo, `the demo of ${slide}`).toEqual(workingDemo)
    }
    expect(visitor.errors.splice(0)).toEqual([])
  },
  900_000,
)
