import { deriveStream, type Random } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { drawBytes } from '../../../engine/core/random.ts'
import { deviateFromUniform, fairDeviate, tally } from '../../support/chi-square.ts'
import { fc } from '../../support/fast-check.ts'

const stream = (name: string): Random => deriveStream(2024, name)
const letters = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j'] as const

/** Returns a permutation's lexicographic rank, computed from its Lehmer code. */
function rank(permutation: readonly number[]): number {
  return permutation.reduce((sum, item, i) => {
    const smaller = permutation.slice(i + 1).filter((later) => later < item).length
    return sum * (permutation.length - i) + smaller
  }, 0)
}

describe('integer', () => {
  test.each([2, 3, 7, 10, 64, 100])('integer() is uniformly distributed for a bound of %i', (bound) => {
    const random = stream(`integer ${bound}`)
    expect(deviateFromUniform(tally(bound, 2000 * bound, () => random.integer(bound)))).toBeLessThan(fairDeviate)
  })

  test("has no modulo bias when the bound doesn't divide 2^32", () => {
    // A plain modulo would make the lowest third of this range twice as likely as the others.
    const bound = 3 * 2 ** 30
    const random = stream('rejection')
    const counts = tally(3, 30_000, () => Math.floor(random.integer(bound) / 2 ** 30))
    expect(deviateFromUniform(counts)).toBeLessThan(fairDeviate)
  })

  test('returns an integer in [0, bound) for any valid bound', async () => {
    const random = stream('range')
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 32 }), (bound) => {
        const value = random.integer(bound)
        expect(Number.isInteger(value) && value >= 0 && value < bound).toBe(true)
      }),
    )
  })

  test.each([0, -1, 1.5, NaN, Infinity, 2 ** 32 + 1])('rejects a bound of %d', (bound) => {
    expect(() => stream('bad').integer(bound)).toThrow(`bound is ${bound}; it must be an integer from 1 to ${2 ** 32}`)
  })
})

describe('next and chance', () => {
  test('next() is uniformly distributed in [0, 1)', () => {
    const random = stream('next')
    expect(deviateFromUniform(tally(100, 100_000, () => Math.floor(random.next() * 100)))).toBeLessThan(fairDeviate)
  })

  test('chance() returns true at the requested rate, including never for a probability of 0 and always for 1', () => {
    const random = stream('chance')
    const share = (probability: number): number =>
      tally(2, 200_000, () => (random.chance(probability) ? 1 : 0))[1]! / 200_000
    // Allow four standard errors.
    expect(Math.abs(share(0.3) - 0.3)).toBeLessThan(4 * Math.sqrt((0.3 * 0.7) / 200_000))
    expect(share(0)).toBe(0)
    expect(share(1)).toBe(1)
  })

  test.each([-0.1, 1.1, NaN])('chance rejects a probability of %d', (probability) => {
    expect(() => stream('bad').chance(probability)).toThrow(
      `probability is ${probability}; it must be a number from 0 to 1`,
    )
  })
})

test('drawBytes returns the requested number of uniformly distributed bytes', () => {
  const bytes = drawBytes(stream('bytes'), 20_000)
  expect(bytes.length).toBe(20_000)
  let at = 0
  expect(deviateFromUniform(tally(256, 20_000, () => bytes[at++]!))).toBeLessThan(fairDeviate)
})

describe('pick, sample, and shuffle', () => {
  test('pick() chooses every item with equal probability', () => {
    const random = stream('pick')
    const counts = tally(10, 20_000, () => letters.indexOf(random.pick(letters)))
    expect(deviateFromUniform(counts)).toBeLessThan(fairDeviate)
  })

  test('pick throws for an empty list', () => {
    expect(() => stream('empty').pick([])).toThrow('the list is empty')
  })

  test('shuffle produces all 24 permutations of four items equally often', () => {
    const random = stream('shuffle')
    const counts = tally(24, 24_000, () => rank(random.shuffle([0, 1, 2, 3])))
    expect(deviateFromUniform(counts)).toBeLessThan(fairDeviate)
  })

  // sample() switches algorithms at a third of the list length, so these sizes cover both algorithms.
  test.each([1, 2, 3, 5, 9])(
    'every item is equally likely at every output position when sampling %i of 10 items',
    (count) => {
      const random = stream(`sample ${count}`)
      const counts = new Array<number>(count * 10).fill(0)
      for (let i = 0; i < 4000; i++) {
        random.sample(letters, count).forEach((letter, position) => counts[10 * position + letters.indexOf(letter)]!++)
      }
      expect(deviateFromUniform(counts)).toBeLessThan(fairDeviate)
    },
  )

  test.each([2, 4])('every pair of items is equally likely when sampling %i of 10 items', (count) => {
    const random = stream(`pairs ${count}`)
    const counts = tally(45, 20_000, () => {
      const [low, high] = random
        .sample(letters, count)
        .slice(0, 2)
        .map((letter) => letters.indexOf(letter))
        .sort((a, b) => a - b)
      return (high! * (high! - 1)) / 2 + low!
    })
    expect(deviateFromUniform(counts)).toBeLessThan(fairDeviate)
  })

  test('sample returns min(count, length) distinct items without modifying the input', async () => {
    const random = stream('distinct')
    await fc.assert(
      fc.property(fc.nat(40), fc.nat(50), (length, count) => {
        const items = Array.from({ length }, (_, i) => i)
        const sample = random.sample(items, count)
        expect(sample.length).toBe(Math.min(length, count))
        expect(new Set(sample).size).toBe(sample.length)
        expect(sample.every((item) => item < length)).toBe(true)
        expect(items).toEqual(Array.from({ length }, (_, i) => i))
      }),
    )
  })

  test('shuffle returns a permutation without modifying the input', async () => {
    const random = stream('permutation')
    await fc.assert(
      fc.property(fc.nat(40), (length) => {
        const items = Array.from({ length }, (_, i) => i)
        expect(random.shuffle(items).sort((a, b) => a - b)).toEqual(items)
        expect(items).toEqual(Array.from({ length }, (_, i) => i))
      }),
    )
  })

  test.each([-1, 1.5, NaN])('sample rejects a count of %d', (count) => {
    expect(() => stream('bad').sample(letters, count)).toThrow(`count is ${count}; it must be an integer`)
  })
})
