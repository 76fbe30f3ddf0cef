/** Tests how the repair interval and the session length distribution affect data loss in the `churn` scenario. */
import { checkParameters, findScenario, type RunSpec } from '@peerlab/engine'
import { objectSurvival } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'
import { summarize } from '../../../support/statistics.ts'

const seeds = [1, 2, 3, 4, 5, 6]
const defaults = checkParameters('churn', findScenario('churn').parameters, {}) as { readonly [name: string]: number }
const { session, copies, duration } = defaults as { session: number; copies: number; duration: number }

const id = 'churn'

const survived = (parameters: RunSpec['parameters']) =>
  summarize(seeds.map((seed) => measured(sharedRun(id, seed, parameters), 'survived')))

describe('the repair interval under churn', () => {
  test.each([session / 8, session / 4, session / 2, session])(
    'with a repair interval of %d ms and negligible latency, the object survival rate matches the formula',
    (repairInterval) => {
      const { mean, standardError } = survived({ repairInterval, latency: 1, timeout: 5, objects: 100 })
      const expected = objectSurvival({ copies, session, interval: repairInterval }, duration)
      expect(Math.abs(mean - expected)).toBeLessThan(3 * standardError)
    },
  )

  test('a repair interval of 0 disables repair, so survival depends on the original replicas', () => {
    const parameters = { repairInterval: 0, latency: 1, timeout: 5, duration: session, objects: 100 }
    const { mean, standardError } = survived(parameters)
    expect(Math.abs(mean - objectSurvival({ copies, session, interval: 0 }, session))).toBeLessThan(3 * standardError)
    for (const seed of seeds) expect(measured(sharedRun(id, seed, parameters), 'repairs')).toBe(0)
  })
})

describe('session length distributions with the same mean', () => {
  test.each(['weibull', 'pareto'])(
    'heavy-tailed %s sessions lose fewer objects than exponential ones, despite a shorter median',
    (tail) => {
      for (const repairInterval of [session / 4, session / 2, 0]) {
        expect(survived({ tail, repairInterval }).mean).toBeGreaterThan(survived({ repairInterval }).mean)
      }
      for (const seed of seeds) {
        const median = (parameters: RunSpec['parameters']) => measured(sharedRun(id, seed, parameters), 'medianSession')
        expect(median({ tail })).toBeLessThan(median({}))
      }
    },
  )

  test('a Weibull distribution with shape 1 behaves like the exponential distribution', () => {
    const one = survived({ tail: 'weibull', weibullShape: 1 })
    const other = survived({})
    expect(Math.abs(one.mean - other.mean)).toBeLessThan(3 * Math.hypot(one.standardError, other.standardError))
  })
})

test('no object survives when all nodes leave at once', () => {
  for (const seed of seeds) {
    const run = finished(id, seed, {}, [act(10_000, 'exodus', { share: 1 })])
    expect(measured(run, 'survived')).toBe(0)
    expect(run.world.measures()['copies']).toBeNull()
  }
})

test('an object that is stored during the run is fully replicated', () => {
  const run = finished(id, 3, { objects: 0, session: 36_000_000, duration: 5000 }, [act(1000, 'put', { node: 0 })])
  expect(run.world.measures()).toMatchObject({ lost: 0, survived: 1, copies })
})

test('the churn curves end at the final values of their metrics', () => {
  // Without repair, the share of lost objects changes only when a node crashes.
  for (const parameters of [{ tail: 'exponential' }, { tail: 'pareto' }, { repairInterval: 0 }]) {
    const run = finished(id, 5, parameters)
    const { measured: curve, formula } = run.world.curves(100)
    expect(curve.points.at(-1)![1]).toBe(measured(run, 'lost'))
    expect(formula!.points.at(-1)![1]).toBe(measured(run, 'expected'))
  }
})
