/** Tests how the repair interval and the session length distribution affect data loss in the `churn` scenario. */
import { checkParameters, findScenario, type RunSpec } from '@peerlab/engine'
import { objectSurvival } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const seeds = [1, 2, 3, 4, 5, 6]
const defaults = checkParameters('churn', findScenario('churn').parameters, {}) as { readonly [name: string]: number }
const { session, copies, duration } = defaults as { session: number; copies: number; duration: number }

const id = 'churn'

function survived(parameters: RunSpec['parameters']): { readonly mean: number; readonly standardError: number } {
  const shares = seeds.map((seed) => measured(sharedRun(id, seed, parameters), 'survived'))
  const mean = shares.reduce((sum, share) => sum + share, 0) / shares.length
  const variance = shares.reduce((sum, share) => sum + (share - mean) ** 2, 0) / (shares.length - 1)
  return { mean, standardError: Math.sqrt(variance / shares.length) }
}

describe('the repair interval under churn', () => {
  // From 1/16 of the mean session length to twice that length.
  const intervals = [1 / 16, 1 / 8, 1 / 4, 1 / 2, 1, 2].map((part) => part * session)

  test('more replicas raise the survival rate, which allows a longer repair interval', () => {
    const repairInterval = session / 2
    const shares = [1, 2, 3, 4, 5].map((many) => survived({ repairInterval, copies: many }).mean)
    for (let i = 1; i < shares.length; i++) expect(shares[i]).toBeGreaterThan(shares[i - 1]!)
  })

  test('a shorter repair interval costs more messages', () => {
    const messages = intervals.map((repairInterval) => measured(sharedRun(id, 1, { repairInterval }), 'messages'))
    for (let i = 1; i < messages.length; i++) expect(messages[i]).toBeLessThan(messages[i - 1]!)
  })

  test.each(intervals.slice(1, -1))(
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
  const up = run.world.state(0) !== 'down'
  expect(run.world.measures()).toMatchObject({
    lost: up ? 0 : null,
    survived: up ? 1 : null,
    copies: up ? copies : null,
  })
  expect(up).toBe(true)
})

test('the churn overview lists the replica count of every object, including lost ones', () => {
  for (const seed of seeds) {
    const run = finished(id, seed)
    const { copies: each } = run.world.overview!() as { readonly copies: readonly number[] }
    expect(each).toHaveLength(defaults['objects']!)
    const left = each.filter((count) => count > 0)
    expect(left.length / each.length).toBeCloseTo(measured(run, 'survived'), 12)
    expect(left.reduce((sum, count) => sum + count, 0) / left.length).toBeCloseTo(measured(run, 'copies'), 12)
  }
})

test('inspecting a node shows its replicas and their holders', () => {
  const run = finished(id, 2, { session: 36_000_000, duration: 4000 })
  const { simulation } = run.session
  const snapshots = Array.from({ length: simulation.size }, (_, node) => run.world.inspect(node)) as unknown as {
    state: string
    copies: { id: string; by: string; holders: number[] }[]
  }[]
  for (const [node, { state, copies: held }] of snapshots.entries()) {
    expect(state === 'first').toBe(held.length > 0)
    for (const { id, holders } of held) {
      expect(holders).toContain(node)
      for (const holder of holders) expect(snapshots[holder]!.copies.map((copy) => copy.id)).toContain(id)
    }
  }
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
