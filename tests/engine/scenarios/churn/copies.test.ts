/** The scenario `copies`: what a search costs, by who has how many copies. */
import { expect, test } from 'vitest'
import { finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'copies'

test('copies of what is popular cost the same as copies of everything; the square root costs half', () => {
  const large = { size: 10_000, items: 1000, searches: 0 }
  const expected = (rule: string): number => measured(sharedRun(id, 1, { ...large, rule }), 'expected')
  expect(expected('equal')).toBeCloseTo(1000, 6)
  expect(Math.abs(expected('demand') / 1000 - 1)).toBeLessThan(0.03) // whole copies
  expect(Math.abs(expected('root') / 510 - 1)).toBeLessThan(0.01)
})

test('searches cost what is expected from where the copies are', () => {
  for (const rule of ['equal', 'demand', 'root']) {
    const run = finished(id, 3, { rule, searches: 2000 })
    // The probes of a search vary by about their mean, and by more where some things are rare.
    expect(Math.abs(measured(run, 'probes') / measured(run, 'expected') - 1), rule).toBeLessThan(4 / Math.sqrt(2000))
  }
})

test('copies on paths make searches cheap from nothing, and each thing keeps its owner', () => {
  const run = finished(id, 2)
  expect(measured(run, 'expected')).toBeLessThan(1.5 * measured(run, 'best'))
  const { copies } = run.world.overview!() as { readonly copies: readonly number[] }
  expect(Math.min(...copies)).toBeGreaterThanOrEqual(1)
  expect(copies.reduce((sum, count) => sum + count, 0)).toBeLessThanOrEqual(100)
  expect(copies[0]).toBeGreaterThan(copies.at(-1)!)
})
