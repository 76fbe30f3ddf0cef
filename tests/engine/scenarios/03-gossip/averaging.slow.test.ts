/** Tests convergence in the averaging scenario, with and without an early crash. */
import { expect, test } from 'vitest'
import { finished, measured, statesOf } from '../../../support/scenario-runs.ts'

const id = 'averaging'
const seeds = [1, 2, 3, 4, 5]

test('every node converges on the true network size and mean load', () => {
  for (const seed of seeds) {
    for (const wanted of ['size', 'load']) {
      const run = finished(id, seed, { wanted })
      expect(measured(run, 'estimate')).toBeCloseTo(measured(run, 'truth'), 1)
      expect(new Set(statesOf(run))).toEqual(new Set(['right']))
    }
  }
})

test('after an early crash, the survivors agree on an overestimate of the network size', () => {
  for (const seed of seeds) {
    const run = finished(id, seed, { crash: true })
    expect(measured(run, 'truth')).toBe(39)
    expect(measured(run, 'estimate')).toBeGreaterThan(1.05 * 39)
    expect(new Set(statesOf(run))).toEqual(new Set(['misled', 'down']))
  }
})
