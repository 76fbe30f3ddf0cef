import { complete, grid, ring, star, topologyFromEdges, type Topology } from '@peerlab/engine'
import { degrees } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { fc } from '../../support/fast-check.ts'
import { edgeCount, isConnected, findInvalidEdge, findAsymmetricEdge, adjacencyLists } from '../../support/graphs.ts'

const shapes: readonly (readonly [name: string, make: (size: number) => Topology, smallest: number])[] = [
  ['complete', complete, 1],
  ['ring', (size) => ring(size), 3],
  ['ring of degree 6', (size) => ring(size, 6), 7],
  ['star', star, 1],
  ['grid', grid, 1],
]

describe.each(shapes)('%s', (_name, make, smallest) => {
  test('has the requested size, symmetric edges, and no self-loops or duplicates', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: smallest, max: 60 }), (size) => {
        const topology = make(size)
        expect(topology.size).toBe(size)
        expect(findInvalidEdge(topology)).toBeUndefined()
        expect(findAsymmetricEdge(topology)).toBeUndefined()
      }),
    )
  })

  test('the generated graph is connected', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: smallest, max: 60 }), (size) => {
        expect(isConnected(make(size))).toBe(true)
      }),
    )
  })

  test('returns consistent results from neighbors(), neighborList(), and degree()', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: smallest, max: 60 }), (size) => {
        const topology = make(size)
        for (const [node, row] of adjacencyLists(topology).entries()) {
          expect(topology.neighborList(node)).toEqual(row)
          expect(topology.degree(node)).toEqual(row.length)
          topology.neighborList(node).fill(-1)
          expect([...topology.neighbors(node)]).toEqual(row)
        }
      }),
    )
  })

  test('neighbors() rejects an out-of-range node', () => {
    expect(() => make(9).neighbors(9)).toThrow('node is 9; it must be an integer from 0 to 8')
    expect(() => make(9).neighbors(-1)).toThrow('node is -1; it must be an integer from 0 to 8')
  })
})

describe('complete', () => {
  test('lists all other nodes as neighbors, starting with the next index and wrapping around', () => {
    expect(adjacencyLists(complete(4))).toEqual([
      [1, 2, 3],
      [2, 3, 0],
      [3, 0, 1],
      [0, 1, 2],
    ])
    expect(adjacencyLists(complete(1))).toEqual([[]])
  })

  test('the neighbor lists of a complete graph share one buffer to save memory', () => {
    const topology = complete(1000)
    expect(topology.neighbors(0).buffer).toBe(topology.neighbors(999).buffer)
    expect(topology.neighbors(0).buffer.byteLength).toBeLessThan(100 * 1000)
  })
})

describe('ring', () => {
  test('links each node to its nearest nodes on both sides', () => {
    expect(adjacencyLists(ring(5))).toEqual([
      [1, 4],
      [0, 2],
      [1, 3],
      [2, 4],
      [0, 3],
    ])
    expect([...ring(9, 4).neighbors(0)]).toEqual([1, 2, 7, 8])
  })

  test('a ring gives every node the requested degree, even when that degree makes the graph complete', () => {
    for (const degree of [0, 2, 4, 6, 8]) expect(new Set(degrees(ring(9, degree)))).toEqual(new Set([degree]))
  })
})

describe('star', () => {
  test('uses node 0 as the hub', () => {
    expect(adjacencyLists(star(4))).toEqual([[1, 2, 3], [0], [0], [0]])
  })
})

describe('grid', () => {
  test('links each node to its horizontal and vertical neighbors', () => {
    expect(adjacencyLists(grid(9))).toEqual([
      [1, 3],
      [0, 2, 4],
      [1, 5],
      [0, 4, 6],
      [1, 3, 5, 7],
      [2, 4, 8],
      [3, 7],
      [4, 6, 8],
      [5, 7],
    ])
  })

  test("allows an incomplete last row and doesn't wrap around", () => {
    expect(adjacencyLists(grid(7))).toEqual([[1, 3], [0, 2, 4], [1, 5], [0, 4, 6], [1, 3, 5], [2, 4], [3]])
  })
})

describe('topologyFromEdges', () => {
  test('adds each edge in both directions unless directed is set', () => {
    expect(
      adjacencyLists(
        topologyFromEdges(3, [
          [0, 1],
          [2, 1],
        ]),
      ),
    ).toEqual([[1], [0, 2], [1]])
    expect(
      adjacencyLists(
        topologyFromEdges(
          3,
          [
            [0, 1],
            [2, 1],
          ],
          { directed: true },
        ),
      ),
    ).toEqual([[1], [], [1]])
  })

  test('ignores duplicate edges, including reversed ones', () => {
    const topology = topologyFromEdges(3, [
      [0, 1],
      [0, 1],
      [1, 0],
    ])
    expect(adjacencyLists(topology)).toEqual([[1], [0], []])
    expect(edgeCount(topology)).toBe(1)
  })

  test("doesn't depend on the order of the edges", async () => {
    const edges = fc.uniqueArray(
      fc.tuple(fc.nat(8), fc.nat(8)).filter(([a, b]) => a !== b),
      { maxLength: 20 },
    )
    await fc.assert(
      fc.property(edges, fc.boolean(), (list, directed) => {
        const backwards = [...list].reverse()
        expect(adjacencyLists(topologyFromEdges(9, list, { directed }))).toEqual(
          adjacencyLists(topologyFromEdges(9, backwards, { directed })),
        )
      }),
    )
  })

  test('rejects self-loops and invalid node indexes', () => {
    expect(() => topologyFromEdges(3, [[1, 1]])).toThrow("edge: node 1 can't be its own neighbor")
    expect(() => topologyFromEdges(3, [[0, 3]])).toThrow('edge: to is 3; it must be an integer from 0 to 2')
    expect(() => topologyFromEdges(3, [[-1, 2]])).toThrow('edge: from is -1; it must be an integer from 0 to 2')
    expect(() => topologyFromEdges(3, [[0.5, 2]])).toThrow('edge: from is 0.5')
  })
})
