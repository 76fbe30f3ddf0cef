import type { Random } from '../../core/random.ts'
import type { SignatureScheme } from '../../crypto/signature-schemes.ts'
import type { KeyPair } from '../../crypto/signatures.ts'

/** A web server's certificate chain, along with the trust anchor that browsers already have. */
export interface Certificates {
  /** The key pair that signs each handshake. */
  readonly server: KeyPair
  /** Two public keys and four signatures, concatenated. The client verifies all of the signatures. */
  readonly bytes: Uint8Array
  /** The public key of the root certificate authority in the browser's trust store. */
  readonly authority: Uint8Array
}

/**
 * Generates a chain in which the root CA signs an intermediate key, the intermediate signs the server's key, and two
 * Certificate Transparency logs sign receipts for it (RFC 6962). We only need the sizes of keys and signatures, so we
 * omit names, dates, and headers, and sign the receipts with the root key.
 */
export function drawCertificates(scheme: SignatureScheme, random: Random): Certificates {
  const authority = scheme.drawKeys(random)
  const intermediate = scheme.drawKeys(random)
  const server = scheme.drawKeys(random)
  const parts = [
    intermediate.publicKey,
    scheme.sign(intermediate.publicKey, authority.secretKey),
    server.publicKey,
    scheme.sign(server.publicKey, intermediate.secretKey),
    ...[1, 2].map((log) => scheme.sign(receipt(log, server.publicKey), authority.secretKey)),
  ]
  return { server, bytes: Uint8Array.from(parts.flatMap((part) => [...part])), authority: authority.publicKey }
}

/** Returns the encoded size of {@link Certificates} for a signature scheme. */
export function certificateBytes({ publicKeyBytes, signatureBytes }: SignatureScheme): number {
  return 2 * publicKeyBytes + 4 * signatureBytes
}

/** Verifies the chain and returns the server's public key, or undefined if any signature is invalid. */
export function verifyChain(scheme: SignatureScheme, bytes: Uint8Array, authority: Uint8Array): Uint8Array | undefined {
  let offset = 0
  const take = (length: number): Uint8Array => {
    const start = offset
    offset += length
    return bytes.subarray(start, offset)
  }
  const { publicKeyBytes, signatureBytes } = scheme
  const intermediate = take(publicKeyBytes)
  const byAuthority = take(signatureBytes)
  const server = take(publicKeyBytes)
  const byIntermediate = take(signatureBytes)
  const isValid =
    scheme.verify(byAuthority, intermediate, authority) &&
    scheme.verify(byIntermediate, server, intermediate) &&
    [1, 2].every((log) => scheme.verify(take(signatureBytes), receipt(log, server), authority))
  return isValid ? server : undefined
}

function receipt(log: number, publicKey: Uint8Array): Uint8Array {
  return Uint8Array.of(log, ...publicKey)
}
