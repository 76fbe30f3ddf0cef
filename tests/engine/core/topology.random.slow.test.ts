import {
  deriveStream,
  randomGraph,
  randomOut,
  randomRegular,
  scaleFree,
  smallWorld,
  type Random,
  type Topology,
} from '@peerlab/engine'
import { degrees } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { deviateFromUniform, fairDeviate } from '../../support/chi-square.ts'
import { fc } from '../../support/fast-check.ts'
import { edgeCount, isConnected, findInvalidEdge, findAsymmetricEdge, adjacencyLists } from '../../support/graphs.ts'
import { summarize } from '../../support/statistics.ts'

type Generator = (size: number, degree: number, random: Random) => Topology

const smallWorldAt =
  (rewiring: number): Generator =>
  (size, degree, random) =>
    smallWorld(size, degree, rewiring, random)

/** Each generator, with a selection of degrees that are valid for 20 nodes. */
const generators: readonly (readonly [name: string, make: Generator, degrees: readonly number[], directed: boolean])[] =
  [
    ['randomRegular', randomRegular, [0, 1, 2, 3, 4, 8, 15, 18, 19], false],
    ['randomOut', randomOut, [0, 1, 2, 8, 18, 19], true],
    ['randomGraph', randomGraph, [0, 0.5, 1, 4, 18.5, 19], false],
    ['smallWorld', smallWorldAt(0.3), [0, 2, 4, 18], false],
    ['scaleFree', scaleFree, [2, 4, 6, 18], false],
  ]

describe.each(generators)('%s', (_name, make, allowed, directed) => {
  test('has the requested size, no self-loops or duplicate edges, and symmetric edges unless directed', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...allowed), fc.nat(1_000_000), (degree, seed) => {
        const topology = make(20, degree, deriveStream(seed, 'graph'))
        expect(topology.size).toBe(20)
        expect(findInvalidEdge(topology)).toBeUndefined()
        if (!directed) expect(findAsymmetricEdge(topology)).toBeUndefined()
      }),
    )
  })

  test('produces the same graph for the same seed and a different one for a different seed', () => {
    const rows = (seed: number): number[][] => adjacencyLists(make(60, 4, deriveStream(seed, 'graph')))
    expect(rows(1)).toEqual(rows(1))
    expect(rows(1)).not.toEqual(rows(2))
  })
})

const unbiasedGenerators: readonly (readonly [name: string, make: Generator])[] = [
  ['randomRegular', randomRegular],
  ['randomOut', randomOut],
  ['randomGraph', randomGraph],
]

describe.each(unbiasedGenerators)('%s', (_name, make) => {
  // Fixed degrees only reduce the variance of the counts, so the threshold for independent counts still applies.
  test.each([2, 6])('links every pair with equal probability at degree %i', (degree) => {
    const size = 9
    const counts = new Array<number>(size * size).fill(0)
    for (let seed = 0; seed < 4000; seed++) {
      adjacencyLists(make(size, degree, deriveStream(seed, 'pairs'))).forEach((row, node) =>
        row.forEach((other) => counts[node * size + other]!++),
      )
    }
    const isUpper = (_count: number, cell: number): boolean => cell % size > Math.floor(cell / size)
    const isLower = (_count: number, cell: number): boolean => cell % size < Math.floor(cell / size)
    expect(deviateFromUniform(counts.filter(isUpper))).toBeLessThan(fairDeviate)
    expect(deviateFromUniform(counts.filter(isLower))).toBeLessThan(fairDeviate)
  })
})

describe('randomRegular', () => {
  test('gives every node exactly the requested degree for all valid degrees on 2 to 8 nodes', () => {
    for (let size = 2; size <= 8; size++) {
      for (let degree = 0; degree < size; degree++) {
        if ((size * degree) % 2 !== 0) continue
        for (let seed = 0; seed < 40; seed++) {
          const topology = randomRegular(size, degree, deriveStream(seed, 'regular', size, degree))
          expect(new Set(degrees(topology)), `size ${size} degree ${degree} seed ${seed}`).toEqual(new Set([degree]))
        }
      }
    }
  })

  // The step that removes self-loops and parallel edges can get stuck on these inputs, because only self-loops remain
  // or the graph is too dense for edge swaps.
  test.each([
    [4, 2, 3000],
    [5, 2, 3000],
    [6, 2, 3000],
    [8, 3, 3000],
    [6, 5, 50],
    [10, 8, 50],
    [10, 9, 20],
    [40, 37, 20],
  ])('generates a graph with %i nodes and degree %i for each of %i seeds', (size, degree, seeds) => {
    for (let seed = 0; seed < seeds; seed++) {
      const topology = randomRegular(size, degree, deriveStream(seed, 'hard', size, degree))
      if (degrees(topology).some((found) => found !== degree)) expect.fail(`seed ${seed}: ${degrees(topology).join()}`)
    }
  })

  test('can generate all 70 labeled 2-regular graphs on 6 nodes', () => {
    const found = new Set<string>()
    for (let seed = 0; seed < 3000; seed++)
      found.add(JSON.stringify(adjacencyLists(randomRegular(6, 2, deriveStream(seed, 'all')))))
    expect(found.size).toBe(70)
  })

  test('a random regular graph with 500 nodes and degree 3 is connected', () => {
    // The probability of a disconnected graph is O(n^-2) (Wormald, 1981), so all of these seeds should give a connected
    // graph.
    for (let seed = 0; seed < 50; seed++)
      expect(isConnected(randomRegular(500, 3, deriveStream(seed, 'connected')))).toBe(true)
  })
})

describe('randomOut', () => {
  test('gives every node the exact out-degree, with approximately Poisson in-degrees', () => {
    const topology = randomOut(2000, 5, deriveStream(4, 'out'))
    expect(new Set(degrees(topology))).toEqual(new Set([5]))
    const incoming = new Array<number>(2000).fill(0)
    for (const row of adjacencyLists(topology)) for (const other of row) incoming[other]!++
    const { mean, standardError } = summarize(incoming)
    expect(mean).toBe(5)
    // For a Poisson distribution, the variance equals the mean. Allow four standard errors.
    expect(Math.abs(standardError ** 2 * 2000 - 5)).toBeLessThan(4 * Math.sqrt((2 * 25 + 5) / 2000))
  })
})

describe('randomGraph', () => {
  test.each([
    [300, 0.8],
    [300, 6],
    [40, 30],
  ])('has binomial edge counts and degrees with %i nodes and mean degree %d', (size, mean) => {
    const graphs = Array.from({ length: 400 }, (_, seed) => randomGraph(size, mean, deriveStream(seed, 'gnp', size)))
    const pairs = (size * (size - 1)) / 2
    const probability = mean / (size - 1)
    const variance = pairs * probability * (1 - probability)
    const edges = summarize(graphs.map(edgeCount))
    expect(Math.abs(edges.mean - pairs * probability)).toBeLessThan(4 * Math.sqrt(variance / 400))
    expect(Math.abs((edges.standardError ** 2 * 400) / variance - 1)).toBeLessThan(4 * Math.sqrt(2 / 400))
    const firstNode = summarize(graphs.map((graph) => graph.neighbors(0).length))
    const lastNode = summarize(graphs.map((graph) => graph.neighbors(size - 1).length))
    const bound = 4 * Math.sqrt(((size - 1) * probability * (1 - probability)) / 400)
    expect(Math.abs(firstNode.mean - mean)).toBeLessThan(bound)
    expect(Math.abs(lastNode.mean - mean)).toBeLessThan(bound)
  })

  test('a random graph has no edges for a mean degree of 0, and is complete for a mean degree of size - 1', () => {
    expect(edgeCount(randomGraph(30, 0, deriveStream(1, 'none')))).toBe(0)
    expect(edgeCount(randomGraph(30, 29, deriveStream(1, 'all')))).toBe((30 * 29) / 2)
    expect(edgeCount(randomGraph(1, 0, deriveStream(1, 'one')))).toBe(0)
  })
})

describe('smallWorld', () => {
  test('equals the ring lattice when rewiring is 0', () => {
    const topology = smallWorld(20, 4, 0, deriveStream(1, 'lattice'))
    expect([...topology.neighbors(0)]).toEqual([1, 2, 18, 19])
    expect(new Set(degrees(topology))).toEqual(new Set([4]))
  })

  test.each([0.01, 0.1, 0.5, 1])(
    "keeps the edge count and at least half of each node's edges with a rewiring probability of %d",
    (rewiring) => {
      const topology = smallWorld(500, 6, rewiring, deriveStream(2, 'edges'))
      expect(edgeCount(topology)).toBe((500 * 6) / 2)
      expect(Math.min(...degrees(topology))).toBeGreaterThanOrEqual(3)
    },
  )

  test.each([0.1, 0.5, 1])('the fraction of rewired edges matches a rewiring probability of %d', (rewiring) => {
    const topology = smallWorld(3000, 6, rewiring, deriveStream(3, 'moved'))
    const isFar = (a: number, b: number): boolean => Math.min(Math.abs(a - b), 3000 - Math.abs(a - b)) > 3
    const far =
      adjacencyLists(topology).reduce((sum, row, node) => sum + row.filter((other) => isFar(node, other)).length, 0) / 2
    // About one in a thousand rewired edges lands near its node again.
    expect(Math.abs(far / 9000 - rewiring)).toBeLessThan(
      4 * Math.sqrt((rewiring * (1 - rewiring)) / 9000) + 0.004 * rewiring,
    )
  })

  test('terminates on a complete graph, where no edge can be rewired', () => {
    expect(edgeCount(smallWorld(5, 4, 1, deriveStream(1, 'full')))).toBe(10)
  })
})

describe('scaleFree', () => {
  test('a scale-free graph gains degree / 2 edges for each new node and stays connected', () => {
    const topology = scaleFree(500, 6, deriveStream(1, 'links'))
    expect(edgeCount(topology)).toBe(1 + 2 + 497 * 3)
    expect(Math.min(...degrees(topology))).toBe(3)
    expect(isConnected(topology)).toBe(true)
  })

  test('node degrees follow the preferential attachment distribution P(degree ≥ k) = m(m+1) / k(k+1)', () => {
    // Bollobás, Riordan, Spencer, Tusnády: "The degree sequence of a scale-free random graph process", 2001.
    const size = 20_000
    const found = degrees(scaleFree(size, 4, deriveStream(5, 'tail')))
    for (const k of [2, 3, 4, 5, 8, 12, 20]) {
      const expected = (2 * 3) / (k * (k + 1))
      const share = found.filter((degree) => degree >= k).length / size
      expect(Math.abs(share - expected), `k = ${k}`).toBeLessThan(0.01)
    }
    expect(Math.max(...found)).toBeGreaterThan(100)
  })
})
