import type { Topology } from '../core/topology.ts'

export interface Clustering {
  /**
   * Each node's local clustering coefficient: the fraction of pairs of its neighbors that are linked to each other. As
   * in most tools, it's 0 for a node with fewer than two neighbors.
   */
  readonly local: Float64Array
  /** The mean of `local` over all nodes, as defined by Watts and Strogatz, "Collective dynamics", 1998. */
  readonly average: number
  /**
   * The global clustering coefficient, or transitivity: three times the number of triangles, divided by the number of
   * two-link paths (0 if there are none). Unlike `average`, it weights every pair of neighbors equally. Newman,
   * Strogatz, and Watts, 2001.
   */
  readonly global: number
  readonly triangles: number
}

/**
 * Computes a graph's clustering coefficients, treating links as undirected. Runs in O(links^1.5) time and uses about 16
 * bytes per link (Schank and Wagner, "Finding, counting and listing all triangles in large graphs", 2005).
 */
export function clustering(topology: Topology): Clustering {
  const { size } = topology
  const links = undirectedLinks(topology)
  const { triangles, atNode } = countTriangles(links)
  const local = new Float64Array(size)
  let sum = 0
  let pairs = 0
  for (let node = 0; node < size; node++) {
    const degree = links.starts[node + 1]! - links.starts[node]!
    const neighborPairs = (degree * (degree - 1)) / 2
    pairs += neighborPairs
    if (neighborPairs > 0) local[node] = atNode[node]! / neighborPairs
    sum += local[node]!
  }
  return { local, average: sum / size, global: pairs === 0 ? 0 : (3 * triangles) / pairs, triangles }
}

/** Adjacency lists in compressed sparse row format. Row i is `targets.subarray(starts[i], starts[i + 1])`. */
interface AdjacencyRows {
  readonly starts: Int32Array
  readonly targets: Int32Array
}

/** Symmetrizes the graph so that each link appears exactly once in the row of each endpoint. */
function undirectedLinks(topology: Topology): AdjacencyRows {
  const { size } = topology
  const incoming = transposed(topology)
  const starts = new Int32Array(size + 1)
  const targets = new Int32Array(2 * incoming.targets.length)
  const seenBy = new Int32Array(size).fill(-1)
  let end = 0
  for (let node = 0; node < size; node++) {
    const add = (row: Int32Array): void => {
      for (let i = 0; i < row.length; i++) {
        if (seenBy[row[i]!] === node) continue
        seenBy[row[i]!] = node
        targets[end++] = row[i]!
      }
    }
    add(topology.neighbors(node))
    add(incoming.targets.subarray(incoming.starts[node], incoming.starts[node + 1]))
    starts[node + 1] = end
  }
  return { starts, targets: targets.subarray(0, end) }
}

/** Reverses every link, using a counting sort. */
function transposed(topology: Topology): AdjacencyRows {
  const { size } = topology
  const starts = new Int32Array(size + 1)
  for (let node = 0; node < size; node++) {
    const row = topology.neighbors(node)
    for (let i = 0; i < row.length; i++) starts[row[i]! + 1]!++
  }
  for (let node = 0; node < size; node++) starts[node + 1]! += starts[node]!
  const targets = new Int32Array(starts[size]!)
  const next = starts.slice(0, size)
  for (let node = 0; node < size; node++) {
    const row = topology.neighbors(node)
    for (let i = 0; i < row.length; i++) targets[next[row[i]!]!++] = node
  }
  return { starts, targets }
}

/** Finds each triangle once, starting from its lowest-ranked vertex. Ranking by degree keeps the rows short. */
function countTriangles(links: AdjacencyRows): { triangles: number; atNode: Float64Array } {
  const size = links.starts.length - 1
  const { starts, targets } = orientByDegree(links)
  const atNode = new Float64Array(size)
  const markedBy = new Int32Array(size).fill(-1)
  let triangles = 0
  for (let node = 0; node < size; node++) {
    const end = starts[node + 1]!
    for (let i = starts[node]!; i < end; i++) markedBy[targets[i]!] = node
    for (let i = starts[node]!; i < end; i++) {
      const peer = targets[i]!
      for (let j = starts[peer]!; j < starts[peer + 1]!; j++) {
        const third = targets[j]!
        if (markedBy[third] !== node) continue
        triangles++
        atNode[node]!++
        atNode[peer]!++
        atNode[third]!++
      }
    }
  }
  return { triangles, atNode }
}

/** Orients each link from its lower-degree endpoint to its higher-degree endpoint, breaking ties by node index. */
function orientByDegree({ starts, targets }: AdjacencyRows): AdjacencyRows {
  const size = starts.length - 1
  const degreeOf = (node: number): number => starts[node + 1]! - starts[node]!
  const upStarts = new Int32Array(size + 1)
  const up = new Int32Array(targets.length / 2)
  let end = 0
  for (let node = 0; node < size; node++) {
    for (let i = starts[node]!; i < starts[node + 1]!; i++) {
      const peer = targets[i]!
      const difference = degreeOf(peer) - degreeOf(node)
      if (difference > 0 || (difference === 0 && peer > node)) up[end++] = peer
    }
    upStarts[node + 1] = end
  }
  return { starts: upStarts, targets: up }
}
