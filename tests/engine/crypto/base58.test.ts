import { base58ToBytes, bytesToBase58 } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'

test('bytesToBase58 matches the published test vectors', () => {
  // From "The Base58 Encoding Scheme" (draft-msporny-base58).
  const vectors = [
    ['Hello World!', '2NEpo7TZRRrLZSi2U'],
    ['\0\0\x28\x7f\xb4\xcd', '11233QC4'],
  ] as const
  for (const [bytes, text] of vectors) expect(bytesToBase58(Buffer.from(bytes, 'latin1'))).toBe(text)
})

test('base58 round-trips bytes with leading zeros, and decoding rejects invalid characters', async () => {
  const withZeros = fc.tuple(fc.nat(3), fc.uint8Array({ maxLength: 40 }))
  await fc.assert(
    fc.property(withZeros, fc.constantFrom('0', 'O', 'I', 'l', ' ', 'ä'), ([zeros, rest], invalidCharacter) => {
      const bytes = Uint8Array.of(...Array<number>(zeros).fill(0), ...rest)
      fc.pre(bytes.length > 0)
      const text = bytesToBase58(bytes)
      expect(base58ToBytes(text)).toEqual(bytes)
      expect(base58ToBytes(text + invalidCharacter)).toBeUndefined()
      expect(base58ToBytes(invalidCharacter + text)).toBeUndefined()
    }),
    cases(100),
  )
})
