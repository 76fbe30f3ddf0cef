import { Run, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { birthdayPunchOdds } from '../../../../engine/measures/formulas.ts'
import { act, finished, statesOf } from '../../../support/scenario-runs.ts'

const seed = 1

const runWith = (parameters: RunSpec['parameters'] = {}, seed = 7, actions: RunSpec['actions'] = []) =>
  finished('punching-odds', seed, parameters, actions)

const connected = (run: Run): number => run.world.measures()['connected']!

/** Three standard errors for a proportion measured over `count` pairs. */
const threeErrors = (share: number, count: number): number => 3 * Math.sqrt((share * (1 - share)) / count)

test.each([64, 174, 512])('the fraction of pairs connected after %d probes matches the formula', (probes) => {
  const pairs = 100
  const odds = birthdayPunchOdds(256, probes)
  const run = runWith({ pairs, probes }, 1)
  expect(Math.abs(connected(run) - odds)).toBeLessThan(threeErrors(odds, pairs))
  expect(run.world.measures()['expected']).toBeCloseTo(odds, 12)
})

test('half of the peer pairs connect within about 177 probes, or half as many probes if twice as many ports are open', () => {
  const half = (openPorts: number, seed: number): number =>
    runWith({ pairs: 100, probes: 1024, openPorts }, seed).world.measures()['half']!
  const once = half(256, seed)
  const twice = half(512, seed)
  const spread = threeErrors(0.5, 100)
  expect(Math.abs(birthdayPunchOdds(256, once) - 0.5)).toBeLessThan(spread)
  expect(Math.abs(birthdayPunchOdds(512, twice) - 0.5)).toBeLessThan(spread)
  expect(twice).toBeLessThan(once)
})

test('few pairs connect with one open port, and none connect if both NATs are symmetric', () => {
  expect(connected(runWith({ openPorts: 1 }, seed))).toBeLessThan(connected(runWith({}, seed)) / 4)
  expect(connected(runWith({ easyMoves: true }, seed))).toBe(0)
})

test('the measured connection curve stays close to the formula throughout the run', () => {
  const pairs = 100
  const { measured, formula } = runWith({ pairs }, seed).world.curves(50)
  const worst = measured.points.map(([, share], i) => Math.abs(share - formula!.points[i]![1]))
  // The Kolmogorov–Smirnov bound at 99.9% confidence is 1.95 / √n.
  expect(Math.max(...worst)).toBeLessThan(1.95 / Math.sqrt(pairs))
})

test("both peers of a pair agree on whether they're connected, and a pair that gave up can connect by sending more probes", () => {
  const run = runWith({ probes: 100 }, seed)
  const states = statesOf(run)
  expect(states).toContain('gave-up')
  for (let hard = 0; hard < 60; hard += 2) expect(states[hard] === 'connected').toBe(states[hard + 1] === 'connected')
  run.perform('more', { probes: 2000 })
  run.finish()
  expect(connected(run)).toBeGreaterThan(connected(runWith({ probes: 100 }, seed)))
})

test('a symmetric NAT creates one mapping for each opened port, and the ports differ between peer pairs', () => {
  const run = runWith({ pairs: 3, probes: 0 })
  const ports = (node: number) => (run.world.inspect(node) as { readonly openPorts: readonly number[] }).openPorts
  expect(new Set(ports(0)).size).toBe(256)
  expect(ports(0)).not.toEqual(ports(2))
})

test("a pair doesn't connect if the peer behind the symmetric NAT has crashed", () => {
  const actions = [act(1, 'crash', { node: 0 })]
  const run = runWith({ pairs: 1, probes: 2000 }, 7, actions)
  expect(connected(runWith({ pairs: 1, probes: 2000 }))).toBe(1)
  expect(connected(run)).toBe(0)
})
