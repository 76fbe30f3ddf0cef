import { deriveStream, drawKeyPair, sign, verify } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { hexToBytes as fromHex } from '@noble/hashes/utils.js'

const keys = drawKeyPair(deriveStream(7, 'signer'))
const text = new TextEncoder().encode('version 4')

test('Ed25519 is that of RFC 8032, section 7.1, test 2', () => {
  const secretKey = fromHex('4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb')
  const publicKey = fromHex('3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c')
  const signature = fromHex(
    '92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00',
  )
  expect(sign(Uint8Array.of(0x72), secretKey)).toEqual(signature)
  expect(verify(signature, Uint8Array.of(0x72), publicKey)).toBe(true)
})

test('a stream draws the same keys each time, and other streams draw others', () => {
  expect(drawKeyPair(deriveStream(7, 'signer'))).toEqual(keys)
  expect(drawKeyPair(deriveStream(8, 'signer'))).not.toEqual(keys)
})

test('a signature fits one text and one key, and nothing that is malformed', () => {
  const signature = sign(text, keys.secretKey)
  const other = drawKeyPair(deriveStream(7, 'other')).publicKey
  expect(verify(signature, text, keys.publicKey)).toBe(true)
  expect(verify(signature, Uint8Array.of(...text, 0), keys.publicKey)).toBe(false)
  expect(verify(signature.with(0, signature[0]! ^ 1), text, keys.publicKey)).toBe(false)
  expect(verify(signature, text, other)).toBe(false)
  expect(verify(signature.subarray(1), text, keys.publicKey)).toBe(false)
  expect(verify(signature, text, keys.publicKey.subarray(1))).toBe(false)
  expect(verify('signature' as unknown as Uint8Array, text, keys.publicKey)).toBe(false)
})

/** Results are remembered: this text has not been signed before, not even by an earlier run of this test. */
let runs = 0

test('a signature counts for its own text, key and length, whatever was asked before', () => {
  const fresh = new TextEncoder().encode(`text ${runs++}`)
  const signature = sign(fresh, keys.secretKey)
  expect(signature.length).toBe(64)
  expect([1, 2].map(() => verify(signature, fresh, keys.publicKey))).toEqual([true, true])
  // The same bytes in the same order, but one of them belongs to another part.
  const longer = Uint8Array.of(...signature, fresh[0]!)
  expect(verify(longer, fresh.subarray(1), keys.publicKey)).toBe(false)
})

test('no public key is taken for which a signature fits every text', () => {
  const neutral = Uint8Array.from({ length: 32 }, (_, i) => (i === 0 ? 1 : 0)) // the neutral point: s = 0, R = the same
  const anything = new Uint8Array(64).with(0, 1)
  expect(verify(anything, text, neutral)).toBe(false)
})

test('keys and signatures belong to whoever asked for them: a change is nobody else’s', () => {
  const ask = (): Uint8Array[] => [sign(text, keys.secretKey), drawKeyPair(deriveStream(7, 'signer')).publicKey]
  const before = ask().map((bytes) => bytes.join())
  for (const bytes of ask()) bytes.fill(0)
  expect(ask().map((bytes) => bytes.join())).toEqual(before)
})
