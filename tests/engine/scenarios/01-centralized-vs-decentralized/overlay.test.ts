/** Compares overlay paths with direct paths in the overlay scenario. */
import { bitcoinRegions2019 } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'

const id = 'overlay'
const seeds = [1, 2, 3, 4, 5]

interface NodeDetails {
  readonly region: string
  readonly neighbors: readonly { readonly node: number; readonly region: string; readonly latency: number }[]
  readonly messages: readonly {
    readonly way: readonly { readonly node: number; readonly at: number }[]
    readonly took: number
  }[]
}

test('random links route some local messages across an ocean, so latency stretch is highest within a region', () => {
  for (const seed of seeds) {
    const run = finished(id, seed)
    expect(measured(run, 'coverage')).toBe(1)
    expect(measured(run, 'detours')).toBeGreaterThan(0)
    expect(measured(run, 'home')).toBeGreaterThan(measured(run, 'stretch'))
    expect(measured(run, 'stretch')).toBeGreaterThan(1)
  }
})

test('nearest-peer links connect every node to its two nearest peers', () => {
  const run = finished(id, 7, { nearest: 2 / 3 })
  const details = statesOf(run).map((_, node) => run.world.inspect(node) as unknown as NodeDetails)
  const number = (region: string) => bitcoinRegions2019.names.indexOf(region)
  for (const [node, { region, neighbors }] of details.entries()) {
    const latencies = details
      .flatMap((detailsOf, other) =>
        other === node ? [] : [bitcoinRegions2019.latencies[number(region)]![number(detailsOf.region)]!],
      )
      .sort((a, b) => a - b)
    const linked = neighbors.map(({ latency }) => latency).sort((a, b) => a - b)
    expect(linked.slice(0, 2)).toEqual(latencies.slice(0, 2))
  }
})

test('the flood reaches each node along the fastest overlay path', () => {
  const run = finished(id, 3, { rumors: 1 })
  const details = statesOf(run).map((_, node) => run.world.inspect(node) as unknown as NodeDetails)
  const origin = details.findIndex(({ messages }) => messages[0]!.way.length === 1)
  const best = details.map((_, node) => (node === origin ? 0 : Infinity))
  // Compute the shortest paths with Bellman-Ford.
  for (let round = 0; round < details.length; round++) {
    for (const [node, { neighbors }] of details.entries()) {
      for (const { node: next, latency } of neighbors) best[next] = Math.min(best[next]!, best[node]! + latency)
    }
  }
  for (const [node, { messages }] of details.entries()) expect(messages[0]!.took).toBeCloseTo(best[node]!, 6)
})

test('flooding over the overlay is never faster than direct delivery, and takes longer to reach the last node', () => {
  for (const seed of seeds) {
    const { measured: line, formula } = finished(id, seed, { rumors: 1 }).world.curves(1000)
    const atMost = (time: number) => formula!.points.findLast(([at]) => at <= time)![1]
    for (const [time, share] of line.points) expect(share).toBeLessThanOrEqual(atMost(time))
    const whenAll = (points: typeof line.points) => points.find(([, share]) => share === 1)![0]
    expect(whenAll(formula!.points)).toBeLessThan(whenAll(line.points))
  }
})

test("an injected message that no node published doesn't affect the metrics", () => {
  const forged = { type: 'rumor', id: 'forged', payload: null, ttl: 5 }
  const run = finished(id, 7, { rumors: 1 }, [act(2000, 'inject', { from: 0, to: 1, message: forged })])
  expect(run.world.measures()).toMatchObject({
    coverage: 1,
    stretch: measured(sharedRun(id, 7, { rumors: 1 }), 'stretch'),
  })
})

test('rejects more links per node than there are other nodes', () => {
  expect(() => finished(id, 1, { size: 3 })).toThrow('links is 3, but a network of 3 nodes allows at most 2 per node.')
})
