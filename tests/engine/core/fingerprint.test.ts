import type { Data } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { Fingerprint } from '../../../engine/core/fingerprint.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData, toExactJson } from '../../support/plain-data.ts'

function fingerprintOf(work: (fingerprint: Fingerprint) => void): string {
  const fingerprint = new Fingerprint()
  work(fingerprint)
  return fingerprint.toString()
}

describe('Fingerprint', () => {
  test('returns the same 16 hexadecimal digits for the same input', () => {
    const once = fingerprintOf((fingerprint) => fingerprint.word(12))
    expect(once).toMatch(/^[0-9a-f]{16}$/)
    expect(fingerprintOf((fingerprint) => fingerprint.word(12))).toBe(once)
  })

  test('the fingerprint depends on the order of the input words', async () => {
    await fc.assert(
      fc.property(fc.integer(), fc.integer(), (a, b) => {
        fc.pre(a !== b)
        expect(fingerprintOf((f) => (f.word(a), f.word(b)))).not.toBe(fingerprintOf((f) => (f.word(b), f.word(a))))
      }),
    )
  })

  test('depends on every event field, including the high bits of the time and sequence number', async () => {
    const events = fc.record({
      time: fc.maxSafeNat(),
      sequence: fc.maxSafeNat(),
      kind: fc.nat(6),
      node: fc.integer({ min: -1, max: 9_999_999 }),
      peer: fc.integer({ min: -1, max: 9_999_999 }),
      type: fc.string(),
    })
    type Event = typeof events extends fc.Arbitrary<infer T> ? T : never
    const hashEvent = ({ time, sequence, kind, node, peer, type }: Event): string =>
      fingerprintOf((f) => f.event(time, sequence, kind, node, peer, type))
    await fc.assert(
      fc.property(
        events,
        events,
        fc.constantFrom<keyof Event>('time', 'sequence', 'kind', 'node', 'peer', 'type'),
        (a, b, field) => {
          fc.pre(a[field] !== b[field])
          expect(hashEvent(a)).not.toBe(hashEvent({ ...a, [field]: b[field] }))
          expect(hashEvent(a)).toBe(hashEvent({ ...a }))
        },
      ),
      cases(500),
    )
    const one = { time: 5, sequence: 1, kind: 1, node: 0, peer: 1, type: 'a' }
    expect(hashEvent(one)).not.toBe(hashEvent({ ...one, time: 5 + 2 ** 32 }))
    expect(hashEvent(one)).not.toBe(hashEvent({ ...one, sequence: 1 + 2 ** 32 }))
  })

  test('the same event types in a different order produce a different fingerprint', () => {
    const names = (...types: string[]): string =>
      fingerprintOf((f) => types.forEach((type) => f.event(1, 1, 1, 1, 1, type)))
    expect(new Set([names('a', 'b', 'a'), names('a', 'b', 'b'), names('b', 'a', 'a'), names('a', 'a', 'b')]).size).toBe(
      4,
    )
  })

  test('different sequences of names produce different fingerprints, even when the hashes of repeated names are cached', () => {
    const hashes = [
      ['a', 'b', 'a'],
      ['a', 'b', 'b'],
      ['b', 'a', 'a'],
      ['a', 'a', 'b'],
      ['ab', 'a', ''],
    ].map((names) => fingerprintOf((f) => names.forEach((name) => f.name(name))))
    expect(new Set(hashes).size).toBe(5)
  })

  test('unequal plain values have different fingerprints, even if they differ only in structure or type', async () => {
    await fc.assert(
      fc.property(plainData, plainData, (a, b) => {
        fc.pre(toExactJson(a) !== toExactJson(b))
        expect(fingerprintOf((f) => f.data(a))).not.toBe(fingerprintOf((f) => f.data(b)))
      }),
      cases(500),
    )
  })

  test('distinguishes empty and nested containers', () => {
    const values: (Data | undefined)[] = [
      undefined,
      null,
      true,
      false,
      0,
      1,
      '',
      '0',
      [],
      {},
      new Uint8Array(),
      [[]],
      [{}],
      [null],
      { a: null },
      { b: null },
      { a: [] },
      [1, [2]],
      [[1], 2],
      [1, 2],
      new Uint8Array([1, 2]),
      { a: 1, b: 2 },
      { b: 2, a: 1 },
      { a: { b: 1 } },
      [0],
      ['', ''],
    ]
    const hashes = values.map((value) => fingerprintOf((f) => f.data(value)))
    expect(new Set(hashes).size).toBe(values.length)
  })

  test('has no collisions among 100,000 similar events', () => {
    const hashes = new Set(
      Array.from({ length: 100_000 }, (_, i) =>
        fingerprintOf((f) => f.event(i % 317, Math.floor(i / 317), 1, 2, 3, 'a')),
      ),
    )
    expect(hashes.size).toBe(100_000)
  })
})
