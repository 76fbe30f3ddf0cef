import { ed25519 } from './curve25519.ts'
import { drawBytes, type Random } from '../core/random.ts'

/** An identity: only the holder of the secret key can sign in the name of the public key. */
export interface KeyPair {
  /** 32 bytes, for everybody. */
  readonly publicKey: Uint8Array
  /** 32 bytes, for nobody else. */
  readonly secretKey: Uint8Array
}

/** A key pair for Ed25519 (RFC 8032), from a node's own stream: the same seed gives the same keys. */
export function drawKeyPair(random: Random): KeyPair {
  const secretKey = drawBytes(random, 32)
  return { publicKey: ed25519.getPublicKey(secretKey), secretKey }
}

/** The signature of these bytes: 64 bytes, and always the same ones. */
export function sign(bytes: Uint8Array, secretKey: Uint8Array): Uint8Array {
  return ed25519.sign(bytes, secretKey)
}

/**
 * Whether whoever has the secret key to this public key has signed exactly these bytes. False for what is malformed.
 */
export function verify(signature: Uint8Array, bytes: Uint8Array, publicKey: Uint8Array): boolean {
  try {
    return ed25519.verify(signature, bytes, publicKey)
  } catch {
    return false // of the wrong length, or no point of the curve
  }
}
