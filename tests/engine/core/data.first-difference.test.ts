import { copyData, firstDifference } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { fc } from '../../support/fast-check.ts'
import { plainData, toExactJson } from '../../support/plain-data.ts'

describe('firstDifference', () => {
  test('returns undefined for a value and its copy', async () => {
    await fc.assert(
      fc.property(plainData, (value) => {
        expect(firstDifference(value, copyData(value, 'value'))).toBeUndefined()
      }),
    )
  })

  test('returns a description for unequal values', async () => {
    await fc.assert(
      fc.property(plainData, plainData, (before, after) => {
        // Ignore key order. An array, a byte array, and an object still differ even if they have the same entries.
        const sorted = (value: unknown): string => toExactJson(value).split('').sort().join('')
        fc.pre(sorted(before) !== sorted(after))
        expect(firstDifference(before, after)).toBeTypeOf('string')
      }),
    )
  })

  test.each([
    // A missing field is shown as undefined.
    [{ ttl: 4 }, { ttl: 3 }, '.ttl: 4 → 3'],
    [{ a: [1, { b: 'x' }] }, { a: [1, { b: 'y' }] }, '.a[1].b: "x" → "y"'],
    [[1, 2], [1], '[1]: 2 → undefined'],
    [[1], Object.assign([1], { seen: true }), '[seen]: undefined → true'],
    [{ a: 1 }, { a: 1, b: null }, '.b: undefined → null'],
    [1, '1', 'the value: 1 → "1"'],
    [{ a: [] }, { a: {} }, '.a: an array of length 0 → an object with 0 keys'],
    [{ a: 0 }, { a: -0 }, '.a: 0 → -0'],
    [new Uint8Array([1, 2]), new Uint8Array([1, 3]), '.1: 2 → 3'],
    [new Uint8Array([]), {}, 'the value: 0 bytes → an object with 0 keys'],
    [new Uint8Array([7]), { 0: 7 }, 'the value: 1 byte → an object with 1 key'],
  ])('describes the difference between %o and %o as %s', (before, after, expected) => {
    expect(firstDifference(before, after)).toBe(expected)
  })
})

test('firstDifference finds a changed byte at any index of a long array, including an unaligned view', () => {
  for (const offset of [0, 1]) {
    const before = Uint8Array.from({ length: 259 + offset }, (_, i) => i % 100).subarray(offset)
    expect(firstDifference(before, before.slice())).toBeUndefined()
    for (const [i, byte] of before.entries())
      expect(firstDifference(before, before.with(i, 200))).toBe(`.${i}: ${byte} → 200`)
  }
})
