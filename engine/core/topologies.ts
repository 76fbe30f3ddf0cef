import { checkInteger, checkNumber } from './validation.ts'
import { ln } from './deterministic-math.ts'
import type { Random } from './random.ts'
import { checkSize, topologyFromEdges, topologyFromRows, type Topology } from './topology.ts'

type Edge = readonly [from: number, to: number]

/**
 * A complete graph, in which every node is linked to every other node. It uses O(n) memory, because all neighbor lists
 * are views into one array that holds 0 … n-1 twice.
 */
export function complete(size: number): Topology {
  checkSize(size)
  const doubledIndexes = Int32Array.from({ length: 2 * size }, (_, i) => i % size)
  const neighbors = (node: number): Int32Array => {
    checkInteger('node', node, { min: 0, max: size - 1 })
    return doubledIndexes.subarray(node + 1, node + size)
  }
  return { size, neighbors, degree: () => size - 1, neighborList: (node) => Array.from(neighbors(node)) }
}

/**
 * A ring lattice, in which each node is linked to the `degree / 2` nearest nodes on each side. `degree` must be even.
 */
export function ring(size: number, degree = 2): Topology {
  checkSize(size)
  checkDegree(degree, size)
  return topologyFromEdges(size, ringEdges(size, degree))
}

/** A star with node 0 as its hub. Every other node is linked only to the hub. */
export function star(size: number): Topology {
  checkSize(size)
  return topologyFromEdges(
    size,
    Array.from({ length: size - 1 }, (_, i): Edge => [0, i + 1]),
  )
}

/** A roughly square grid, in which each node is linked to up to four adjacent nodes. The last row may be incomplete. */
export function grid(size: number): Topology {
  checkSize(size)
  const width = Math.ceil(Math.sqrt(size))
  const edges: Edge[] = []
  for (let node = 0; node < size; node++) {
    if ((node + 1) % width !== 0 && node + 1 < size) edges.push([node, node + 1])
    if (node + width < size) edges.push([node, node + width])
  }
  return topologyFromEdges(size, edges)
}

/**
 * A random regular graph, in which every node has exactly `degree` neighbors.
 *
 * We use the pairing model, which is uniform (McKay and Wormald, 1990), and then remove self-loops and parallel edges
 * by swapping edges. The swaps introduce a bias that vanishes as the graph grows. A dense graph is generated as the
 * complement of a sparse one.
 */
export function randomRegular(size: number, degree: number, random: Random): Topology {
  checkSize(size)
  checkDegree(degree, size)
  if ((size * degree) % 2 !== 0) {
    throw new RangeError(`random regular graph: size ${size} times degree ${degree} is odd. Make one of them even`)
  }
  if (2 * degree > size - 1) return complementOf(randomRegular(size, size - 1 - degree, random))
  for (;;) {
    const graph = pairStubs(size, degree, random)
    if (graph !== undefined) return graph.toTopology()
  }
}

/** A random directed graph, in which each node has outbound links to `degree` uniformly chosen nodes. */
export function randomOut(size: number, degree: number, random: Random): Topology {
  checkSize(size)
  checkDegree(degree, size)
  const starts = Int32Array.from({ length: size + 1 }, (_, node) => node * degree)
  const targets = new Int32Array(size * degree)
  /** Records which node last chose each candidate, so it acts as a per-node set that never needs clearing. */
  const chosenBy = new Int32Array(size).fill(-1)
  for (let node = 0; node < size; node++) {
    const row = targets.subarray(starts[node], starts[node + 1])
    for (let i = 0; i < degree; i++) {
      // Floyd's algorithm needs only one draw per neighbor, even when the degree is close to the network size.
      const bound = size - 1 - degree + i
      const drawn = random.integer(bound + 1)
      const choice = chosenBy[drawn] === node ? bound : drawn
      chosenBy[choice] = node
      row[i] = choice < node ? choice : choice + 1
    }
    row.sort()
  }
  return topologyFromRows(starts, targets)
}

/** An Erdős-Rényi G(n, p) graph (Gilbert, 1959), which links each pair with probability `meanDegree / (size - 1)`. */
export function randomGraph(size: number, meanDegree: number, random: Random): Topology {
  checkSize(size)
  checkNumber('mean degree', meanDegree, { min: 0, max: size - 1 })
  if (meanDegree === 0) return topologyFromEdges(size, [])
  const probability = meanDegree / (size - 1)
  if (probability >= 1) return complete(size)
  const edges: Edge[] = []
  // Skip a geometrically distributed number of pairs instead of testing each one (Batagelj and Brandes, 2005).
  const logNoEdgeProbability = ln(1 - probability)
  let from = 1
  let to = -1
  for (;;) {
    to += 1 + Math.floor(ln(1 - random.next()) / logNoEdgeProbability)
    for (; to >= from && from < size; from++) to -= from
    if (from >= size) return topologyFromEdges(size, edges)
    edges.push([from, to])
  }
}

/** A Watts-Strogatz (1998) small-world graph: a ring lattice with each edge rewired with probability `rewiring`. */
export function smallWorld(size: number, degree: number, rewiring: number, random: Random): Topology {
  checkSize(size)
  checkDegree(degree, size)
  checkNumber('rewiring', rewiring, { min: 0, max: 1 })
  const rows: Set<number>[] = Array.from({ length: size }, () => new Set())
  const link = (a: number, b: number): void => {
    rows[a]!.add(b)
    rows[b]!.add(a)
  }
  const lattice = [...ringEdges(size, degree)]
  for (const [from, to] of lattice) link(from, to)
  for (const [from, to] of lattice) {
    if (!random.chance(rewiring) || rows[from]!.size >= size - 1) continue
    let newTarget = random.integer(size)
    while (newTarget === from || rows[from]!.has(newTarget)) newTarget = random.integer(size)
    rows[from]!.delete(to)
    rows[to]!.delete(from)
    link(from, newTarget)
  }
  return topologyFromEdges(
    size,
    rows.flatMap((row, from) => Array.from(row, (to): Edge => [from, to])),
  )
}

/** A Barabási-Albert (1999) scale-free graph. Each new node links to `degree / 2` nodes by preferential attachment. */
export function scaleFree(size: number, degree: number, random: Random): Topology {
  checkSize(size)
  checkDegree(degree, size)
  const edgesPerNode = Math.max(1, Math.floor(degree / 2))
  const edges: Edge[] = []
  const endpoints: number[] = [] // Each node appears once per edge, so a uniform pick is weighted by degree.
  for (let node = 1; node < size; node++) {
    const targets = new Set<number>()
    if (node <= edgesPerNode) for (let other = 0; other < node; other++) targets.add(other)
    while (targets.size < Math.min(edgesPerNode, node)) targets.add(random.pick(endpoints))
    for (const target of targets) {
      edges.push([node, target])
      endpoints.push(node, target)
    }
  }
  return topologyFromEdges(size, edges)
}

function checkDegree(degree: number, size: number): void {
  checkInteger('degree', degree, { min: 0, max: size - 1 })
}

function* ringEdges(size: number, degree: number): Generator<Edge> {
  if (degree % 2 !== 0)
    throw new RangeError(`ring: degree is ${degree}; it must be even, because each side gets half of the links`)
  for (let distance = 1; distance <= degree / 2; distance++) {
    for (let node = 0; node < size; node++) if (size > 1) yield [node, (node + distance) % size]
  }
}

/** Pairs stubs at random and repairs the result. Returns `undefined` if the repair gets stuck, as in tiny graphs. */
function pairStubs(size: number, degree: number, random: Random): Multigraph | undefined {
  const stubs = random.shuffle(Int32Array.from({ length: size * degree }, (_, i) => Math.floor(i / degree)))
  const graph = new Multigraph(size, degree)
  for (let i = 0; i < stubs.length; i += 2) graph.addEdge(stubs[i]!, stubs[i + 1]!)
  const isTaken = (a: number, b: number): boolean => a === b || graph.count(a, b) > 0
  const needsRepair = (i: number): boolean => stubs[i] === stubs[i + 1] || graph.count(stubs[i]!, stubs[i + 1]!) > 1
  let swapsLeft = 100 * stubs.length
  for (let i = 0; i < stubs.length;) {
    if (!needsRepair(i)) {
      i += 2
      continue
    }
    if (swapsLeft-- === 0) return undefined
    const j = 2 * random.integer(stubs.length / 2)
    const a = stubs[i]!
    const b = stubs[i + 1]!
    const c = stubs[j]!
    const d = stubs[j + 1]!
    // Swapping (a,b),(c,d) to (a,d),(c,b) must not add a self-loop or parallel edge, or the repair may not terminate.
    if (i === j || isTaken(a, d) || isTaken(c, b) || (a === c && b === d) || (a === b && c === d)) continue
    graph.removeEdge(a, b)
    graph.removeEdge(c, d)
    graph.addEdge(a, d)
    graph.addEdge(c, b)
    stubs[i + 1] = d
    stubs[j + 1] = b
    if (j < i) i = j
  }
  return graph
}

/** A multigraph in which each node has up to `degree` edges. */
class Multigraph {
  readonly #degree: number
  readonly #rows: Int32Array
  readonly #lengths: Int32Array

  constructor(size: number, degree: number) {
    this.#degree = degree
    this.#rows = new Int32Array(size * degree)
    this.#lengths = new Int32Array(size)
  }

  /** Returns the number of parallel edges between two distinct nodes. */
  count(a: number, b: number): number {
    let count = 0
    const start = a * this.#degree
    for (let i = start; i < start + this.#lengths[a]!; i++) if (this.#rows[i] === b) count++
    return count
  }

  addEdge(a: number, b: number): void {
    this.#rows[a * this.#degree + this.#lengths[a]!++] = b
    this.#rows[b * this.#degree + this.#lengths[b]!++] = a
  }

  removeEdge(a: number, b: number): void {
    this.#removeHalfEdge(a, b)
    this.#removeHalfEdge(b, a)
  }

  /** The graph must not have any self-loops or parallel edges left. */
  toTopology(): Topology {
    const starts = Int32Array.from({ length: this.#lengths.length + 1 }, (_, node) => node * this.#degree)
    for (const start of starts) this.#rows.subarray(start, start + this.#degree).sort()
    return topologyFromRows(starts, this.#rows)
  }

  #removeHalfEdge(node: number, partner: number): void {
    const start = node * this.#degree
    const last = start + --this.#lengths[node]!
    this.#rows[this.#rows.indexOf(partner, start)] = this.#rows[last]!
  }
}

/** Returns the graph that has exactly the edges that `topology` lacks. */
function complementOf(topology: Topology): Topology {
  const edges: Edge[] = []
  for (let a = 0; a < topology.size; a++) {
    const neighbors = new Set(topology.neighbors(a))
    for (let b = a + 1; b < topology.size; b++) if (!neighbors.has(b)) edges.push([a, b])
  }
  return topologyFromEdges(topology.size, edges)
}
