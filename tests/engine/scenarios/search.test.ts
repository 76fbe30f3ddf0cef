/** The scenario `search`: one network, one question, and the price of each way to ask. */
import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../support/scenario-runs.ts'

const id = 'search'
const seeds = [1, 2, 3]
const of = (name: string, parameters: object): number =>
  seeds.reduce((sum, seed) => sum + measured(sharedRun(id, seed, { searches: 20, ...parameters }), name), 0) / 3

interface Search {
  readonly node: number
  readonly item: number
}

test('everybody asks the same in each way, and finds it', () => {
  const questions = ['index', 'flooding', 'expanding-ring', 'walkers', 'supernodes', 'dht', 'servers-and-dht'].map(
    (way) => {
      const run = finished(id, 5, { way })
      expect(measured(run, 'found'), way).toBe(1)
      return (run.world.history!() as unknown as readonly Search[]).map(({ node, item }) => [node, item])
    },
  )
  expect(questions[0]).toHaveLength(6)
  for (const each of questions) expect(each).toEqual(questions[0])
})

test('an index answers with two messages, and carries them all', () => {
  expect(of('perSearch', { way: 'index' })).toBe(2)
  expect(of('busiest', { way: 'index' })).toBe(1)
})

test('a flood costs each link twice, a ring less, walkers less again; then no node has much to carry', () => {
  const [flood, ring, walkers] = ['flooding', 'expanding-ring', 'walkers'].map((way) => of('perSearch', { way }))
  // 60 nodes with 4 neighbors: 2 · 120 - 59 queries, and the hits.
  expect(flood).toBeGreaterThan(181)
  expect(ring).toBeLessThan(flood! / 2)
  expect(walkers).toBeLessThan(ring!)
  expect(of('busiest', { way: 'flooding' })).toBeLessThan(0.1)
  expect(of('busiest', { way: 'supernodes' })).toBeGreaterThan(0.3)
})

test('a flood that may not go far misses what is rare', () => {
  const far = { size: 400, copies: 1, popularity: 0 }
  expect(of('found', { ...far, ttl: 2 })).toBeLessThan(0.3)
  expect(of('found', { ...far, ttl: 7 })).toBe(1)
})

test('a hash table finds no words; servers in front of it find some, and all others find them all', () => {
  expect(of('found', { way: 'dht', question: 'word' })).toBe(0)
  const some = of('found', { way: 'servers-and-dht', question: 'word' })
  expect(some).toBeGreaterThan(0.2)
  expect(some).toBeLessThan(0.9)
  for (const way of ['index', 'flooding', 'walkers']) expect(of('found', { way, question: 'word' }), way).toBe(1)
})

test('a run ends when its last search had its time, whatever nodes go on with', () => {
  for (const way of ['index', 'dht', 'walkers']) {
    const run = finished(id, 2, { way })
    expect(run.session.simulation.now, way).toBeLessThan(10_000)
  }
})

test('a search that somebody adds counts, and the run goes on for it', () => {
  const run = finished(id, 1, {}, [act(3500, 'search-rare', { node: 3 })])
  expect(run.world.measures()).toMatchObject({ searches: 7, found: 1 })
})
