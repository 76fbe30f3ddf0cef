import { expect, inject, onTestFinished, test } from 'vitest'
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

test('each slide fits its frame and passes the accessibility checks, and its demo plays, pauses, seeks, and ends legibly', async () => {
  const visitor = await Visitor.at(inject('siteUrl'))
  onTestFinished(() => visitor.close())
  const page = await visitor.open('#/1')
  await injectAxe(page)
  // Slidev preloads neighboring slides after a few seconds, which must not happen while `walk` has detached some.
  await page.locator('.slidev-page-5').waitFor({ state: 'attached' })
  for (const [index, { id, number }] of slides.entries()) {
    const scheme = schemes[Math.floor(index / slidesPerScheme) % schemes.length]!
    if (index % slidesPerScheme === 0) await page.emulateMedia({ colorScheme: scheme })
    const { down, right, faults, clutter, demo } = await walk(page, number, scheme)
    const slide = `slide ${number} (${id}) in ${scheme}`
    expect.soft({ down: Math.max(down, 1), right: Math.max(right, 1) }, slide).toEqual({ down: 1, right: 1 })
    expect.soft(faults, slide).toEqual([])
    expect.soft(clutter, `the last beat of ${slide}`).toEqual([])
    expect.soft(demo ?? workingDemo, `the demo of ${slide}`).toEqual(workingDemo)
  }
  expect(visitor.errors).toEqual([])
})
