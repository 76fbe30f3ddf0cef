import { checkInteger } from '../core/validation.ts'
import type { Random } from '../core/random.ts'
import type { Topology } from '../core/topology.ts'

/** Returns the sizes of the connected components, largest first, treating links as undirected. */
export function componentSizes(topology: Topology, isIncluded: (node: number) => boolean = () => true): number[] {
  const { size } = topology
  const parents = Int32Array.from({ length: size }, (_, node) => node)
  const find = (node: number): number => {
    let root = node
    while (parents[root] !== root) {
      parents[root] = parents[parents[root]!]! // Path halving keeps the union-find trees shallow.
      root = parents[root]!
    }
    return root
  }
  for (let node = 0; node < size; node++) {
    if (!isIncluded(node)) continue
    const row = topology.neighbors(node)
    for (let i = 0; i < row.length; i++) if (isIncluded(row[i]!)) parents[find(node)] = find(row[i]!)
  }
  const counts = new Int32Array(size)
  for (let node = 0; node < size; node++) if (isIncluded(node)) counts[find(node)]!++
  return Array.from(counts.filter((count) => count > 0).sort()).reverse()
}

/** Returns each node's out-degree. */
export function degrees(topology: Topology): Int32Array {
  return Int32Array.from({ length: topology.size }, (_, node) => topology.neighbors(node).length)
}

/** Returns each node's in-degree, which is the number of nodes that list it as a neighbor. */
export function inDegrees(topology: Topology): Int32Array {
  const counts = new Int32Array(topology.size)
  for (let node = 0; node < topology.size; node++) {
    const row = topology.neighbors(node)
    for (let i = 0; i < row.length; i++) counts[row[i]!]!++
  }
  return counts
}

export interface DegreeDistribution {
  /** A histogram of node counts, indexed by degree from 0 to `max`. */
  readonly counts: Int32Array
  readonly min: number
  readonly max: number
  readonly mean: number
  /** The population variance (divided by n, not n - 1). */
  readonly variance: number
}

/** Summarizes the output of {@link degrees} or {@link inDegrees}. Requires at least one node. */
export function degreeDistribution(values: ArrayLike<number>): DegreeDistribution {
  checkInteger('number of nodes', values.length, { min: 1, max: 2 ** 31 - 1 })
  let min = Infinity
  let max = 0
  let sum = 0
  for (let node = 0; node < values.length; node++) {
    const degree = values[node]!
    if (!(Number.isInteger(degree) && degree >= 0)) {
      throw new RangeError(`degree of node ${node} is ${degree}; it must be a non-negative integer`)
    }
    min = Math.min(min, degree)
    max = Math.max(max, degree)
    sum += degree
  }
  const mean = sum / values.length
  const counts = new Int32Array(max + 1)
  let squares = 0
  for (let node = 0; node < values.length; node++) {
    counts[values[node]!]!++
    squares += (values[node]! - mean) * (values[node]! - mean)
  }
  return { counts, min, max, mean, variance: squares / values.length }
}

/** Returns the hop count from `start` to each node along directed links, or -1 for an unreachable node. */
export function distancesFrom(topology: Topology, start: number): Int32Array {
  const search = new BreadthFirstSearch(topology)
  search.run(start)
  return search.distances
}

export interface PathLength {
  /** The mean shortest path length in hops, over all ordered pairs that have a path. `NaN` if no pair has one. */
  readonly mean: number
  /** The standard error of `mean` due to sampling. It's 0 if every node was used as a source. */
  readonly standardError: number
  /**
   * The fraction of ordered pairs that have a path (1 in a connected graph), estimated from the same sample as `mean`.
   */
  readonly connected: number
  /** The longest shortest path found. This is the diameter if every node was a source, and a lower bound otherwise. */
  readonly longest: number
  /** The number of nodes used as sources for the breadth-first search. */
  readonly sources: number
}

export interface PathLengthOptions {
  /**
   * The number of source nodes to sample, at least 2. Default: all nodes, which is exact but takes O(size × links)
   * time.
   */
  readonly sources?: number
  /** Samples the sources without replacement. Required if `sources` is less than the number of nodes. */
  readonly random?: Random
}

/** Computes the characteristic path length along directed links, by breadth-first search from all nodes or a sample. */
export function pathLength(topology: Topology, { sources, random }: PathLengthOptions = {}): PathLength {
  const { size } = topology
  const starts = pickSources(size, sources, random)
  const search = new BreadthFirstSearch(topology)
  const sums = new Float64Array(starts.length)
  const counts = new Float64Array(starts.length)
  let sum = 0
  let count = 0
  let longest = 0
  for (let i = 0; i < starts.length; i++) {
    counts[i] = search.run(starts[i]!) - 1
    sums[i] = search.sum
    longest = Math.max(longest, search.depth)
    count += counts[i]!
    sum += sums[i]!
  }
  const mean = sum / count
  return {
    mean,
    standardError: starts.length === size ? 0 : standardErrorOfRatio(sums, counts, size),
    connected: size === 1 ? 1 : count / (starts.length * (size - 1)),
    longest,
    sources: starts.length,
  }
}

/**
 * Returns a lower bound on the diameter of the component that contains `start`: the eccentricity of the node farthest
 * from `start`. This double sweep takes two searches regardless of graph size, and it's exact on trees. Magnien,
 * Latapy, and Habib, "Fast computation of empirically tight bounds for the diameter of massive graphs", 2009.
 */
export function diameterAtLeast(topology: Topology, start = 0): number {
  const search = new BreadthFirstSearch(topology)
  search.run(start)
  const first = search.depth
  search.run(search.farthest)
  return Math.max(first, search.depth)
}

/** A breadth-first search that reuses its buffers across repeated searches of the same graph. */
class BreadthFirstSearch {
  readonly distances: Int32Array
  /** The sum of the hop counts to all nodes that the last search reached. */
  sum = 0
  depth = 0
  farthest = 0
  readonly #topology: Topology
  readonly #queue: Int32Array

  constructor(topology: Topology) {
    this.#topology = topology
    this.distances = new Int32Array(topology.size)
    this.#queue = new Int32Array(topology.size)
  }

  /** Returns the number of nodes reached, including `start`. */
  run(start: number): number {
    checkInteger('start', start, { min: 0, max: this.#topology.size - 1 })
    const { distances } = this
    const queue = this.#queue
    distances.fill(-1)
    distances[start] = 0
    queue[0] = start
    let reached = 1
    let sum = 0
    // Stop once every node is reached. In a dense graph, that skips most of the adjacency lists.
    for (let head = 0; head < reached && reached < queue.length; head++) {
      const hops = distances[queue[head]!]! + 1
      const row = this.#topology.neighbors(queue[head]!)
      for (let i = 0; i < row.length; i++) {
        const peer = row[i]!
        if (distances[peer]! >= 0) continue
        distances[peer] = hops
        queue[reached++] = peer
        sum += hops
      }
    }
    this.sum = sum
    this.farthest = queue[reached - 1]!
    this.depth = distances[this.farthest]!
    return reached
  }
}

function pickSources(size: number, sources = size, random?: Random): ArrayLike<number> {
  const all = Int32Array.from({ length: size }, (_, node) => node)
  if (sources >= size) return all
  checkInteger('sources', sources, { min: 2, max: size })
  if (random === undefined) {
    throw new TypeError(
      `sampling ${sources} of ${size} nodes for the path length requires a random stream; pass the "random" option`,
    )
  }
  return random.sample(all, sources)
}

/**
 * Returns the standard error of the ratio estimator Σ sums / Σ counts under sampling without replacement (Cochran,
 * "Sampling techniques", 1977, section 6.4). In a connected graph all counts are equal, so it reduces to the standard
 * error of the mean.
 */
function standardErrorOfRatio(sums: Float64Array, counts: Float64Array, size: number): number {
  const sample = sums.length
  const total = counts.reduce((sum, count) => sum + count, 0)
  const ratio = sums.reduce((sum, value) => sum + value, 0) / total
  const squares = sums.reduce((sum, value, i) => sum + (value - ratio * counts[i]!) * (value - ratio * counts[i]!), 0)
  const variance = (squares / (sample - 1)) * sample * (1 - sample / size)
  return Math.sqrt(variance) / total
}
