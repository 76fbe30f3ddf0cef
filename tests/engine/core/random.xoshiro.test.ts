import { createHash } from 'node:crypto'
import { deriveStream, deriveWords, Stream } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { fc } from '../../support/fast-check.ts'

/**
 * A line-by-line BigInt port of Blackman and Vigna's reference code (https://prng.di.unimi.it/xoshiro128starstar.c).
 * It's slow, but it's independent of the engine's 32-bit arithmetic.
 */
function* reference(words: readonly number[]): Generator<number, never> {
  const mask = 0xffffffffn
  const s = words.map((word) => BigInt(word) & mask)
  const rotl = (x: bigint, k: bigint): bigint => ((x << k) | (x >> (32n - k))) & mask
  for (;;) {
    const result = (rotl((s[1]! * 5n) & mask, 7n) * 9n) & mask
    const t = (s[1]! << 9n) & mask
    s[2]! ^= s[0]!
    s[3]! ^= s[1]!
    s[1]! ^= s[2]!
    s[0]! ^= s[3]!
    s[2]! ^= t
    s[3] = rotl(s[3]!, 11n)
    yield Number(result)
  }
}

const word = fc.integer({ min: 0, max: 0xffffffff })
const state = fc.tuple(word, word, word, word).filter((words) => words.some((value) => value !== 0))

describe('xoshiro128**', () => {
  test('matches the C reference implementation from any state', async () => {
    await fc.assert(
      fc.property(state, (words) => {
        const expected = reference(words)
        const stream = new Stream(words)
        for (let i = 0; i < 200; i++) expect(stream.word()).toBe(expected.next().value)
      }),
    )
  })

  test('builds a 53-bit value from two 32-bit outputs, taking the high bits from the first output', async () => {
    await fc.assert(
      fc.property(state, (words) => {
        const expected = reference(words)
        const high = BigInt(expected.next().value)
        const low = BigInt(expected.next().value)
        expect(new Stream(words).next()).toBe(Number((high << 21n) | (low >> 11n)) / 2 ** 53)
      }),
    )
  })

  test('rejects the all-zero state, from which the generator would produce only zeros', () => {
    expect(() => new Stream([0, 0, 0, 0])).toThrow("initial state can't be all zeros")
  })
})

describe('deriveStream', () => {
  test('seeds the stream with SHA-256 of the seed and path, matching node:crypto', () => {
    const digest = createHash('sha256').update('peerlab/1/42/node/3/0').digest()
    const expected = Array.from({ length: 8 }, (_, i) => digest.readUInt32LE(4 * i))
    expect([...deriveWords(42, 'node', 3, 0)]).toEqual(expected)
    expect(deriveStream(42, 'node', 3, 0).word()).toBe(new Stream(expected).word())
  })

  test('produces a different stream when the seed or any path element changes', () => {
    const first = (seed: number, ...path: (string | number)[]): number => deriveStream(seed, ...path).next()
    const values = [
      first(1, 'node', 2, 0),
      first(2, 'node', 2, 0),
      first(1, 'node', 3, 0),
      first(1, 'node', 2, 1),
      first(1, 'address', 2, 0),
    ]
    expect(new Set(values).size).toBe(values.length)
  })
})
