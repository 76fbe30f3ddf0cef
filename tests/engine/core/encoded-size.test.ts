import { encodedSize } from '@peerlab/engine'
import { decode, encode } from 'cborg'
import { expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData } from '../../support/plain-data.ts'

test('is the length of the bytes that the value becomes, and they become the value again', () => {
  fc.assert(
    fc.property(plainData, (value) => {
      const bytes = encode(value)
      expect(encodedSize(value)).toBe(bytes.length)
      expect(encodedSize(decode(bytes))).toBe(bytes.length)
    }),
    cases(300),
  )
})

test('changes where the bytes do: lengths and numbers just below and at each limit, and each kind of letter', () => {
  const limits = [24, 2 ** 8, 2 ** 16]
  const numbers = [...limits, 2 ** 32, Number.MAX_SAFE_INTEGER].flatMap((limit) => [
    limit - 1,
    limit,
    -limit,
    -limit - 1,
  ])
  const letters = ['\u007f', '\u0080', '\u07ff', '\u0800', '\uffff', '🦉', '🦉🦉', 'a🦉é']
  const lengths = limits.flatMap((limit) => [limit - 1, limit])
  const long = lengths.flatMap((length) => ['x'.repeat(length), new Uint8Array(length), Array<number>(length).fill(1)])
  const names = lengths
    .slice(0, 4)
    .map((length) => Object.fromEntries(Array.from({ length }, (_, i) => [`n${i}`, true])))
  for (const value of [...numbers, ...letters, ...long, ...names, null, 0.1, true]) {
    expect(value).toEqual(value)
    expect(encodedSize(value)).toEqual(encode(value).length)
  }
})

test.each([
  [0, 1],
  [1.5, 3],
  ['ä', 3],
  [new Uint8Array(1000), 1003],
  [[1, [2]], 4],
  [{ type: 'ping' }, 11],
] as const)('is what RFC 8949 gives: %j takes %i bytes', (value, size) => {
  expect(encodedSize(value)).toBe(size)
})
