const cache = new Map<number, number>()

/** With at least this many degrees of freedom, the series expansion is accurate to ten digits. */
const minDegreesForExpansion = 200

/**
 * Returns the two-sided 95% critical value of Student's t distribution, from 12.706 for one degree of freedom down to
 * 1.96 in the limit. `degrees` must be a positive integer.
 */
export function t95(degrees: number): number {
  let t = cache.get(degrees)
  if (t === undefined) {
    t = degrees < minDegreesForExpansion ? bisect(degrees) : expansion(degrees)
    cache.set(degrees, t)
  }
  return t
}

/** Returns P(|T| ≤ t), using Abramowitz and Stegun, Handbook of Mathematical Functions, 26.7.3 and 26.7.4. */
export function twoSidedProbability(t: number, degrees: number): number {
  const cosine = 1 / Math.sqrt(1 + (t * t) / degrees)
  const sine = (t / Math.sqrt(degrees)) * cosine
  const isOdd = degrees % 2 === 1
  let term = isOdd ? cosine : 1
  let sum = 0
  for (let k = isOdd ? 3 : 2; k <= degrees; k += 2) {
    sum += term
    term *= (cosine * cosine * (k - 1)) / k
  }
  return isOdd ? (2 / Math.PI) * (Math.atan(t / Math.sqrt(degrees)) + sine * sum) : sine * sum
}

function bisect(degrees: number): number {
  let low = 1.9
  let high = 13
  for (;;) {
    const middle = (low + high) / 2
    if (middle === low || middle === high) return middle
    if (twoSidedProbability(middle, degrees) < 0.95) low = middle
    else high = middle
  }
}

/** The 97.5th percentile of the standard normal distribution. */
const z = 1.959963984540054

/** Abramowitz and Stegun 26.7.5. In the range where we use it, the next term is below 1e-10. */
function expansion(n: number): number {
  const s = z * z
  const g1 = (s + 1) / 4
  const g2 = ((5 * s + 16) * s + 3) / 96
  const g3 = (((3 * s + 19) * s + 17) * s - 15) / 384
  const g4 = ((((79 * s + 776) * s + 1482) * s - 1920) * s - 945) / 92160
  return z * (1 + (g1 + (g2 + (g3 + g4 / n) / n) / n) / n)
}
