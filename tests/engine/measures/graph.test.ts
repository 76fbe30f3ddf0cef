import { complete, grid, ring, star, topologyFromEdges } from '@peerlab/engine'
import { componentSizes, degreeDistribution, degrees, distancesFrom, inDegrees } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { adjacencyLists } from '../../support/graphs.ts'
import { allDistances, someGraph } from '../../support/small-graphs.ts'

describe('componentSizes', () => {
  test('componentSizes() ignores nodes that the filter excludes, and any paths through those nodes', () => {
    expect(componentSizes(ring(8), (node) => node % 4 !== 0)).toEqual([3, 3])
    expect(componentSizes(ring(8), () => false)).toEqual([])
  })

  test('matches the pairs that can reach each other in random graphs, regardless of link direction', async () => {
    await fc.assert(
      fc.property(someGraph, (topology) => {
        const edges = adjacencyLists(topology).flatMap((row, from) => row.map((to) => [from, to] as const))
        const rows = allDistances(topologyFromEdges(topology.size, edges)).map((row) => row.map(Number.isFinite))
        const components = [...Map.groupBy(rows, String).values()]
        expect(componentSizes(topology)).toEqual(components.map(({ length }) => length).sort((a, b) => b - a))
      }),
      cases(300),
    )
  })
})

describe('distancesFrom', () => {
  test('rejects an out-of-range start node', () => {
    expect(() => distancesFrom(ring(5), 5)).toThrow('start is 5; it must be an integer from 0 to 4')
    expect(() => distancesFrom(ring(5), -1)).toThrow('start is -1')
  })

  test('matches Floyd–Warshall on random graphs, with -1 for unreachable nodes', async () => {
    await fc.assert(
      fc.property(someGraph, (topology) => {
        const expected = allDistances(topology).map((row) => row.map((hops) => (hops === Infinity ? -1 : hops)))
        expect(expected.map((_, start) => [...distancesFrom(topology, start)])).toEqual(expected)
      }),
    )
  })

  test('returns the Manhattan distance on a grid', () => {
    const distances = distancesFrom(grid(25), 0)
    expect([...distances]).toEqual(Array.from({ length: 25 }, (_, node) => (node % 5) + Math.floor(node / 5)))
  })
})

test('out-degrees and in-degrees match the adjacency lists', async () => {
  await fc.assert(
    fc.property(someGraph, (topology) => {
      const rows = adjacencyLists(topology)
      expect([...degrees(topology)]).toEqual(rows.map((row) => row.length))
      expect([...inDegrees(topology)]).toEqual(rows.map((_, node) => rows.flat().filter((to) => to === node).length))
    }),
  )
})

describe('degreeDistribution', () => {
  test('returns the histogram, minimum, maximum, mean, and variance', () => {
    const { variance, ...uneven } = degreeDistribution(degrees(star(5)))
    expect(uneven).toEqual({ counts: Int32Array.of(0, 4, 0, 0, 1), min: 1, max: 4, mean: 8 / 5 })
    expect(variance).toBeCloseTo((4 * (1 - 8 / 5) ** 2 + (4 - 8 / 5) ** 2) / 5, 12)
    const { counts, ...regular } = degreeDistribution(degrees(ring(100, 6)))
    expect(regular).toEqual({ min: 6, max: 6, mean: 6, variance: 0 })
    expect([...counts]).toEqual([0, 0, 0, 0, 0, 0, 100])
    expect(degreeDistribution(degrees(complete(1)))).toMatchObject({ min: 0, max: 0, mean: 0, variance: 0 })
  })

  test('accounts for every node and link in a random graph', async () => {
    await fc.assert(
      fc.property(someGraph, (topology) => {
        const { counts, min, max, mean } = degreeDistribution(inDegrees(topology))
        const values = [...inDegrees(topology)]
        expect(counts.reduce((sum, count) => sum + count, 0)).toBe(topology.size)
        expect(mean).toBeCloseTo(values.reduce((sum, value) => sum + value, 0) / topology.size, 12)
        expect(min).toEqual(Math.min(...values))
        expect(max).toEqual(Math.max(...values))
        for (const [degree, count] of counts.entries()) {
          expect(count).toBe(values.filter((value) => value === degree).length)
        }
      }),
    )
  })

  test('rejects an empty list, and negative or fractional degrees', () => {
    expect(() => degreeDistribution([])).toThrow('number of nodes is 0; it must be an integer from 1')
    expect(() => degreeDistribution([1, -1])).toThrow('degree of node 1 is -1; it must be a non-negative integer')
    expect(() => degreeDistribution([0.5])).toThrow('degree of node 0 is 0.5')
  })
})
