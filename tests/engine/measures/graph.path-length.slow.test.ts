import {
  complete,
  deriveStream,
  grid,
  randomGraph,
  randomOut,
  ring,
  smallWorld,
  star,
  topologyFromEdges,
} from '@peerlab/engine'
import { diameterAtLeast, distancesFrom, pathLength } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { line } from '../../support/graphs.ts'
import { allDistances, someGraph } from '../../support/small-graphs.ts'

describe('pathLength', () => {
  test('matches the brute-force mean over all connected pairs', async () => {
    await fc.assert(
      fc.property(someGraph, (topology) => {
        const { size } = topology
        const paths = allDistances(topology)
          .flat()
          .filter((hops) => hops > 0 && hops < Infinity)
        const found = pathLength(topology)
        // The actual and expected means are both NaN if no pair of nodes has a path.
        expect(found.mean).toBe(paths.reduce((sum, hops) => sum + hops, 0) / paths.length)
        expect(found.longest).toBe(Math.max(0, ...paths))
        expect(found.connected).toBeCloseTo(size === 1 ? 1 : paths.length / (size * (size - 1)), 12)
        expect(found.standardError).toBe(0)
        expect(found.sources).toEqual(size)
      }),
      cases(300),
    )
  })

  test('matches the closed forms for complete graphs, stars, rings, and grids', () => {
    expect(pathLength(complete(50))).toEqual({ mean: 1, standardError: 0, connected: 1, longest: 1, sources: 50 })
    expect(pathLength(star(50))).toMatchObject({ mean: (2 * 49 + 49 * 48 * 2) / (50 * 49), longest: 2 })
    expect(pathLength(ring(51))).toMatchObject({ mean: (51 + 1) / 4, longest: 25 })
    expect(pathLength(ring(50))).toMatchObject({ mean: 50 ** 2 / 4 / 49, longest: 25 })
    // Grid distance is Manhattan distance. Along an axis of width w, it averages (w² - 1)/(3w) over all pairs,
    // including a node paired with itself.
    expect(pathLength(grid(49)).mean).toBeCloseTo((2 * (48 / 21) * 49) / 48, 12)
    expect(pathLength(grid(49)).longest).toBe(12)
  })

  test('the mean path length is NaN for a graph with no links or a single node', () => {
    const edgeless = topologyFromEdges(4, [])
    expect(pathLength(edgeless)).toEqual({ mean: NaN, standardError: 0, connected: 0, longest: 0, sources: 4 })
    expect(pathLength(complete(1))).toMatchObject({ mean: NaN, connected: 1, longest: 0 })
  })

  test.each([
    ['connected', smallWorld(300, 6, 0.1, deriveStream(2, 'sampled'))],
    ['disconnected', randomGraph(300, 1.5, deriveStream(2, 'sampled'))],
    ['directed', randomOut(300, 2, deriveStream(2, 'sampled'))],
  ])('reports a standard error that matches the actual sampling error in a %s graph', (_name, graph) => {
    const exact = pathLength(graph)
    const samples = Array.from({ length: 400 }, (_, i) =>
      pathLength(graph, { sources: 60, random: deriveStream(i, 'sources') }),
    )
    const squares = samples.map(({ mean }) => (mean - exact.mean) ** 2)
    const stated = samples.map(({ standardError }) => standardError ** 2)
    const ratio = Math.sqrt(squares.reduce((a, b) => a + b) / stated.reduce((a, b) => a + b))
    // A standard deviation estimated from 400 samples has a relative error of about 1/√800.
    expect(Math.abs(ratio - 1)).toBeLessThan(4 / Math.sqrt(800))
    expect(samples.every(({ longest, sources }) => longest <= exact.longest && sources === 60)).toBe(true)
    const connected = samples.reduce((sum, sample) => sum + sample.connected, 0) / samples.length
    expect(Math.abs(connected - exact.connected)).toBeLessThan(0.02)
  })

  test('pathLength() is exact and needs no random generator when it measures from every node', () => {
    expect(pathLength(ring(20), { sources: 20 })).toEqual(pathLength(ring(20)))
    expect(pathLength(ring(20), { sources: 1000 })).toEqual(pathLength(ring(20)))
  })

  test('pathLength() throws if asked to sample fewer than two source nodes, or to sample without a random generator', () => {
    expect(() => pathLength(ring(9), { sources: 1, random: deriveStream(1) })).toThrow(
      'sources is 1; it must be an integer from 2 to 9',
    )
    expect(() => pathLength(ring(9), { sources: 4 })).toThrow(
      'sampling 4 of 9 nodes for the path length requires a random stream; pass the "random" option',
    )
  })
})

describe('diameterAtLeast', () => {
  test("diameterAtLeast() returns the length of an actual shortest path that's at least as long as any from the start node", async () => {
    await fc.assert(
      fc.property(someGraph, fc.nat(8), (topology, any) => {
        const start = any % topology.size
        const paths = allDistances(topology)
          .flat()
          .filter((hops) => hops < Infinity)
        const bound = diameterAtLeast(topology, start)
        expect(paths).toContain(bound)
        expect(bound).toBeGreaterThanOrEqual(Math.max(...distancesFrom(topology, start)))
      }),
      cases(300),
    )
  })

  test('diameterAtLeast() is exact on a tree from any start node', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(100), { maxLength: 60 }), fc.nat(59), (parents, any) => {
        const size = parents.length + 1
        const tree = topologyFromEdges(
          size,
          parents.map((parent, i) => [parent % (i + 1), i + 1] as const),
        )
        expect(diameterAtLeast(tree, any % size)).toBe(pathLength(tree).longest)
      }),
      cases(100),
    )
  })

  test('diameterAtLeast() is exact on basic topologies, including a path graph when the search starts at the middle node', () => {
    expect(diameterAtLeast(line(101), 50)).toBe(100)
    expect(diameterAtLeast(complete(30))).toBe(1)
    expect(diameterAtLeast(star(30))).toBe(2)
    expect(diameterAtLeast(ring(31))).toBe(15)
    expect(diameterAtLeast(topologyFromEdges(3, [[0, 1]]), 2)).toBe(0)
  })

  test('rejects an out-of-range start node', () => {
    expect(() => diameterAtLeast(ring(5), 5)).toThrow('start is 5; it must be an integer from 0 to 4')
  })
})
