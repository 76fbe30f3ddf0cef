import { expect, test } from 'vitest'
import { labelOf, shortenIds } from '../../../../engine/judging/diagram/labels.ts'

test.each([
  ['abbreviates unrelated IDs', 'a1b2c3d4e5f60718 ffb2c3d4e5f60718', 'a1b2c3… ffb2c3…'],
  ['keeps the byte in which similar IDs differ', 'a1b2c3d4e5f60718 a1b2c3d4e5f70718', 'a1b2c3…f6… a1b2c3…f7…'],
  ['keeps bytes that are written one by one', 'a1 b2 c3 d4 e5 f6 07 18', 'a1 b2 c3 d4 e5 f6 07 18'],
  ['leaves decimal numbers alone', '281474976710656', '281474976710656'],
])('shortenIds %s', (_, text, short) => {
  expect(shortenIds(text)).toBe(short)
})

test.each([
  [undefined, 'ttl 3'],
  [['time', 'ttl'], 'time 7, ttl 3'],
  [[], undefined],
])('a label with the fields %j has the detail %s', (fields, detail) => {
  const message = { type: 'put', data: Uint8Array.of(1), entries: [{ time: 7 }], ttl: 3 }
  expect(labelOf(message, fields).detail).toBe(detail)
})
