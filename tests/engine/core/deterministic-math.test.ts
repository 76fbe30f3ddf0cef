import { exp, gamma, ln, pow } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { FixedPoint, ulpsBetween } from '../../support/fixed-point.ts'

/** Generates positive finite doubles, including subnormals, with uniformly distributed exponents. */
const positive = fc
  .tuple(fc.double({ min: 1, max: 2, maxExcluded: true, noNaN: true }), fc.integer({ min: -1070, max: 1023 }))
  .map(([mantissa, exponent]) => mantissa * 2 ** exponent)

describe('exp', () => {
  test('matches Math.exp to within 1e-14 over its whole range', async () => {
    await fc.assert(
      fc.property(fc.double({ min: -700, max: 700, noNaN: true }), (x) => {
        expect(Math.abs(exp(x) / Math.exp(x) - 1)).toBeLessThan(1e-14)
      }),
      cases(5000),
    )
  })

  test('is within 2 ULPs of the exact value', async () => {
    const numbers = new FixedPoint(300)
    const moderate = fc.integer({ min: -(2 ** 38), max: 2 ** 38 }).map((part) => part / 2 ** 33) // Ranges from -32 to 32.
    await fc.assert(
      fc.property(moderate, (x) => {
        expect(ulpsBetween(exp(x), numbers.exp(numbers.of(x)), numbers)).toBeLessThanOrEqual(2)
      }),
      cases(500),
    )
  })

  test('exp() is exact at 0 and accurate at 1 and ±700', () => {
    expect(exp(0)).toBe(1)
    expect(Math.abs(exp(1) - Math.E)).toBeLessThan(1e-15)
    expect(Math.abs(exp(700) / Math.exp(700) - 1)).toBeLessThan(1e-14)
    expect(Math.abs(exp(-700) / Math.exp(-700) - 1)).toBeLessThan(1e-14)
  })

  test.each([-701, -1e300, -Infinity])('exp(%d) returns 0', (x) => {
    expect(exp(x)).toBe(0)
  })

  test.each([701, NaN, Infinity])('exp() rejects the argument %d', (x) => {
    expect(() => exp(x)).toThrow(`exp: x is ${x}; it must be at most 700`)
  })
})

describe('ln', () => {
  test('matches Math.log to within 1e-14 for any positive double', async () => {
    await fc.assert(
      fc.property(positive, (x) => {
        // Switch to an absolute error bound when the result is near 0.
        expect(Math.abs(ln(x) - Math.log(x))).toBeLessThanOrEqual(1e-14 * Math.max(Math.abs(Math.log(x)), 1e-2))
      }),
      cases(5000),
    )
  })

  test('keeps its relative error below 1e-14 for inputs near 1', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0.9, max: 1.1, noNaN: true }), (x) => {
        expect(Math.abs(ln(x) - Math.log(x))).toBeLessThanOrEqual(1e-14 * Math.abs(Math.log(x)))
      }),
      cases(5000),
    )
    expect(ln(1)).toBe(0)
  })

  test('ln() is the inverse of exp()', async () => {
    await fc.assert(
      fc.property(fc.double({ min: -690, max: 690, noNaN: true }), (x) => {
        expect(Math.abs(ln(exp(x)) - x)).toBeLessThan(1e-13)
      }),
    )
  })

  test.each([0, -1, NaN, Infinity])('ln() rejects the argument %d', (x) => {
    expect(() => ln(x)).toThrow(`ln: x is ${x}; it must be positive and finite`)
  })
})

describe('pow', () => {
  test('matches Math.pow with a relative error proportional to |exponent · ln base|', async () => {
    const base = fc.double({ min: 1e-12, max: 1e12, noNaN: true })
    const exponent = fc.double({ min: -25, max: 25, noNaN: true })
    await fc.assert(
      fc.property(base, exponent, (x, y) => {
        const error = Math.abs(pow(x, y) / Math.pow(x, y) - 1)
        expect(error).toBeLessThan(2e-15 * (1 + Math.abs(y * Math.log(x))))
      }),
      cases(5000),
    )
  })

  test('handles a base of 0 or 1, an exponent of 0, and underflow', () => {
    expect(pow(0, 0.5)).toBe(0)
    expect(pow(0, 3)).toBe(0)
    expect(pow(7, 0)).toBe(1)
    expect(pow(0, 0)).toBe(1)
    expect(pow(1, 500)).toBe(1)
    expect(pow(0.5, 2000)).toBe(0)
    expect(pow(1e-300, 1e300)).toBe(0)
    expect(pow(1e300, -3)).toBe(0)
  })

  test.each([
    [0, -1, 'ln: x is 0'],
    [-2, 3, 'ln: x is -2'],
    [10, 400, 'exp: x is 921'],
  ])('rejects %d to the power of %d', (base, exponent, message) => {
    expect(() => pow(base, exponent)).toThrow(message)
  })
})

describe('gamma', () => {
  test('returns (n - 1)! for integers from 1 to 30', () => {
    let factorial = 1
    for (let n = 1; n <= 30; n++) {
      expect(Math.abs(gamma(n) / factorial - 1), `gamma(${n})`).toBeLessThan(1e-13)
      factorial *= n
    }
  })

  test('satisfies Γ(1/2) = √π and Γ(x + 1) = x Γ(x)', async () => {
    expect(Math.abs(gamma(0.5) / Math.sqrt(Math.PI) - 1)).toBeLessThan(1e-14)
    await fc.assert(
      fc.property(fc.double({ min: 0.01, max: 29, noNaN: true }), (x) => {
        expect(Math.abs(gamma(x + 1) / (x * gamma(x)) - 1)).toBeLessThan(1e-13)
      }),
      cases(2000),
    )
  })

  test("satisfies Euler's reflection formula Γ(x) Γ(1 - x) = π / sin πx", async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0.05, max: 0.95, noNaN: true }), (x) => {
        expect(Math.abs((gamma(x) * gamma(1 - x) * Math.sin(Math.PI * x)) / Math.PI - 1)).toBeLessThan(1e-13)
      }),
      cases(2000),
    )
  })

  test.each([0, -0.5, 30.1, NaN])('gamma() rejects the argument %d', (x) => {
    expect(() => gamma(x)).toThrow(`gamma: x is ${x}; it must be greater than 0 and at most 30`)
  })
})
