import { topologyFromEdges, type Topology } from '@peerlab/engine'
import { distancesFrom } from '@peerlab/engine/measures'

/** Returns the adjacency lists as plain arrays. */
export function adjacencyLists(topology: Topology): number[][] {
  return Array.from({ length: topology.size }, (_, node) => [...topology.neighbors(node)])
}

/** Describes the first self-loop, duplicate edge, or out-of-range neighbor, if there is one. */
export function findInvalidEdge(topology: Topology): string | undefined {
  for (const [node, row] of adjacencyLists(topology).entries()) {
    if (row.includes(node)) return `node ${node} is its own neighbor`
    if (new Set(row).size !== row.length) return `node ${node} has a duplicate neighbor: ${row.join()}`
    const outOfRange = row.find((other) => !(Number.isInteger(other) && other >= 0 && other < topology.size))
    if (outOfRange !== undefined) return `node ${node} has the out-of-range neighbor ${outOfRange}`
  }
  return undefined
}

/** Describes the first edge that has no reverse edge, if there is one. */
export function findAsymmetricEdge(topology: Topology): string | undefined {
  const sets = adjacencyLists(topology).map((row) => new Set(row))
  for (const [node, row] of sets.entries()) {
    for (const other of row) if (!sets[other]!.has(node)) return `the edge ${node}→${other} has no reverse edge`
  }
  return undefined
}

/** Counts the edges of an undirected graph. */
export function edgeCount(topology: Topology): number {
  return adjacencyLists(topology).reduce((sum, row) => sum + row.length, 0) / 2
}

export function isConnected(topology: Topology): boolean {
  return distancesFrom(topology, 0).every((distance) => distance >= 0)
}

/** Returns a path graph, in which node i is linked to node i + 1. */
export function line(size: number): Topology {
  const edges = Array.from({ length: size - 1 }, (_, i) => [i, i + 1] as const)
  return topologyFromEdges(size, edges)
}
