/** Tests how the replication strategy affects search cost in the `copies` scenario. */
import { expect, test } from 'vitest'
import { finished, measured, sharedRun } from '../../../../support/scenario-runs.ts'

const id = 'copies'

test('proportional and uniform replication have the same search cost, and square-root replication costs about half as much', () => {
  const large = { size: 10_000, items: 1000, searches: 0 }
  const expected = (rule: string): number => measured(sharedRun(id, 1, { ...large, rule }), 'expected')
  expect(expected('equal')).toBeCloseTo(1000, 6)
  expect(Math.abs(expected('demand') / 1000 - 1)).toBeLessThan(0.03) // replica counts are rounded
  expect(Math.abs(expected('root') / 510 - 1)).toBeLessThan(0.01)
})

test('the measured search cost matches the cost expected from the replica placement', () => {
  for (const rule of ['equal', 'demand', 'root']) {
    const run = finished(id, 3, { rule, searches: 2000 })
    // The standard deviation of the probe count is about its mean, or more when some items are rare.
    expect(Math.abs(measured(run, 'probes') / measured(run, 'expected') - 1), rule).toBeLessThan(4 / Math.sqrt(2000))
  }
})

test('path replication gets within 50% of the optimal search cost, and every item keeps at least one replica', () => {
  const run = finished(id, 2)
  expect(measured(run, 'expected')).toBeLessThan(1.5 * measured(run, 'best'))
  const { copies } = run.world.overview!() as { readonly copies: readonly number[] }
  expect(Math.min(...copies)).toBeGreaterThanOrEqual(1)
  expect(copies.reduce((sum, count) => sum + count, 0)).toBeLessThanOrEqual(100)
  expect(copies[0]).toBeGreaterThan(copies.at(-1)!)
})
