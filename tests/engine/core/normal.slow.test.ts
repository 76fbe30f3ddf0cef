import { deriveStream, normal, normalQuantile } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { normalDeviate } from '../../../engine/core/normal.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { FixedPoint, ulpsBetween } from '../../support/fixed-point.ts'

/** Generates probabilities at every order of magnitude down to 1e-300, where the quantile is about -37. */
const anyTail = fc
  .tuple(fc.double({ min: 1, max: 2, maxExcluded: true, noNaN: true }), fc.integer({ min: -996, max: -2 }))
  .map(([mantissa, exponent]) => mantissa * 2 ** exponent)

const wide = new FixedPoint(2200)
const narrow = new FixedPoint(300)

/**
 * Evaluating two degree-7 polynomials and a division takes about 30 roundings, each of up to half a ULP in either
 * direction.
 */
const ulps = 8

describe('normalQuantile', () => {
  test('is within 8 ULPs of the exact value for tail probabilities down to 1e-300', async () => {
    await fc.assert(
      fc.property(anyTail, (p) => {
        const z = normalQuantile(p)
        expect(ulpsBetween(z, wide.normalQuantile(wide.of(p), z), wide)).toBeLessThanOrEqual(ulps)
      }),
      cases(60),
    )
  })

  test('is within 8 ULPs of the exact value for p from 0.001 to 0.999', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0.001, max: 0.999, noNaN: true }), (p) => {
        const z = normalQuantile(p)
        expect(ulpsBetween(z, narrow.normalQuantile(narrow.of(p), z), narrow)).toBeLessThanOrEqual(ulps)
      }),
      cases(500),
    )
  })

  test('is continuous and increasing at the boundaries between its approximations', () => {
    for (const boundary of [0.075, 0.925, Math.exp(-25)]) {
      const [below, above] = [boundary * (1 - 1e-12), boundary * (1 + 1e-12)].map(normalQuantile) as [number, number]
      expect(above).toBeGreaterThan(below)
      expect(above - below).toBeLessThan(1e-10)
    }
  })

  test('is antisymmetric around p = 0.5, where it returns 0', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 30 }), (part) => {
        const p = part / 2 ** 32 // A power-of-two denominator makes 1 - p exact.
        expect(normalQuantile(1 - p)).toBe(-normalQuantile(p))
      }),
    )
    expect(normalQuantile(0.5)).toBe(0)
  })

  test.each([0, 1, -0.1, 1.1, NaN])('normalQuantile() rejects a probability of %d', (p) => {
    expect(() => normalQuantile(p)).toThrow(`normalQuantile: p is ${p}; it must be greater than 0 and less than 1`)
  })
})

describe('normalDeviate', () => {
  const last = (2 ** 53 - 1) / 2 ** 53

  test("normalDeviate() is within 8 ULPs of the exact normal quantile at the midpoint of its input's probability interval", async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.bigInt(0n, 2n ** 53n - 1n), fc.bigInt(0n, 1000n)), (cell) => {
        const z = normalDeviate(Number(cell) / 2 ** 53)
        const middle = ((2n * cell + 1n) * narrow.one) >> 54n
        expect(ulpsBetween(z, narrow.normalQuantile(middle, z), narrow)).toBeLessThanOrEqual(ulps)
      }),
      cases(500),
    )
  })

  test('normalDeviate() is finite and symmetric over the whole input range', async () => {
    expect(normalDeviate(0)).toBeGreaterThan(-8.3)
    expect(normalDeviate(0)).toBeLessThan(-8.2)
    await fc.assert(
      fc.property(fc.bigInt(0n, 2n ** 53n - 1n), (cell) => {
        const uniform = Number(cell) / 2 ** 53
        expect(normalDeviate(last - uniform)).toBe(-normalDeviate(uniform))
      }),
    )
  })

  test('normalDeviate() is strictly increasing', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 2 ** 31 - 2 }), (part) => {
        expect(normalDeviate((part + 1) / 2 ** 31)).toBeGreaterThan(normalDeviate(part / 2 ** 31))
      }),
    )
  })
})

describe('normal', () => {
  test('matches the mean, variance, and quantiles of the standard normal distribution', () => {
    const draws = 40_000
    const random = deriveStream(31, 'normal')
    const values = Array.from({ length: draws }, () => normal(random))
    const mean = values.reduce((sum, value) => sum + value, 0) / draws
    const variance = values.reduce((sum, value) => sum + value * value, 0) / draws
    // Allow four standard errors. The standard error is 1/√n for the mean and √(2/n) for the variance.
    expect(Math.abs(mean)).toBeLessThan(4 / Math.sqrt(draws))
    expect(Math.abs(variance - 1)).toBeLessThan(4 * Math.sqrt(2 / draws))
    for (const p of [0.001, 0.1, 0.5, 0.9, 0.999]) {
      const share = values.filter((value) => value < normalQuantile(p)).length / draws
      expect(Math.abs(share - p)).toBeLessThan(4 * Math.sqrt((p * (1 - p)) / draws))
    }
  })
})
