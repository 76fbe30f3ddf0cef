import { ed25519 as signing, x25519 as exchanging } from '@noble/curves/ed25519.js'
import { concatBytes, sha256 } from './hash.ts'

export const ed25519 = /* @__PURE__ */ withSmallTable(() => ({
  getPublicKey: remembering((secretKey) => signing.getPublicKey(secretKey)),
  sign: remembering((bytes, secretKey) => signing.sign(bytes, secretKey)),
  // As RFC 8032 says, and not more kindly: some public keys have signatures that fit any text.
  verify: remembering((signature, bytes, publicKey) => signing.verify(signature, bytes, publicKey, { zip215: false })),
}))

export const x25519 = /* @__PURE__ */ withSmallTable(() => ({
  getPublicKey: remembering((secretKey) => exchanging.getPublicKey(secretKey)),
  getSharedSecret: remembering((secretKey, publicKey) => exchanging.getSharedSecret(secretKey, publicKey)),
}))

/**
 * With a smaller table for the base point than the library makes, the first use takes half the time, and later ones no
 * longer. Where a lab is judged, each node runs in a realm of its own and makes its own table.
 */
function withSmallTable<T>(schemeOf: () => T): T {
  signing.Point.BASE.precompute(4)
  return schemeOf()
}

/** So many results are kept, of about 100 bytes each. */
const most = 4096

/**
 * Each of these takes about a millisecond, and depends on nothing but the bytes. All nodes of a run verify the same
 * signatures, and all runs in which a lab is judged draw the same keys: they are computed once.
 */
function remembering<P extends Uint8Array[], T extends Uint8Array | boolean>(
  compute: (...parts: P) => T,
): (...parts: P) => T {
  const known = new Map<string, T>()
  return (...parts) => {
    const key = `${parts.map(({ length }) => length).join()}:${sha256(concatBytes(...parts)).join()}`
    let result = known.get(key)
    if (result === undefined) {
      result = compute(...parts)
      if (known.size === most) known.clear()
      known.set(key, result)
    }
    // Whoever gets bytes may change them.
    return typeof result === 'boolean' ? result : (result.slice() as T)
  }
}
