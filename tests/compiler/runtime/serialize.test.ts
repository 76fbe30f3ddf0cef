import { expect, test } from 'vitest'
import { deserialize, serialize } from '../../../compiler/runtime/serialize.ts'
import { cases, fc } from '../../support/fast-check.ts'

test('round-trips any plain data through a single line of text', async () => {
  const leaf = fc.oneof(fc.string(), fc.double({ noNaN: true, noDefaultInfinity: true }), fc.uint8Array(), fc.boolean())
  const key = fc.oneof(fc.string(), fc.constantFrom('~', '~~', '~x', 'x~', 'constructor'))
  const data = fc.letrec((tie) => ({
    any: fc.oneof(leaf, fc.constant(null), fc.array(tie('any')), fc.dictionary(key, tie('any'))),
  })).any
  await fc.assert(
    fc.property(data, (value) => {
      const text = serialize(value)
      expect(text).not.toContain('\n')
      expect(deserialize(text)).toEqual(value)
    }),
    cases(300),
  )
})

test("round-trips negative zero, long byte arrays, and data that resembles the serializer's type tags", () => {
  const bytes = Uint8Array.from({ length: 10_000 }, (_, i) => i % 251)
  for (const value of [
    -0,
    { a: -0 },
    { a: [-0, 0, null] },
    { '~': '-0' },
    { '~': '', a: 1 },
    ['~'],
    { a: bytes.subarray(1) },
  ])
    expect(deserialize(serialize(value))).toEqual(value)
  expect(bytes[1]).toBe(1)
})

test('encodes three bytes as four characters, and leaves data without bytes as plain JSON', () => {
  const all = Uint8Array.from({ length: 768 }, (_, i) => i)
  expect(serialize(all).length - serialize(new Uint8Array()).length).toBe(1024)
  // A single byte encodes to two characters, so check that its encoding can't be confused with the tag for -0.
  for (const byte of all) expect(deserialize(serialize(Uint8Array.of(byte)))).toEqual(Uint8Array.of(byte))
  expect(serialize({ a: [1, '~'] })).toBe('{"a":[1,"~"]}')
})
