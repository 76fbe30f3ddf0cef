import { sha256 as general } from '@noble/hashes/sha2.js'
import { utf8ToBytes as encode } from '@noble/hashes/utils.js'

export { bytesToHex, concatBytes } from '@noble/hashes/utils.js'

/** SHA-256 of some bytes: 32 bytes. `sha256.create()` hashes piece by piece. */
export const sha256: typeof general = /* @__PURE__ */ withOneHasher(general)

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

/** Most inputs are short, and for those a new hasher with its buffers costs more than the hash. */
function withOneHasher(hash: typeof general): typeof general {
  const [blank, hasher] = [hash.create(), hash.create()]
  const digest = new Uint8Array(hash.outputLen)
  const hashOnce = (bytes: Uint8Array): Uint8Array => {
    blank._cloneInto(hasher).update(bytes).digestInto(digest)
    return new Uint8Array(digest)
  }
  return Object.freeze(Object.assign(hashOnce as typeof general, hash))
}
