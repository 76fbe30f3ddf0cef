import { chacha20poly1305 } from '@noble/ciphers/chacha.js'
import { x25519 } from './curve25519.ts'
import { sha256 } from './hash.ts'
import { drawBytes, type Random } from '../core/random.ts'
import type { KeyPair } from './signatures.ts'

/** A key pair for one key exchange (X25519, RFC 7748). It cannot sign. */
export function drawExchangeKeys(random: Random): KeyPair {
  const secretKey = drawBytes(random, 32)
  return { publicKey: x25519.getPublicKey(secretKey), secretKey }
}

/**
 * The key that both ends have after they have told each other their public keys, and nobody who only listens. It says
 * nothing of whose key the other one is. Undefined for a public key that gives everybody the same.
 */
export function agreeOnKey({ secretKey }: KeyPair, publicKeyOfPeer: Uint8Array): Uint8Array | undefined {
  try {
    return sha256(x25519.getSharedSecret(secretKey, publicKeyOfPeer))
  } catch {
    return undefined
  }
}

/**
 * Encrypts with ChaCha20-Poly1305 (RFC 8439): 16 bytes longer than the text.
 *
 * @param nonce 12 bytes, never the same twice under one key
 */
export function seal(text: Uint8Array, key: Uint8Array, nonce: Uint8Array): Uint8Array {
  return chacha20poly1305(key, nonce).encrypt(text)
}

/** The text; undefined where it was sealed under another key or changed on the way. */
export function unseal(sealed: Uint8Array, key: Uint8Array, nonce: Uint8Array): Uint8Array | undefined {
  try {
    return chacha20poly1305(key, nonce).decrypt(sealed)
  } catch {
    return undefined
  }
}
