import { utf8ToBytes as encode } from '@noble/hashes/utils.js'

export { sha256 } from '@noble/hashes/sha2.js'
export { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js'

/** A text as UTF-8. Most are short and ASCII, and for those a call of `TextEncoder` costs more than their hash. */
export function utf8ToBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code > 127) return encode(text)
    bytes[i] = code
  }
  return bytes
}
