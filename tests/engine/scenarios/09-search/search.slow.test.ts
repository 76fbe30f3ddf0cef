/** Runs each search method on the same workload. */
import { expect, test } from 'vitest'
import type { SearchHistory } from '../../../../engine/scenarios/09-search/search/world.ts'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'search'
const seeds = [1, 2, 3]
const meanOf = (name: string, parameters: object): number =>
  seeds.reduce((sum, seed) => sum + measured(sharedRun(id, seed, { searches: 20, ...parameters }), name), 0) / 3

test('every search method runs the same queries and finds every item', () => {
  const workloads = ['index', 'flooding', 'expanding-ring', 'walkers', 'supernodes', 'dht', 'servers-and-dht'].map(
    (way) => {
      const run = finished(id, 5, { way })
      expect(measured(run, 'found'), way).toBe(1)
      return (run.world.history!() as SearchHistory).map(({ node, item }) => [node, item])
    },
  )
  expect(workloads[0]).toHaveLength(6)
  for (const each of workloads) expect(each).toEqual(workloads[0])
})

test('a central index answers in two messages and handles all of the load', () => {
  expect(meanOf('perSearch', { way: 'index' })).toBe(2)
  expect(meanOf('busiest', { way: 'index' })).toBe(1)
})

test('keyword queries never succeed in a DHT, sometimes succeed in a DHT with index servers, and always succeed with other methods', () => {
  expect(meanOf('found', { way: 'dht', question: 'word' })).toBe(0)
  const some = meanOf('found', { way: 'servers-and-dht', question: 'word' })
  expect(some).toBeGreaterThan(0.2)
  expect(some).toBeLessThan(0.9)
  for (const way of ['index', 'flooding', 'walkers']) expect(meanOf('found', { way, question: 'word' }), way).toBe(1)
})

test('a run ends after the last search, even if maintenance traffic continues', () => {
  for (const way of ['index', 'dht', 'walkers']) {
    const run = finished(id, 2, { way })
    expect(run.session.simulation.now, way).toBeLessThan(10_000)
  }
})

test('the curve ends at the last event when the run has no events left', () => {
  const run = finished(id, 2, { way: 'flooding', searches: 1, interval: 60_000 })
  expect(run.world.curves(100).measured.points.at(-1)![0]).toBe(run.session.simulation.lastEventTime)
})

test('a manually triggered search is counted and extends the run', () => {
  const run = finished(id, 1, {}, [act(3500, 'search-rare', { node: 3 })])
  expect(run.world.measures()).toMatchObject({ searches: 7, found: 1 })
})
