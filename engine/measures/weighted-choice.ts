import type { Random } from '../core/random.ts'

/** Samples an index with probability proportional to its weight. */
export class WeightedChoice {
  /** The cumulative weights (inclusive prefix sums). */
  readonly upTo: Float64Array

  /** @param weights non-negative weights, at least one of which is positive */
  constructor(weights: ArrayLike<number>) {
    this.upTo = new Float64Array(weights.length)
    let sum = 0
    for (let i = 0; i < weights.length; i++) {
      sum += weights[i]!
      this.upTo[i] = sum
    }
    if (!(sum > 0 && sum < Infinity))
      throw new RangeError(`the weights add up to ${sum}; their sum must be finite and greater than 0`)
  }

  get sum(): number {
    return this.upTo.at(-1)!
  }

  /** Returns a zero-based index. */
  draw(random: Random): number {
    const drawn = random.next() * this.sum
    let low = 0
    let high = this.upTo.length - 1
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.upTo[middle]! > drawn) high = middle
      else low = middle + 1
    }
    return low
  }
}
