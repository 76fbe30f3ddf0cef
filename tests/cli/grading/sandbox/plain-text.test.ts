/** Data on its way to a sandbox and back: one line of text. */
import { expect, test } from 'vitest'
import { fromText, toText } from '../../../../cli/grading/sandbox/plain-text.ts'
import { cases, fc } from '../../../support/fast-check.ts'

test('all plain data comes through as text as it went in', () => {
  const leaf = fc.oneof(fc.string(), fc.double({ noNaN: true, noDefaultInfinity: true }), fc.uint8Array(), fc.boolean())
  const key = fc.oneof(fc.string(), fc.constantFrom('~', '~~', '~x', 'x~', 'constructor'))
  const data = fc.letrec((tie) => ({
    any: fc.oneof(leaf, fc.constant(null), fc.array(tie('any')), fc.dictionary(key, tie('any'))),
  })).any
  fc.assert(
    fc.property(data, (value) => {
      const text = toText(value)
      expect(text).not.toContain('\n')
      expect(fromText(text)).toEqual(value)
    }),
    cases(300),
  )
})

test('-0, long byte arrays, and data that looks like their marks also come through', () => {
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
    expect(fromText(toText(value))).toEqual(value)
  expect(bytes[1]).toBe(1)
})

test('three bytes take four letters, whatever they are, and data without bytes is plain JSON', () => {
  const all = Uint8Array.from({ length: 768 }, (_, i) => i)
  expect(toText(all).length - toText(new Uint8Array()).length).toBe(1024)
  // One byte takes two letters, as the mark of -0 does.
  for (const byte of all) expect(fromText(toText(Uint8Array.of(byte)))).toEqual(Uint8Array.of(byte))
  expect(toText({ a: [1, '~'] })).toBe('{"a":[1,"~"]}')
})
