import { deriveStream, sha256, type Address } from '@peerlab/engine'
import {
  closestContacts,
  commonPrefixLength,
  compareDistance,
  idOf,
  idToHex,
  randomIdAt,
  sameId,
  xorDistance,
  type Id,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { asNumber, forAllIds, ids } from '../../../support/ids.ts'

describe('xorDistance', () => {
  test('equals the XOR of the IDs as integers', async () => {
    await forAllIds(2, (a, b) => expect(asNumber(xorDistance(a!, b!))).toBe(asNumber(a!) ^ asNumber(b!)))
  })

  test('the XOR distance is 0 only for identical IDs', async () => {
    await forAllIds(2, (a, b) => {
      expect(asNumber(xorDistance(a!, a!))).toBe(0n)
      expect(asNumber(xorDistance(a!, b!)) === 0n).toBe(sameId(a!, b!))
    })
  })
})

describe('compareDistance', () => {
  test('matches a BigInt comparison of the distances', async () => {
    await forAllIds(3, (target, a, b) => {
      const difference = (asNumber(a!) ^ asNumber(target!)) - (asNumber(b!) ^ asNumber(target!))
      expect(Math.sign(compareDistance(target!, a!, b!))).toBe(difference > 0n ? 1 : difference < 0n ? -1 : 0)
    })
  })
})

describe('common prefixes', () => {
  test('commonPrefixLength() equals the number of leading zero bits in the XOR distance', async () => {
    await forAllIds(2, (a, b) => {
      const bits = 8 * a!.length
      const distance = asNumber(xorDistance(a!, b!))
      const length = distance === 0n ? 0 : distance.toString(2).length
      expect(commonPrefixLength(a!, b!)).toBe(bits - length)
    })
  })

  test('randomIdAt() produces exactly the requested prefix length, for every length', () => {
    const random = deriveStream(1, 'prefix')
    for (const id of [idOf('a'), idOf('b', 20), Uint8Array.of(0), Uint8Array.of(255)]) {
      for (let length = 0; length < 8 * id.length; length++) {
        expect(commonPrefixLength(id, randomIdAt(id, length, random))).toBe(length)
      }
    }
  })

  test('randomIdAt() can produce every ID with the requested prefix length', () => {
    const random = deriveStream(1, 'all')
    const id = Uint8Array.of(0b1010_0000)
    const seen = new Set(Array.from({ length: 400 }, () => randomIdAt(id, 3, random)[0]))
    expect([...seen].sort((a, b) => a! - b!)).toEqual(Array.from({ length: 16 }, (_, low) => 0b1011_0000 + low))
  })
})

test("closestContacts() matches a BigInt sort by distance and doesn't reorder its input", async () => {
  await fc.assert(
    fc.property(ids(12), fc.integer({ min: 0, max: 12 }), ([target, ...others], count) => {
      const contacts = others.map((id, i) => ({ id, address: i as Address }))
      const distance = (id: Id): bigint => asNumber(id) ^ asNumber(target!)
      const byNumber = contacts.map(({ id }) => distance(id)).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
      const closest = closestContacts(contacts, target!, count)
      expect(closest.map(({ id }) => distance(id))).toEqual(byNumber.slice(0, count))
      expect(contacts.map(({ address }) => address)).toEqual(others.map((_, i) => i))
    }),
    cases(500),
  )
})

describe('idOf', () => {
  test('returns the SHA-256 hash of the UTF-8 bytes (FIPS 180-2, appendix B.1)', () => {
    expect(idToHex(idOf('abc'))).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
    expect(idOf(Uint8Array.of(97, 98, 99))).toEqual(idOf('abc'))
  })

  test.each(['', 'naïve', '€', '𝄞', '\0', '%41', 'a\ud800b', '\udc00'])(
    'encodes %j the same way as TextEncoder',
    (text) => {
      expect(idOf(text)).toEqual(sha256(new TextEncoder().encode(text)))
    },
  )

  test('truncates the hash for a shorter ID length', () => {
    expect(idOf('abc', 20)).toEqual(idOf('abc').subarray(0, 20))
  })
})
