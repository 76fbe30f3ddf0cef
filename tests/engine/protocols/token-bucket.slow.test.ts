import { TokenBucket, type TokenBucketOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'

const options: fc.Arbitrary<Required<TokenBucketOptions>> = fc
  .record({
    burst: fc.integer({ min: 1, max: 2000 }),
    tokens: fc.integer({ min: 1, max: 5000 }),
    perMicros: fc.integer({ min: 1, max: 20_000_000 }),
    initialShare: fc.double({ min: 0, max: 1, noNaN: true }),
  })
  .map(({ burst, tokens, perMicros, initialShare }) => {
    return { burst, tokens, per: perMicros / 1000, initial: Math.floor(initialShare * burst) }
  })

/** Each request has a token count and a delay in microseconds since the previous request. */
const requests = fc.array(
  fc.record({ pause: fc.oneof(fc.nat(50), fc.nat(5_000_000)), count: fc.integer({ min: 1, max: 300 }) }),
  { maxLength: 60, size: 'max' },
)

const micros = (millis: number): bigint => BigInt(Math.round(millis * 1000))

describe('TokenBucket', () => {
  test('matches an exact BigInt model for arbitrary request times', async () => {
    await fc.assert(
      fc.property(options, requests, (options, requests) => {
        const bucket = new TokenBucket(options)
        // Scale the level by `per` so that it stays an integer.
        const per = micros(options.per)
        const full = BigInt(options.burst) * per
        let level = BigInt(options.initial) * per
        let time = 0
        for (const { pause, count } of requests) {
          time += pause
          level += BigInt(options.tokens) * BigInt(pause)
          if (level > full) level = full
          const isEnough = level >= BigInt(count) * per
          expect(bucket.available(time / 1000)).toBe(Number(level / per))
          expect(bucket.isFull(time / 1000)).toBe(level === full)
          expect(bucket.take(time / 1000, count)).toBe(isEnough)
          if (isEnough) level -= BigInt(count) * per
        }
      }),
      cases(300),
    )
  })

  test('timeUntil() predicts to the microsecond when enough tokens will be available', async () => {
    await fc.assert(
      fc.property(options, fc.nat(10_000_000), fc.integer({ min: 1, max: 2500 }), (options, time, count) => {
        const bucket = new TokenBucket(options)
        const now = time / 1000
        const wait = bucket.timeUntil(now, count)
        if (count > options.burst) {
          expect(wait).toBe(Infinity)
        } else if (wait === 0) {
          expect(bucket.take(now, count)).toBe(true)
        } else {
          const later = Math.round((now + wait) * 1000)
          expect(bucket.available((later - 1) / 1000)).toBeLessThan(count)
          expect(bucket.take(later / 1000, count)).toBe(true)
        }
      }),
      cases(300),
    )
  })

  test('yields exactly 100,000 tokens after a million refills of 0.1 tokens', () => {
    const bucket = new TokenBucket({ burst: 5, tokens: 1, per: 10, initial: 0 })
    let taken = 0
    for (let step = 1; step <= 1_000_000; step++) if (bucket.take(step)) taken++
    expect(taken).toBe(100_000)
  })

  test("doesn't refill for the time before it was created", () => {
    const bucket = new TokenBucket({ burst: 10, tokens: 1, per: 1000, initial: 0 }, 60_000)
    expect(bucket.available(60_999)).toBe(0)
    expect(bucket.available(61_000)).toBe(1)
    expect(() => new TokenBucket({ burst: 10, tokens: 1, per: 1000 }, 60_000).take(59_000)).toThrow(
      "Time can't go backward",
    )
  })

  test("takes no tokens if there aren't enough", () => {
    const bucket = new TokenBucket({ burst: 10, tokens: 1, per: 1000 })
    expect(bucket.take(0, 11)).toBe(false)
    expect(bucket.take(0, 10)).toBe(true)
    expect(bucket.take(0, 1)).toBe(false)
    expect(bucket.take(0, 0)).toBe(true)
  })

  test('a token bucket can be credited beyond its capacity, but refills only up to the capacity', () => {
    const bucket = new TokenBucket({ burst: 1000, tokens: 1, per: 10_000, initial: 1 })
    bucket.grant(0, 1500)
    expect(bucket.available(0)).toBe(1501)
    expect(bucket.available(100_000)).toBe(1501)
    expect(bucket.isFull(0 + 100_000)).toBe(true)
    expect(bucket.take(100_000, 1501)).toBe(true)
    expect(bucket.available(100_000 + 20_000_000)).toBe(1000)
  })
})

describe('TokenBucket rejects', () => {
  test.each([
    ['a burst of zero', { burst: 0, tokens: 1, per: 1 }, 'burst is 0'],
    ['a fractional token count', { burst: 1, tokens: 0.5, per: 1 }, 'tokens is 0.5'],
    ['a refill period of zero', { burst: 1, tokens: 1, per: 0 }, 'per is 0'],
    ['an initial level above the burst size', { burst: 1, tokens: 1, per: 1, initial: 2 }, 'initial is 2'],
    [
      'a burst too large to count exactly',
      { burst: 2 ** 40, tokens: 7, per: 1e9 },
      'Choose a smaller burst or a rounder rate',
    ],
  ])('TokenBucket rejects %s', (_what, options, message) => {
    expect(() => new TokenBucket(options)).toThrow(message)
  })

  test('rejects a time in the past and invalid token counts', () => {
    const bucket = new TokenBucket({ burst: 1, tokens: 1, per: 1 })
    bucket.take(10)
    expect(() => bucket.take(9)).toThrow("Time can't go backward")
    expect(() => bucket.take(10, -1)).toThrow('count is -1')
    expect(() => bucket.take(10, 0.5)).toThrow('count is 0.5')
    expect(() => bucket.grant(10, 2 ** 52)).toThrow('tokens exactly')
  })
})

test('a grant comes on top of the tokens that have accumulated since the last call', () => {
  const bucket = new TokenBucket({ burst: 5, tokens: 1, per: 100, initial: 0 })
  bucket.grant(300, 10)
  expect(bucket.available(300)).toBe(13)
})
