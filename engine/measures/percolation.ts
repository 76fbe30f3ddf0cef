import { checkInteger } from '../core/validation.ts'
import { pow } from '../core/deterministic-math.ts'

/**
 * Predicts the fraction of surviving nodes that belong to the giant component, given only the degree sequence and the
 * set of survivors. The result is exact in the limit of large, otherwise random graphs. See Callaway, Newman, Strogatz,
 * Watts, "Network robustness and fragility: percolation on random graphs", Physical Review Letters 85, 2000.
 *
 * @param degrees each node's degree before any nodes were removed
 */
export function expectedLargestGroup(degrees: ArrayLike<number>, isLeft: (node: number) => boolean): number {
  checkInteger('number of nodes', degrees.length, { min: 1, max: 1e7 })
  const survivorsByDegree = new Map<number, number>()
  let degreeSum = 0
  let survivorCount = 0
  for (let node = 0; node < degrees.length; node++) {
    const degree = degrees[node]!
    degreeSum += degree
    if (!isLeft(node)) continue
    survivorCount++
    survivorsByDegree.set(degree, (survivorsByDegree.get(degree) ?? 0) + 1)
  }
  if (survivorCount === 0 || degreeSum === 0) return survivorCount === 0 ? 0 : 1 / survivorCount
  // Iterate to a fixed point for the probability that a link is a dead end, meaning that it leads to a removed node or
  // to a node whose other links are all dead ends.
  let deadEnd = 0
  for (let change = 1; change > 1e-9;) {
    let liveEnds = 0
    for (const [degree, count] of survivorsByDegree) {
      if (degree > 1) liveEnds += degree * count * (1 - pow(deadEnd, degree - 1))
    }
    const next = 1 - liveEnds / degreeSum
    change = Math.abs(next - deadEnd)
    deadEnd = next
  }
  let giantComponentSize = 0
  for (const [degree, count] of survivorsByDegree)
    if (degree > 0) giantComponentSize += count * (1 - pow(deadEnd, degree))
  return giantComponentSize / survivorCount
}
