/** Tests exact summation and Student's t distribution. */
import { describe, expect, it } from 'vitest'
import { ExactSums } from '../../../../cli/simulate/sweep/exact-sums.ts'
import { summarize } from '../../../../cli/simulate/sweep/statistics.ts'
import { cases, fc } from '../../../support/fast-check.ts'

function sumsOf(values: readonly number[]): ExactSums {
  const sums = new ExactSums()
  for (const value of values) sums.add(value)
  return sums
}

const anyValues = fc.array(fc.double({ noNaN: true, noDefaultInfinity: true }), { minLength: 2, maxLength: 30 })

describe('ExactSums', () => {
  it('gives identical results regardless of order or partitioning', async () => {
    await fc.assert(
      fc.property(anyValues, fc.array(fc.nat(), { maxLength: 30 }), fc.nat(), (values, keys, cut) => {
        const shuffled = values
          .map((value, i) => ({ value, key: keys[i] ?? -i }))
          .sort((a, b) => a.key - b.key)
          .map(({ value }) => value)
        const whole = sumsOf(values)
        const parts = sumsOf(shuffled.slice(0, cut % values.length))
        parts.addAll(sumsOf(shuffled.slice(cut % values.length)))
        expect(parts.count).toEqual(whole.count)
        expect(parts.min).toEqual(whole.min)
        expect(parts.max).toEqual(whole.max)
        expect(parts.mean).toEqual(whole.mean)
        expect(parts.variance).toEqual(whole.variance)
      }),
      cases(300),
    )
  })

  it('matches integer arithmetic for integer inputs', async () => {
    const whole = fc.array(fc.integer({ min: -1e6, max: 1e6 }), { minLength: 2, maxLength: 50 })
    await fc.assert(
      fc.property(whole, (values) => {
        const n = values.length
        const sum = values.reduce((a, b) => a + b, 0)
        const squares = values.reduce((a, b) => a + b * b, 0)
        const { mean, variance } = sumsOf(values)
        expect(mean).toBe(sum / n)
        // The numerator and the denominator are both integers below 2^53, so they're exact.
        if (n * squares < 2 ** 53) expect(variance).toBe((n * squares - sum * sum) / (n * (n - 1)))
        else expect(variance).toBeCloseTo((squares - (sum * sum) / n) / (n - 1), -3)
      }),
      cases(300),
    )
  })

  it.each<readonly [values: readonly number[], mean: number, variance: number]>([
    [[0.1, 0.1, 0.1], 0.1, 0],
    [[1e16, 1, -1e16], 1 / 3, 1e32],
    [[Number.MAX_VALUE, Number.MAX_VALUE], Number.MAX_VALUE, 0],
    [[Number.MIN_VALUE, Number.MIN_VALUE], Number.MIN_VALUE, 0],
    [[-0, 0], 0, 0],
    [[1e9 + 4, 1e9 + 7, 1e9 + 13, 1e9 + 16], 1e9 + 10, 30],
  ])('loses no precision on %j', (values, mean, variance) => {
    expect(sumsOf(values).mean).toBe(mean)
    expect(sumsOf(values).variance).toBe(variance)
  })

  it.each([NaN, Infinity, -Infinity])('ExactSums rejects %s', (value) =>
    expect(() => sumsOf([value])).toThrow('finite'),
  )

  it('returns NaN for the mean of no values and the variance of one value', () => {
    expect(sumsOf([]).mean).toBeNaN()
    expect(sumsOf([3]).variance).toBeNaN()
  })
})

describe('summarize', () => {
  const summaryOf = (values: readonly number[], notReached = 0) => summarize([{ sums: sumsOf(values), notReached }])

  it('matches a worked example of the confidence interval', () => {
    // The mean is 4, s = √2.5, and t for 4 degrees of freedom is 2.776445105.
    expect(summaryOf([2, 3, 4, 5, 6])).toMatchObject({ n: 5, mean: 4, min: 2, max: 6, notReached: 0 })
    expect(summaryOf([2, 3, 4, 5, 6]).standardDeviation).toBe(Math.sqrt(2.5))
    expect(summaryOf([2, 3, 4, 5, 6]).halfWidth).toBeCloseTo((2.776445105 * Math.sqrt(2.5)) / Math.sqrt(5), 9)
  })

  it('returns null for the confidence interval of one value and the mean of an empty sample, and counts runs that have no value', () => {
    const none = { standardDeviation: null, halfWidth: null }
    expect(summaryOf([7], 3)).toEqual({ n: 1, notReached: 3, mean: 7, ...none, min: 7, max: 7 })
    expect(summaryOf([], 4)).toEqual({ n: 0, notReached: 4, mean: null, ...none, min: null, max: null })
  })
})
