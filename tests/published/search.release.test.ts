/**
 * Checks search in unstructured overlays against values derived from two models. In Cohen and Shenker, "Replication
 * strategies in unstructured peer-to-peer networks", SIGCOMM 2002, a search probes random nodes, so its expected cost
 * is the number of nodes per replica. Greedy routing follows Kleinberg, "The small-world phenomenon: an algorithmic
 * perspective", STOC 2000.
 */
import { deriveStream, randomRegular, Simulation } from '@peerlab/engine'
import { allocateReplicas, expectedProbes, KleinbergGrid, mean, Zipf } from '@peerlab/engine/measures'
import { Flooding } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectExact, expectPublished, isFull, onlyInFull, seeds } from './results.ts'

const replication = 'Cohen and Shenker 2002'

/** Runs the `copies` scenario and returns the probe count of each search. */
function probes(seed: number, parameters: { readonly [name: string]: unknown }): readonly number[] {
  return finished('copies', seed, parameters).world.history!() as readonly number[]
}

test.each([
  ['equal', 1, 1000],
  ['demand', 1, 1000],
  ['root', 1, 510],
  ['root', 0.8, 700],
  ['root', 1.2, 327],
] as const)(
  'with the replication rule "%s" and a Zipf exponent of %d, a search needs %d probes on average',
  (rule, exponent, published) => {
    const size = 100_000
    const items = 1000
    const demand = new Zipf(items, exponent).shares()
    const expected = expectedProbes(demand, allocateReplicas(rule, demand, size), size)
    expect(Math.abs(expected / published - 1)).toBeLessThan(0.01)
    if (exponent !== 1) return
    const quantity = `probes per search, replication rule: ${rule}`
    // A run with 100,000 nodes takes seconds, so the sampled suite tests only one of the three replication rules.
    if (rule !== 'root' && !isFull) return onlyInFull(quantity)
    // Enough searches to bring the standard error down to a third of the tolerance.
    const searches = isFull ? 4800 : 150
    const measured = seeds(5, 1).flatMap((seed) =>
      probes(seed, { rule, size, items, popularity: exponent, searches, interval: 1, latency: 1 }),
    )
    expectPublished(
      { quantity, source: replication, published, tolerance: 0.02 * published, seeds: seeds(5, 1).length },
      measured,
    )
  },
)

test('path replication approaches the optimal cost without knowing the query rates', () => {
  const measured = seeds(5, 1).map((seed) => {
    // Run searches sequentially, as in the model, and discard the first half as warm-up.
    const all = probes(seed, {
      begin: 'equal',
      size: 10_000,
      items: 100,
      searches: isFull ? 24_000 : 5000,
      interval: 400,
    })
    return mean(all.slice(all.length / 2))
  })
  expectPublished(
    { quantity: 'probes per search, replication rule: path', source: replication, published: 73, tolerance: 5 },
    measured,
  )
})

test.each([
  [4, 30_001],
  [8, 70_001],
])('an unlimited flood with degree %d sends 2E - n + 1 = %d messages', (degree, messages) => {
  const size = 10_000
  const topology = randomRegular(size, degree, deriveStream(1, 'flood', degree))
  const simulation = new Simulation({ seed: 1, topology, protocol: (host) => new Flooding(host, { ttl: 255 }) })
  simulation.runUntil(0)
  simulation.command(0, { type: 'publish', id: 'query', payload: null })
  simulation.run()
  const useful = Number((size - 1) / simulation.packets.sent).toFixed(3)
  expectExact(
    { quantity: `messages per flood, n = ${size}, degree ${degree}`, source: '2E − n + 1' },
    { messages: simulation.packets.sent, useful },
    { messages, useful: degree === 4 ? '0.333' : '0.143' },
  )
})

test.each([
  [0, 21.1],
  [1, 19.2],
  [2, 22.2],
  [3, 38.1],
])('greedy routing on a 100 × 100 torus with exponent %d takes %d hops on average', (exponent, published) => {
  const grid = new KleinbergGrid(100, exponent)
  const measured = seeds(20, 4).map((seed) => {
    const random = deriveStream(seed, 'routes')
    return mean(Array.from({ length: 500 }, () => grid.hops(random)))
  })
  expectPublished(
    {
      quantity: `greedy routing, side 100, r = ${exponent}: hops`,
      source: 'Kleinberg 2000 (model)',
      published,
      tolerance: 0.03 * published,
    },
    measured,
  )
})

test('the hit rate of a cache holding the top 1% of a million items depends on the Zipf exponent', () => {
  for (const [exponent, published] of [
    [1, 0.68],
    [0.8, 0.362],
    [0.64, 0.186],
  ] as const) {
    expectPublished(
      {
        quantity: `requests for the top 1%, Zipf w = ${exponent}`,
        source: 'H(10⁴) / H(10⁶)',
        published,
        tolerance: 0.0005,
      },
      [new Zipf(1_000_000, exponent).shareOfTop(10_000)],
    )
  }
})
