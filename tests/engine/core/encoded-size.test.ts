import { encodedSize } from '@peerlab/engine'
import { decode, encode } from 'cborg'
import { expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData } from '../../support/plain-data.ts'

test('encodedSize equals the length of the CBOR encoding, before and after a round trip', async () => {
  await fc.assert(
    fc.property(plainData, (value) => {
      const bytes = encode(value)
      expect(encodedSize(value)).toBe(bytes.length)
      expect(encodedSize(decode(bytes))).toBe(bytes.length)
    }),
    cases(300),
  )
})

test('encodedSize matches the CBOR encoder at every integer, length, and UTF-8 width boundary', () => {
  const limits = [24, 2 ** 8, 2 ** 16]
  const numbers = [...limits, 2 ** 32, Number.MAX_SAFE_INTEGER].flatMap((limit) => [
    limit - 1,
    limit,
    -limit,
    -limit - 1,
  ])
  const unicodeStrings = ['\u007f', '\u0080', '\u07ff', '\u0800', '\uffff', '🦉', '🦉🦉', 'a🦉é']
  const lengths = limits.flatMap((limit) => [limit - 1, limit])
  const long = lengths.flatMap((length) => ['x'.repeat(length), new Uint8Array(length), Array<number>(length).fill(1)])
  const objects = lengths
    .slice(0, 4)
    .map((length) => Object.fromEntries(Array.from({ length }, (_, i) => [`n${i}`, true])))
  for (const value of [...numbers, ...unicodeStrings, ...long, ...objects, null, 0.1, true]) {
    expect(encodedSize(value), JSON.stringify(value)).toEqual(encode(value).length)
  }
})

test.each([
  [0, 1],
  [1.5, 3],
  ['ä', 3],
  [new Uint8Array(1000), 1003],
  [[1, [2]], 4],
  [{ type: 'ping' }, 11],
] as const)('encodedSize(%j) is %i bytes, as RFC 8949 specifies', (value, size) => {
  expect(encodedSize(value)).toBe(size)
})
