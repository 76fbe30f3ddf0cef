/** Tests the `eclipse` scenario, which follows Heilman et al. 2015. */
import { Run, type RunSpec } from '@peerlab/engine'
import { captureOdds, mean } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { memoize } from '../../../support/memoize.ts'
import { act, finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'

const id = 'eclipse'
const minute = 60_000
const restartTime = 20 * minute
const seeds = Array.from({ length: 12 }, (_, i) => i + 1)
const few = seeds.slice(0, 2)

/** Runs the scenario until just before the victim restarts. */
function beforeRestart(seed: number, parameters: RunSpec['parameters'] = {}): Run {
  const run = new Run({ scenario: id, seed, parameters })
  run.session.run({ until: restartTime - 1 })
  return run
}

const sharedBefore = memoize(beforeRestart)

/** Returns the mean of a metric just before the restart. */
const meanBefore = (name: string, parameters: RunSpec['parameters'] = {}): number =>
  mean(few.map((seed) => measured(sharedBefore(seed, parameters), name)))

describe('the victim of an eclipse attack', () => {
  const runs = seeds.map((seed) => {
    const run = beforeRestart(seed)
    const before = run.world.measures() as Record<string, number>
    const states = statesOf(run)
    run.finish()
    return { before, states, after: run.world.measures() as Record<string, number>, end: statesOf(run) }
  })

  test('the victim keeps only honest outbound peers and looks healthy while its table is poisoned', () => {
    for (const { before, states } of runs) {
      expect(before).toMatchObject({ captured: 0, restarts: 0 })
      expect(before['outgoing']).toBeGreaterThan(6)
      expect(before['tried']).toBeGreaterThan(0.5)
      expect(before['trash']).toBeGreaterThan(0.9)
      expect([...new Set(states)].sort()).toEqual(['healthy', 'peer'])
    }
  })

  test('the victim loses most outbound connections to the attacker after a restart', () => {
    for (const { after } of runs) expect(after['captured']).toBeGreaterThan(0.5)
  })

  test("the measured eclipse rate matches the odds estimated before the restart, which exceed the formula's lower bound", () => {
    const won = runs.filter(({ after }) => after['captured'] === 1).length / runs.length
    const odds = mean(runs.map(({ before }) => before['odds']!))
    const standardError = Math.sqrt((odds * (1 - odds)) / runs.length)
    const predicted = mean(runs.map(({ before }) => before['predicted']!))
    expect(Math.abs(won - odds)).toBeLessThan(3 * standardError)
    expect(odds).toBeGreaterThan(predicted)
    expect(predicted).toBeGreaterThan(0)
  })

  test('the reveal action shows the victim as eclipsed only if the victim has no honest outbound peer left', () => {
    for (const { after, end } of runs) {
      expect(end[0]).toBe(after['captured'] === 1 ? 'eclipsed' : 'healthy')
      expect(end.filter((state) => state === 'attacker').length).toBe(end.length - 36)
    }
  })
})

test("an attacker with one address can't eclipse the victim", () => {
  for (const seed of few) {
    expect(measured(beforeRestart(seed, { size: 37 }), 'odds')).toBe(0)
    expect(measured(sharedRun(id, seed, { size: 37 }), 'captured')).toBeLessThan(0.5)
  }
})

describe('eclipse countermeasures', () => {
  test('with random selection (countermeasure 2), an attacker with a fraction f of the table eclipses the victim with probability f^8', () => {
    for (const seed of few) {
      const run = sharedBefore(seed, { randomSelection: true })
      const expected = captureOdds(measured(run, 'tried'))
      expect(measured(run, 'predicted')).toBe(expected)
      // The estimate uses 200 trials. The extra margin covers the rule of one connection per netgroup, which favors
      // honest peers slightly more with each draw.
      expect(Math.abs(measured(run, 'odds') - expected)).toBeLessThan(
        3 * Math.sqrt((expected * (1 - expected)) / 200) + 0.05,
      )
    }
    expect(meanBefore('odds', { randomSelection: true })).toBeLessThan(0.8 * meanBefore('odds'))
  })

  test('anchor connections (countermeasure 5) always preserve an honest connection', () => {
    for (const seed of few) {
      const run = finished(id, seed, { anchors: true })
      expect(measured(run, 'captured')).toBeLessThan(1)
      expect(measured(run, 'odds')).toBe(0)
    }
  })

  test('more outbound connections (countermeasure 7) lower the eclipse probability', () => {
    expect(meanBefore('odds', { moreOutgoing: true })).toBeLessThan(meanBefore('odds'))
  })

  test('ignoring large unsolicited addr messages (countermeasure 8) keeps dead addresses out of the table', () => {
    const addresses = (banUnsolicited: boolean) => meanBefore('addresses', { banUnsolicited, bucketSize: 64 })
    expect(addresses(true)).toBeLessThanOrEqual(108)
    expect(addresses(false)).toBeGreaterThan(20 * addresses(true))
  })

  test("anomaly detection (countermeasure 10) limits the attacker's share of the tried table", () => {
    expect(meanBefore('tried', { anomalyDetection: true })).toBeLessThan(meanBefore('tried') / 1.5)
  })

  test.each(['deterministicEviction', 'testBeforeEvict', 'moreBuckets'])(
    "%s lowers the attacker's share of the tried table",
    (name) => {
      expect(meanBefore('tried', { [name]: true })).toBeLessThan(meanBefore('tried'))
    },
  )

  test("all ten countermeasures together reduce the attacker's odds to zero", () => {
    const all = Object.fromEntries(
      Object.entries(new Run({ scenario: id, seed: 1 }).scenario.parameters)
        .filter(([, { type }]) => type === 'boolean')
        .map(([name]) => [name, true]),
    )
    expect(Object.keys(all).length).toBe(10)
    expect(meanBefore('odds', all)).toBe(0)
    for (const seed of few) {
      const run = finished(id, seed, all)
      expect(measured(run, 'captured')).toBeLessThan(measured(sharedRun(id, seed, {}), 'captured'))
    }
  })
})

test("shorter attack rounds improve the attacker's odds when selection favors fresh addresses", () => {
  expect(meanBefore('odds', { round: 18 * minute })).toBeLessThan(meanBefore('odds'))
})

test("inspecting the victim's table gives the same result whether or not it was inspected earlier", () => {
  const bucketsAt = (...times: readonly number[]): unknown[] => {
    const run = new Run({ scenario: 'eclipse', seed: 1 })
    return times.map((until) => {
      run.finish({ until })
      return (run.world.inspect(0) as { readonly newBuckets: string }).newBuckets
    })
  }
  const [early, late] = bucketsAt(1000, 900_000)
  expect(late).not.toEqual(early)
  expect([late]).toEqual(bucketsAt(900_000))
})

test("inspect returns the cached result until the victim's state changes", () => {
  const run = beforeRestart(7)
  const before = run.world.inspect(0)
  expect(run.world.inspect(0)).toBe(before)
  run.finish()
  expect(run.world.inspect(0)).not.toEqual(before)
})

test('the attacker fills the tried table faster if all of its addresses are available from the start', () => {
  const triedAt = (time: number, gather: number): number => {
    const run = new Run({ scenario: id, seed: 7, parameters: { gather } })
    run.session.run({ until: time })
    return measured(run, 'tried')
  }
  expect(triedAt(5 * minute, 0)).toBeGreaterThan(triedAt(5 * minute, 10 * minute))
})

test('the strike action restarts the victim, and the reveal action exposes the attacker', () => {
  const plan = [act(10 * minute, 'strike', { node: 0 }), act(18 * minute, 'reveal')]
  const run = finished(id, 7, { strike: 0, reveal: 0 }, plan)
  expect(measured(run, 'restarts')).toBe(1)
  expect(measured(run, 'captured')).toBeGreaterThan(0.5)
  expect(statesOf(run)).toContain('attacker')
})

test('the eclipse scenario rejects a network with no attacker nodes', () => {
  expect(() => finished(id, 1, { size: 40, honest: 40 })).toThrow('honest is 40, but there are only 40 nodes')
})
