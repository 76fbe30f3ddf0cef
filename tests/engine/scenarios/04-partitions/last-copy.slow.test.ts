/** Tests that peers in the `last-copy` scenario can download exactly the union of their pieces. */
import { describe, expect, test } from 'vitest'
import { act, finished, measured, statesOf } from '../../../support/scenario-runs.ts'

const id = 'last-copy'
const seeds = [1, 2]

describe('a swarm in which every peer has 97% of the file', () => {
  test('the swarm never finishes if all peers are missing the same piece', () => {
    for (const seed of seeds) {
      const run = finished(id, seed)
      expect(run.world.measures()).toMatchObject({ held: 31 / 32, union: 31 / 32, complete: 0, rarest: 0, time: null })
      expect(statesOf(run)).toEqual(['down', ...Array<string>(24).fill('incomplete')])
    }
  })

  test('the swarm finishes without a seeder if the peers are missing different pieces', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { gaps: 'scattered' })
      expect(run.world.measures()).toMatchObject({ held: 1, union: 1, complete: 24 })
      expect(measured(run, 'time')).toBeGreaterThan(0)
    }
  })

  test("the swarm finishes with one seeder, unless the seeder leaves too early and doesn't return", () => {
    for (const seed of seeds) {
      const start = finished(id, seed, { copies: 1, duration: 1 })
      const holder = statesOf(start).indexOf('complete')
      expect(holder).toBeGreaterThan(0)
      expect(finished(id, seed, { copies: 1 }).world.measures()).toMatchObject({ held: 1, complete: 24 })
      const early = finished(id, seed, { copies: 1 }, [act(10, 'crash', { node: holder })])
      expect(early.world.measures()).toMatchObject({ complete: 0, union: 31 / 32 })
      const back = finished(id, seed, { copies: 1 }, [
        act(10, 'crash', { node: holder }),
        act(20_000, 'restart', { node: holder }),
      ])
      expect(back.world.measures()).toMatchObject({ held: 1, complete: 24 })
    }
  })

  test('the swarm finishes when the original seeder comes back', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, {}, [act(10_000, 'restart', { node: 0 })])
      expect(run.world.measures()).toMatchObject({ held: 1, complete: 25, rarest: 25 })
      expect(measured(run, 'time')).toBeGreaterThan(10_000)
    }
  })
})

test('when each peer lacks random pieces, the fraction of the file that the swarm has is 1 - (missing / pieces)^peers', () => {
  const parameters = { gaps: 'random', missing: 16, size: 4, pieceLength: 1, duration: 1 }
  const runs = Array.from({ length: 100 }, (_, seed) => finished(id, seed, parameters))
  const mean = runs.reduce((sum, run) => sum + measured(run, 'union'), 0) / runs.length
  const predicted = measured(runs[0]!, 'predicted')
  expect(predicted).toBeCloseTo(7 / 8, 12)
  // Each of the 3,200 pieces is present with this probability. Sampling without replacement only lowers the variance.
  expect(Math.abs(mean - predicted)).toBeLessThan(3 * Math.sqrt((predicted * (1 - predicted)) / (100 * 32)))
})

test('the last-copy scenario rejects more missing pieces than the file has', () => {
  expect(() => finished(id, 1, { missing: 9, pieces: 8 })).toThrow(
    'missing is 9, but the file has only 8 pieces; use 8 or fewer',
  )
})
