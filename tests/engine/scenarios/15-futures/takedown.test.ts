/** Tests node removal and domain sinkholing in the takedown scenario. */
import type { RunSpec } from '@peerlab/engine'
import { expectedLargestGroup } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 1) =>
  finished('takedown', seed, parameters, actions)

test('the percolation formula predicts coverage to within 0.1 for random and targeted removal', () => {
  for (const removal of ['random', 'best-connected']) {
    const run = runWith({ size: 3000, removal, removed: 0.1, rounds: 2, latency: 5 })
    expect(Math.abs(measured(run, 'reached') - measured(run, 'expected'))).toBeLessThan(0.1)
  }
  const ring = [2, 2, 2, 2, 2]
  expect(expectedLargestGroup(ring, () => true)).toBe(1)
  expect(expectedLargestGroup(ring, () => false)).toBe(0)
})

test('the "remove-best" action takes down exactly one node', () => {
  const run = runWith({ removed: 0, rounds: 6 }, [act(500, 'remove-best'), act(3500, 'restart', { node: 50 })])
  const { world } = run
  const states = Array.from({ length: 100 }, (_, node) => world.state(node))
  expect(states.filter((state) => state === 'down')).toHaveLength(1)
  expect(measured(run, 'removed')).toBe(0.01)
})

test("half of a botnet's machines receive the update within 69 days, and sinkhole data estimates the botnet's size to within 10%", () => {
  const run = runWith({ way: 'domains', size: 400, rounds: 69, watched: 6 })
  expect(Math.abs(measured(run, 'reached') - 0.5)).toBeLessThan(0.1)
  expect(Math.abs(measured(run, 'estimate') / 399 - 1)).toBeLessThan(0.1)
  const taken = runWith({ way: 'domains', names: 20, watched: 20 })
  expect(taken.world.measures()).toMatchObject({ reached: 0, expected: 0 })
})

test('rejects out-of-range values for "degree", "tried", and "watched", and states the limit', () => {
  expect(() => runWith({ size: 4 })).toThrow('Invalid degree 4 for a network of 4 nodes. Use at most 3.')
  expect(() => runWith({ way: 'domains', names: 5, tried: 6 })).toThrow(
    "tried is 6, but it can't exceed the 5 domains generated per day.",
  )
  expect(() => runWith({ way: 'domains', names: 5 })).toThrow(
    "watched is 6, but it can't exceed the 5 domains generated per day.",
  )
})
