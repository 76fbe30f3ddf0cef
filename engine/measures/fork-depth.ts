import { checkNumber } from '../core/validation.ts'
import { exp } from '../core/deterministic-math.ts'

/**
 * Returns the expected reorg depth when a partition heals. Both sides kept mining and the longest chain wins (Nakamoto
 * 2008, section 5), so this is the expected length of the shorter fork: E min(X, Y) = Σ P(X ≥ k) P(Y ≥ k) for
 * independent Poisson variables X and Y.
 *
 * If either mean exceeds 500, the function returns the smaller mean, which is a slight overestimate.
 * @param one the mean number of blocks mined on one side, 0 or more
 * @param other the mean number of blocks mined on the other side, 0 or more
 */
export function expectedForkDepth(one: number, other: number): number {
  checkNumber('one', one, { min: 0, max: Number.MAX_VALUE })
  checkNumber('other', other, { min: 0, max: Number.MAX_VALUE })
  const smallMean = Math.min(one, other)
  const largeMean = Math.max(one, other)
  if (largeMean > 500) return smallMean
  let depth = 0
  let smallTerm = exp(-smallMean)
  let largeTerm = exp(-largeMean)
  let smallTail = 1 - smallTerm
  let largeTail = 1 - largeTerm
  for (let k = 1; k < 10_000 && smallTail > 1e-12; k++) {
    depth += smallTail * Math.max(largeTail, 0)
    smallTerm *= smallMean / k
    largeTerm *= largeMean / k
    smallTail -= smallTerm
    largeTail -= largeTerm
  }
  return depth
}
