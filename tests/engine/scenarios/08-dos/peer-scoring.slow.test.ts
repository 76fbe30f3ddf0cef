/** Tests on-off attackers and the score decay trade-off in the `peer-scoring` scenario. */
import type { Address, Host } from '@peerlab/engine'
import { expectedScores } from '@peerlab/engine/measures'
import { ScoredPeer, ScoringNode } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'peer-scoring'
const seeds = [1, 2, 3, 4, 5]
const total = (name: string, parameters: Readonly<Record<string, unknown>>): number =>
  seeds.reduce((sum, seed) => sum + measured(sharedRun(id, seed, parameters), name), 0)

describe('an on-off attacker', () => {
  test('an on-off attacker is trusted until it attacks, and then graylisted within 10 seconds', () => {
    for (const seed of seeds) {
      const before = finished(id, seed, { duration: 20_000 })
      expect(before.world.measures()).toMatchObject({ harm: 0, caught: 0, caughtAfter: null })
      const after = finished(id, seed)
      expect(measured(after, 'caught')).toBe(1)
      expect(measured(after, 'caughtAfter')).toBeLessThan(10_000)
    }
  })

  test('a higher score cap lets an attacker get more invalid messages processed', () => {
    const saving = { decay: 0.9999, accidents: 0, reward: 5, duration: 40_000 }
    expect(total('harm', { ...saving, cap: 1000 })).toBeGreaterThan(total('harm', { ...saving, cap: 0 }))
  })

  test('an attacker evades the graylist by pausing between bursts when scores decay quickly, but not when they decay slowly', () => {
    const rests = { rests: 20, accidents: 0 }
    for (const seed of seeds) {
      expect(finished(id, seed, { ...rests, decay: 0.8 }).world.measures()).toMatchObject({ caughtAfter: null })
      expect(measured(sharedRun(id, seed, { ...rests, decay: 0.99 }), 'caughtAfter')).toBeGreaterThan(0)
    }
    expect(total('harm', { ...rests, decay: 0.8 })).toBeGreaterThan(total('harm', { ...rests, decay: 0.99 }))
  })
})

describe('the score decay trade-off', () => {
  const decays = [0.5, 0.9, 0.999]

  test('faster decay lets more invalid messages through', () => {
    const harm = decays.map((decay) => total('harm', { decay, duration: 90_000 }))
    expect(harm[0]).toBeGreaterThan(harm[1]!)
    expect(harm[1]).toBeGreaterThan(harm[2]!)
  })

  test('slower decay causes more honest messages to be ignored', () => {
    const lost = decays.map((decay) => total('lost', { decay, duration: 90_000 }))
    expect(lost[2]).toBeGreaterThan(lost[1]!)
    expect(lost[0]).toBe(0)
  })
})

test("honest peers aren't graylisted if they make no errors, and attackers aren't graylisted if the penalty is zero", () => {
  for (const seed of seeds) {
    expect(finished(id, seed, { accidents: 0, decay: 0.999 }).world.measures()).toMatchObject({ wronged: 0, lost: 0 })
    expect(finished(id, seed, { penalty: 0 }).world.measures()).toMatchObject({ caught: 0, caughtAfter: null })
  }
})

test("the betray action toggles a peer's attack on and off", () => {
  const run = (...actions: ReturnType<typeof act>[]) => finished(id, 7, { traitors: 0, accidents: 0 }, actions)
  expect(run(act(5000, 'betray', { node: 4 })).world.state(4)).toBe('caught')
  const back = run(act(5000, 'betray', { node: 4 }), act(9000, 'betray', { node: 4 }))
  expect(back.world.state(4)).toBe('trusted')
  expect(run().world.state(4)).toBe('trusted')
  expect(() => run(act(5000, 'betray', { node: 0 }))).toThrow('Node 0 is the scoring node')
})

describe('the expected score', () => {
  const steady = { penalty: 20, accidents: 0, period: 500, decayInterval: 1000, cap: 1e6, threshold: -1e6 }
  const forecast = { ...steady, reward: 1, decay: 0.9, betrayal: Infinity, blows: 1, rests: 0, until: 300_000 }

  test("an honest peer's expected score converges to gain / (1 - decay)", () => {
    const [, last] = expectedScores(forecast).at(-1)!
    const { reward, decay, period, decayInterval } = forecast
    const gain = (reward * decayInterval) / period
    expect(last).toBeCloseTo(gain / (1 - decay), 6)
  })

  test('tracks the mean score measured in a run', () => {
    const parameters = { traitors: 20, duration: 40_000, decay: 0.95, threshold: -10_000 }
    for (const seed of seeds) {
      const { measured: line, formula } = finished(id, seed, parameters).world.curves(400)
      for (const at of [15_000, 35_000]) {
        const near = (points: readonly (readonly [number, number])[]) => points.findLast(([time]) => time <= at)![1]
        // Peers start at random phases and the curve is sampled coarsely, so allow a difference of two penalties.
        expect(Math.abs(near(line.points) - near(formula!.points))).toBeLessThan(2 * steady.penalty)
      }
    }
  })
})

test('the scoring node penalizes malformed messages, and out-of-range options are rejected', () => {
  const reports: string[] = []
  const host = { now: 0, report: (event: string) => reports.push(event) } as unknown as Host
  const scorer = new ScoringNode(host)
  const content = new Uint8Array(8)
  for (const message of [
    { type: 'noise' },
    { type: 'share' },
    { type: 'share', content, digest: 'x' },
    { type: 'share', content, digest: new Uint8Array(0) },
  ])
    scorer.onMessage(1 as Address, message as never)
  expect(reports).toEqual(['bad', 'bad', 'bad', 'bad'])
  expect(scorer.scores.of(1 as Address, 0)).toBe(-80)
  expect(() => new ScoringNode(host, { reward: -1 })).toThrow('reward is -1')
  expect(() => new ScoredPeer(host, { to: 1 as Address, period: 1, accidents: 2 })).toThrow('accidents is 2')
  expect(() => finished(id, 1, { size: 4, traitors: 3 })).toThrow('traitors=3 is too many for size=4')
})
