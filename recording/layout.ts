import type { Drawing, Topology } from '@peerlab/engine'

/** A force-directed layout takes quadratic time, so networks above this size use the disc layout instead. */
const maxForceDirectedNodes = 400

/** Returns a deterministic position for each node, as x, y pairs from 0 to 1. */
export function layOut(topology: Topology, kind: unknown): Float32Array {
  const { size } = topology
  if (kind === 'ring' || (kind === 'small-world' && size <= maxForceDirectedNodes) || isRing(topology))
    return circle(size, 0)
  if (kind === 'grid') return grid(size)
  // A scenario with a fixed topology has no kind.
  if (kind === 'star' || kind === undefined) return circle(size, canCenterFirstNode(topology) ? 1 : 0)
  return size <= maxForceDirectedNodes && kind !== 'complete' ? forceDirected(topology) : disc(size)
}

/** Like {@link layOut}, but keeps the nodes where they were drawn. */
export function layOutDrawing({ nodes }: Drawing): Float32Array {
  return fitToUnitSquare(Float32Array.from(nodes.flatMap(({ x, y }) => [x, y])))
}

/** Tests whether each node's only neighbors are its predecessor and successor. */
function isRing(topology: Topology): boolean {
  const { size } = topology
  for (let node = 0; node < size; node++)
    if (topology.degree(node) !== 2 || !topology.neighbors(node).includes((node + 1) % size)) return false
  return true
}

/** Node 0 goes in the center if it has neighbors. Three nodes are then in a line, which suits only a star. */
function canCenterFirstNode(topology: Topology): boolean {
  return topology.degree(0) > (topology.size === 3 ? 1 : 0)
}

function circle(size: number, centerNodeCount: number): Float32Array {
  const positions = new Float32Array(2 * size).fill(0.5)
  for (let node = centerNodeCount; node < size; node++) {
    const angle = (2 * Math.PI * (node - centerNodeCount)) / Math.max(size - centerNodeCount, 1) - Math.PI / 2
    positions[2 * node] = 0.5 + 0.48 * Math.cos(angle)
    positions[2 * node + 1] = 0.5 + 0.48 * Math.sin(angle)
  }
  return positions
}

function grid(size: number): Float32Array {
  const width = Math.ceil(Math.sqrt(size))
  const height = Math.ceil(size / width)
  return Float32Array.from({ length: 2 * size }, (_, i) => {
    const node = i >> 1
    const step = i % 2 === 0 ? node % width : Math.floor(node / width)
    const steps = i % 2 === 0 ? width : height
    return steps === 1 ? 0.5 : 0.03 + (0.94 * step) / (steps - 1)
  })
}

/** Spreads the nodes evenly over a disc in a sunflower spiral (Vogel 1979). */
function disc(size: number): Float32Array {
  const goldenAngle = Math.PI * (3 - Math.sqrt(5))
  return Float32Array.from({ length: 2 * size }, (_, i) => {
    const node = i >> 1
    const radius = 0.49 * Math.sqrt((node + 0.5) / size)
    return 0.5 + radius * (i % 2 === 0 ? Math.cos(node * goldenAngle) : Math.sin(node * goldenAngle))
  })
}

/** A Fruchterman-Reingold (1991) layout with linear cooling. It starts from the disc layout, so it's deterministic. */
function forceDirected(topology: Topology): Float32Array {
  const { size } = topology
  const positions = disc(size)
  const idealDistance = Math.sqrt(1 / size) * 0.9
  const displacements = new Float64Array(2 * size)
  const rounds = size <= 100 ? 300 : 120
  for (let round = 0; round < rounds; round++) {
    displacements.fill(0)
    for (let a = 0; a < size; a++) {
      for (let b = a + 1; b < size; b++) applyForce(a, b, (distance) => (idealDistance * idealDistance) / distance)
      for (const b of topology.neighbors(a)) applyForce(a, b, (distance) => -(distance * distance) / idealDistance / 2)
    }
    const maxStep = 0.08 * (1 - round / rounds)
    for (let node = 0; node < size; node++) {
      const x = displacements[2 * node]!
      const y = displacements[2 * node + 1]!
      const length = Math.hypot(x, y) || 1
      const step = Math.min(length, maxStep) / length
      positions[2 * node]! += x * step
      positions[2 * node + 1]! += y * step
    }
  }
  return spreadOut(fitToUnitSquare(positions))

  function applyForce(a: number, b: number, force: (distance: number) => number): void {
    const dx = positions[2 * a]! - positions[2 * b]!
    const dy = positions[2 * a + 1]! - positions[2 * b + 1]!
    const distance = Math.max(Math.hypot(dx, dy), 1e-4)
    const strength = force(distance) / distance
    displacements[2 * a]! += dx * strength
    displacements[2 * a + 1]! += dy * strength
    displacements[2 * b]! -= dx * strength
    displacements[2 * b + 1]! -= dy * strength
  }
}

/** Pushes close nodes apart, because the forces pull most of a random graph into a knot in the middle. */
function spreadOut(positions: Float32Array): Float32Array {
  const minDistance = 0.85 / Math.sqrt(positions.length / 2)
  for (let round = 0; round < 30; round++) {
    for (let a = 0; a < positions.length; a += 2) {
      for (let b = a + 2; b < positions.length; b += 2) {
        const dx = positions[a]! - positions[b]!
        const dy = positions[a + 1]! - positions[b + 1]!
        const distance = Math.sqrt(dx * dx + dy * dy)
        if (distance >= minDistance || distance === 0) continue
        const push = (minDistance / distance - 1) / 2
        positions[a]! += dx * push
        positions[a + 1]! += dy * push
        positions[b]! -= dx * push
        positions[b + 1]! -= dy * push
      }
    }
    fitToUnitSquare(positions)
  }
  return positions
}

/** Scales each axis independently to fill the unit square. */
function fitToUnitSquare(positions: Float32Array): Float32Array {
  for (const axis of [0, 1]) {
    const values = positions.filter((_, i) => i % 2 === axis)
    const low = Math.min(...values)
    const high = Math.max(...values)
    for (let i = axis; i < positions.length; i += 2)
      positions[i] = high === low ? 0.5 : 0.02 + (0.96 * (positions[i]! - low)) / (high - low)
  }
  return positions
}
