/** Returns the arithmetic mean, or NaN if there are no values. */
export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

/** Returns the middle value, the mean of the middle two if the count is even, or NaN if there are no values. */
export function median(values: ArrayLike<number>): number {
  const sorted = Float64Array.from(values).sort()
  const middle = sorted.length >> 1
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2
}

/**
 * Returns the nearest-rank percentile, which is always one of the values, or null if there are none.
 *
 * @param rank from 0 (the minimum) to 100 (the maximum)
 */
export function percentile(values: ArrayLike<number>, rank: number): number | null {
  const sorted = Float64Array.from(values).sort()
  return sorted[Math.max(0, Math.ceil((rank * sorted.length) / 100) - 1)] ?? null
}

/** Returns the total, or 0 if there are no values. */
export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
