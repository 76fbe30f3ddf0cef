import { base58ToBytes, bytesToBase58 } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'

test('is the text that others write for the same bytes', () => {
  // Test vectors of the draft "The Base58 Encoding Scheme" (draft-msporny-base58).
  const texts = [
    ['Hello World!', '2NEpo7TZRRrLZSi2U'],
    ['\0\0\x28\x7f\xb4\xcd', '11233QC4'],
  ] as const
  for (const [bytes, text] of texts) expect(bytesToBase58(Buffer.from(bytes, 'latin1'))).toBe(text)
})

test('becomes the same bytes again, zeros at the start included, and text with other letters becomes none', () => {
  const withZeros = fc.tuple(fc.nat(3), fc.uint8Array({ maxLength: 40 }))
  fc.assert(
    fc.property(withZeros, fc.constantFrom('0', 'O', 'I', 'l', ' ', 'ä'), ([zeros, rest], letter) => {
      const bytes = Uint8Array.of(...Array<number>(zeros).fill(0), ...rest)
      fc.pre(bytes.length > 0)
      const text = bytesToBase58(bytes)
      expect(base58ToBytes(text)).toEqual(bytes)
      expect(base58ToBytes(text + letter)).toBeUndefined()
      expect(base58ToBytes(letter + text)).toBeUndefined()
    }),
    cases(100),
  )
})
