import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { sha256, utf8ToBytes } from '../../engine/core/hash.ts'

const ofNode = (bytes: Uint8Array) => new Uint8Array(createHash('sha256').update(bytes).digest())
const inputs = [0, 130, 1, 64, 55, 54, 56, 63, 5000, 70, 3].map((length) =>
  Uint8Array.from({ length }, (_, i) => 7 * i + 1),
)

test('each hash is SHA-256 of its own input, and later ones leave it as it is', () => {
  expect(inputs.map((bytes) => sha256(bytes))).toEqual(inputs.map(ofNode))
})

test('an input that is refused does not disturb the next hash', () => {
  expect(() => sha256('text' as never)).toThrow(/Uint8Array/)
  expect(sha256(inputs[1]!)).toEqual(ofNode(inputs[1]!))
})

test('a hash that is made piece by piece is not disturbed by others in between', () => {
  const hasher = sha256.create().update(inputs[1]!.subarray(0, 70))
  sha256(inputs[3]!)
  expect(hasher.update(inputs[1]!.subarray(70)).digest()).toEqual(ofNode(inputs[1]!))
})

test.each(['', 'node/7', '\x7f', '\x80', 'Zoë', 'a 🌍', '\ud800'])(
  '%j becomes the bytes that TextEncoder makes',
  (text) => {
    expect(utf8ToBytes(text)).toEqual(new TextEncoder().encode(text))
  },
)
