/**
 * Compares the attacker's traffic with the victim's in the `amplification` scenario, with and without address
 * validation.
 */
import { amplificationFactors } from '../../../../engine/scenarios/08-dos/amplification/world.ts'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'amplification'
const seed = 1
const services = ['dns', 'ssdp', 'bittorrent', 'kad'] as const

describe('an amplification attack', () => {
  test.each(services)('the amplification factor for %s matches the one published in alert TA14-017A', (service) => {
    const factor = measured(sharedRun(id, seed, { service }), 'factor')
    const published = amplificationFactors[service]
    // Allow 3% for queries still in flight when the run ends, and for rounding responses to whole bytes.
    expect(Math.abs(factor / published - 1)).toBeLessThan(0.03)
  })

  test('the attack stops on the cease action and resumes on the attack action', () => {
    const bytes = (...actions: ReturnType<typeof act>[]) => measured(sharedRun(id, 7, {}, actions), 'attackerBytes')
    const uninterrupted = bytes()
    const stopped = bytes(act(4000, 'cease'))
    expect(stopped).toBeLessThan(uninterrupted / 2)
    expect(bytes(act(4000, 'cease'), act(6000, 'attack', { node: 0 }))).toBeGreaterThan(stopped)
    expect(() => finished(id, 7, {}, [act(1, 'attack', { node: 3 })])).toThrow('Only node 0 can spoof')
  })
})

describe('address validation', () => {
  test('caps the amplification factor at 3 for every service', () => {
    for (const service of services) {
      const factor = measured(sharedRun(id, seed, { service, proof: true }), 'factor')
      expect(factor).toBeLessThanOrEqual(3)
      expect(factor).toBeGreaterThan(2.7)
    }
  })

  test("preserves more than 90% of an honest client's response bytes", () => {
    const unvalidated = measured(sharedRun(id, seed), 'customerFactor')
    const validated = measured(sharedRun(id, seed, { proof: true }), 'customerFactor')
    expect(validated).toBeGreaterThan(0.9 * unvalidated)
    expect(validated).toBeGreaterThan(10 * 3)
  })
})

test('the final measured amplification factor is within 5% of the predicted factor', () => {
  for (const proof of [false, true]) {
    const { measured: line, formula } = finished(id, 7, { proof }).world.curves(50)
    const expected = formula!.points.at(-1)![1]
    expect(Math.abs(line.points.at(-1)![1] / expected - 1)).toBeLessThan(0.05)
  }
})

test('throws if the network is too small for the requested roles', () => {
  expect(() => finished(id, 1, { size: 11, friends: 5 })).toThrow('too many for size=11')
})
