import type { Random } from '../../core/random.ts'
import type { SignatureScheme } from '../../crypto/signature-schemes.ts'
import type { KeyPair } from '../../crypto/signatures.ts'

/** What a web server shows, and what browsers know already. */
export interface Certificates {
  /** The keys that sign each handshake. */
  readonly server: KeyPair
  /** Two keys and four signatures, behind one another; the client checks them all. */
  readonly bytes: Uint8Array
  /** Whom browsers trust: it is in their list. */
  readonly authority: Uint8Array
}

/**
 * An authority signs an intermediate key, which signs the server's, and two public logs confirm that they list it
 * (RFC 6962). Names, dates and headers are left out: only keys and signatures count here. The authority keeps the logs, too.
 */
export function drawCertificates(scheme: SignatureScheme, random: Random): Certificates {
  const [authority, intermediate, server] = [scheme.drawKeys(random), scheme.drawKeys(random), scheme.drawKeys(random)]
  const parts = [
    intermediate.publicKey,
    scheme.sign(intermediate.publicKey, authority.secretKey),
    server.publicKey,
    scheme.sign(server.publicKey, intermediate.secretKey),
    ...[1, 2].map((log) => scheme.sign(receipt(log, server.publicKey), authority.secretKey)),
  ]
  return { server, bytes: Uint8Array.from(parts.flatMap((part) => [...part])), authority: authority.publicKey }
}

/** How many bytes {@link Certificates} have. */
export function certificateBytes({ publicKeyBytes, signatureBytes }: SignatureScheme): number {
  return 2 * publicKeyBytes + 4 * signatureBytes
}

/** The server's public key, if all signatures are valid. */
export function checkedServerKey(
  scheme: SignatureScheme,
  bytes: Uint8Array,
  authority: Uint8Array,
): Uint8Array | undefined {
  let at = 0
  const take = (length: number): Uint8Array => bytes.subarray(at, (at += length))
  const { publicKeyBytes, signatureBytes } = scheme
  const [intermediate, byAuthority] = [take(publicKeyBytes), take(signatureBytes)]
  const [server, byIntermediate] = [take(publicKeyBytes), take(signatureBytes)]
  const areSigned =
    scheme.verify(byAuthority, intermediate, authority) &&
    scheme.verify(byIntermediate, server, intermediate) &&
    [1, 2].every((log) => scheme.verify(take(signatureBytes), receipt(log, server), authority))
  return areSigned ? server : undefined
}

function receipt(log: number, publicKey: Uint8Array): Uint8Array {
  return Uint8Array.of(log, ...publicKey)
}
