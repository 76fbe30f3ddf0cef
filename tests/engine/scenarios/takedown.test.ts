/** What a network survives, and what researchers see of infected machines that look for an update. */
import type { RunSpec } from '@peerlab/engine'
import { expectedLargestGroup, machinesBehind, shareThatMet } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 1) =>
  finished('takedown', seed, parameters, actions)

test('half may fail by chance, and most of the others still hear each other; a chosen fifth is enough to end that', () => {
  for (const seed of [1, 3, 5]) {
    expect(measured(runWith({ removal: 'random' }, [], seed), 'reached')).toBeGreaterThan(0.5)
    expect(measured(runWith({ removed: 0.2 }, [], seed), 'reached')).toBeLessThan(0.4)
    // Where all have as many links, there is nobody to choose.
    const even = runWith({ topology: 'random-regular', removed: 0.2 }, [], seed)
    expect(measured(even, 'reached')).toBeGreaterThan(0.95)
  }
})

test('the numbers of links alone tell nearly how many stay together, whoever goes', () => {
  for (const removal of ['random', 'best-connected']) {
    const run = runWith({ size: 3000, removal, removed: 0.1, rounds: 2, latency: 5 })
    expect(Math.abs(measured(run, 'reached') - measured(run, 'expected'))).toBeLessThan(0.1)
  }
  const ring = [2, 2, 2, 2, 2]
  expect(expectedLargestGroup(ring, () => true)).toBe(1)
  expect(expectedLargestGroup(ring, () => false)).toBe(0)
})

test('whoever is removed by hand hears nothing more, and a restarted node does', () => {
  const run = runWith({ removed: 0, rounds: 6 }, [act(500, 'remove-best'), act(3500, 'restart', { node: 50 })])
  const { world } = run
  const states = Array.from({ length: 100 }, (_, node) => world.state(node))
  expect(states.filter((state) => state === 'down')).toHaveLength(1)
  expect(measured(run, 'removed')).toBe(0.01)
})

test('machines find the update at the rate that follows from the lists, and researchers count them rightly', () => {
  const run = runWith({ way: 'domains', size: 400, rounds: 69, watched: 6 })
  expect(Math.abs(measured(run, 'reached') - 0.5)).toBeLessThan(0.1)
  expect(Math.abs(measured(run, 'estimate') / 399 - 1)).toBeLessThan(0.1)
  const taken = runWith({ way: 'domains', names: 20, watched: 20 })
  expect(taken.world.measures()).toMatchObject({ reached: 0, expected: 0 })
})

test('a list of names that all are tried is met at once; none that is registered is never met', () => {
  expect(shareThatMet({ names: 10, tried: 10 }, 1, 1)).toBe(1)
  expect(shareThatMet({ names: 10, tried: 3 }, 1, 1)).toBeCloseTo(0.3, 12)
  expect(shareThatMet({ names: 10, tried: 3 }, 0, 100)).toBe(0)
  expect(machinesBehind({ names: 10, tried: 5 }, 2, 100)).toBe(100)
})

test('what cannot be is refused in words', () => {
  expect(() => runWith({ size: 4 })).toThrow('degree is 4; in a network of 4 take at most 3')
  expect(() => runWith({ way: 'domains', names: 5, tried: 6 })).toThrow('tried is 6; there are 5 names a day')
  expect(() => runWith({ way: 'domains', names: 5 })).toThrow('watched is 6; there are 5 names a day')
})
