/** Tests that peers in the `last-copy` scenario can download exactly the union of their pieces. */
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'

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

test('when peers are missing random pieces, every peer ends up with exactly the union of the initial pieces', () => {
  for (const seed of seeds) {
    for (const missing of [4, 16, 24]) {
      const parameters = { gaps: 'random', missing, size: 5, upload: 64 }
      const start = measured(sharedRun(id, seed, { ...parameters, duration: 1 }), 'union')
      const end = finished(id, seed, parameters)
      expect(measured(end, 'union')).toBe(start)
      expect(measured(end, 'held')).toBe(start)
    }
  }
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

test('inspecting a node shows its missing pieces and the number of copies of each piece', () => {
  const run = finished(id, 7, { duration: 2000 })
  const { lacked, missing, copies } = run.world.inspect(9) as {
    readonly lacked: readonly number[]
    readonly missing: readonly number[]
    readonly copies: readonly number[]
  }
  expect(missing).toEqual(lacked)
  expect(copies.map((count, piece) => (lacked.includes(piece) ? count === 0 : count === 24))).not.toContain(false)
})

test('the last-copy overview has a row for each node and a column for each piece', () => {
  for (const gaps of ['same', 'scattered']) {
    const run = finished(id, 7, { gaps, duration: 1 })
    const { nodes, copies } = run.world.overview!() as {
      readonly nodes: readonly { readonly isUp: boolean; readonly has: string }[]
      readonly copies: readonly number[]
    }
    expect(nodes.map(({ isUp }) => isUp)).toEqual(nodes.map((_, node) => node > 0))
    expect(nodes[0]!.has).toBe('1'.repeat(32))
    const peers = nodes.slice(1)
    expect(copies).toEqual(copies.map((_, piece) => peers.filter(({ has }) => has[piece] === '1').length))
    expect(copies.filter((count) => count === 0)).toHaveLength(gaps === 'same' ? 1 : 0)
  }
})

test('the last-copy scenario rejects more missing pieces than the file has', () => {
  expect(() => finished(id, 1, { missing: 9, pieces: 8 })).toThrow(
    'missing is 9, but the file has only 8 pieces; use 8 or fewer',
  )
})
