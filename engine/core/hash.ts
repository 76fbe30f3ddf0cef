import { _SHA256, sha256 as general } from '@noble/hashes/sha2.js'
import { abytes, utf8ToBytes as encode } from '@noble/hashes/utils.js'
import { nativeSha256 } from './native-sha256.ts'

export { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js'

/** The most bytes that fit into one block together with the padding. */
const oneBlock = 55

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

/** Most inputs are short, and for those a new hasher with its buffers and checks costs more than the hash. */
function withOneHasher(hash: typeof general): typeof general {
  // Vite's module runner reads an imported base class only where this function stands, which is after its first call.
  const Hasher = _SHA256
  class ReusedHasher extends Hasher {
    readonly #blank = this.get()

    hash(bytes: Uint8Array): Uint8Array {
      const { buffer, view } = this
      const { length } = abytes(bytes)
      const blank = this.#blank
      this.set(blank[0], blank[1], blank[2], blank[3], blank[4], blank[5], blank[6], blank[7])
      if (length > oneBlock) {
        this.length = this.pos = 0
        this.finished = false
        this.update(bytes).digestInto(buffer)
      } else {
        // FIPS 180-4, 5.1.1: one bit, zeros, and the number of bits.
        buffer.fill(0).set(bytes)
        buffer[length] = 0x80
        view.setUint32(60, 8 * length)
        this.process(view, 0)
        const state = this.get()
        for (let i = 0; i < 8; i++) view.setInt32(4 * i, state[i]!)
      }
      return buffer.slice(0, 32)
    }
  }
  const hasher = new ReusedHasher()
  // oxlint-disable-next-line no-restricted-globals -- it gives the same hashes
  const native = (globalThis as { readonly [nativeSha256]?: (bytes: Uint8Array) => Uint8Array })[nativeSha256]
  const quick = (bytes: Uint8Array): Uint8Array => (native === undefined ? hasher.hash(bytes) : native(abytes(bytes)))
  return Object.freeze(Object.assign(quick as typeof general, hash))
}
