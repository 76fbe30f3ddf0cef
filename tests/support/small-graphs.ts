import { topologyFromEdges, type Topology } from '@peerlab/engine'
import { fc } from './fast-check.ts'
import { adjacencyLists } from './graphs.ts'

/** Generates graphs of 1 to 9 nodes, which may be directed or disconnected. */
export const someGraph: fc.Arbitrary<Topology> = fc.integer({ min: 1, max: 9 }).chain((size) => {
  const link = fc.tuple(fc.nat(size - 1), fc.nat(size - 1)).filter(([from, to]) => from !== to)
  const links = size === 1 ? fc.constant([]) : fc.array(link, { maxLength: 30 })
  return fc.tuple(links, fc.boolean()).map(([list, directed]) => topologyFromEdges(size, list, { directed }))
})

/** Returns all-pairs hop counts using Floyd–Warshall, with Infinity for unreachable pairs. */
export function allDistances(topology: Topology): number[][] {
  const rows = adjacencyLists(topology)
  const hops = rows.map((row, from) => rows.map((_, to) => (from === to ? 0 : row.includes(to) ? 1 : Infinity)))
  for (const [via] of rows.entries()) {
    for (const [from] of rows.entries()) {
      for (const [to] of rows.entries()) {
        hops[from]![to] = Math.min(hops[from]![to]!, hops[from]![via]! + hops[via]![to]!)
      }
    }
  }
  return hops
}

/** Returns an infinite regular tree truncated `depth` hops from its root, node 0. Nodes are numbered breadth-first. */
export function regularTree(degree: number, depth: number): Topology {
  const edges: [number, number][] = []
  let level = [0]
  let size = 1
  for (let hop = 1; hop <= depth; hop++) {
    const next: number[] = []
    for (const parent of level) {
      for (let child = hop === 1 ? 0 : 1; child < degree; child++) {
        edges.push([parent, size])
        next.push(size++)
      }
    }
    level = next
  }
  return topologyFromEdges(size, edges)
}
