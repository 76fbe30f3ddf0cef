import { x25519 } from '@noble/curves/ed25519.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { ml_kem768 } from '@noble/post-quantum/ml-kem.js'
import { drawExchangeKeys } from './encryption.ts'
import { drawBytes, type Random } from '../core/random.ts'

/**
 * A two-message key exchange with a KEM-style interface. The initiator sends the public key from `begin`, the responder
 * replies with the result of `answer`, and both end up with the same secret.
 */
export interface KeyExchange {
  readonly publicKeyBytes: number
  readonly answerBytes: number
  begin(random: Random): KeyExchangeInitiation
  /** Computes the responder's reply and the shared secret. Throws if the public key is invalid. */
  answer(publicKey: Uint8Array, random: Random): KeyExchangeResponse
}

export interface KeyExchangeInitiation {
  readonly publicKey: Uint8Array
  /** Computes the shared secret from the responder's reply. Throws if the reply is malformed. */
  finish(answer: Uint8Array): Uint8Array
}

export interface KeyExchangeResponse {
  readonly answer: Uint8Array
  readonly secret: Uint8Array
}

const x25519Exchange: KeyExchange = {
  publicKeyBytes: x25519.lengths.publicKey!,
  answerBytes: x25519.lengths.publicKey!,
  begin(random) {
    const { publicKey, secretKey } = drawExchangeKeys(random)
    return { publicKey, finish: (answer) => x25519.getSharedSecret(secretKey, answer) }
  },
  answer(publicKey, random) {
    const keyPair = drawExchangeKeys(random)
    return { answer: keyPair.publicKey, secret: x25519.getSharedSecret(keyPair.secretKey, publicKey) }
  },
}

const mlKemExchange: KeyExchange = {
  publicKeyBytes: ml_kem768.lengths.publicKey!,
  answerBytes: ml_kem768.lengths.cipherText!,
  begin(random) {
    const { publicKey, secretKey } = ml_kem768.keygen(drawBytes(random, ml_kem768.lengths.seed!))
    return { publicKey, finish: (answer) => ml_kem768.decapsulate(answer, secretKey) }
  },
  answer(publicKey, random) {
    const { cipherText, sharedSecret } = ml_kem768.encapsulate(publicKey, drawBytes(random, ml_kem768.lengths.msg!))
    return { answer: cipherText, secret: sharedSecret }
  },
}

/**
 * X25519 (RFC 7748), and the post-quantum hybrid that browsers use (draft-ietf-tls-ecdhe-mlkem). The hybrid
 * concatenates ML-KEM-768 (FIPS 203) and X25519, so it stays secure as long as either of them does.
 */
export const keyExchanges = {
  X25519: x25519Exchange,
  X25519MLKEM768: hybrid(mlKemExchange, x25519Exchange),
} as const satisfies { readonly [name: string]: KeyExchange }

export type KeyExchangeName = keyof typeof keyExchanges

function hybrid(first: KeyExchange, second: KeyExchange): KeyExchange {
  const { publicKeyBytes, answerBytes } = first
  return {
    publicKeyBytes: publicKeyBytes + second.publicKeyBytes,
    answerBytes: answerBytes + second.answerBytes,
    begin(random) {
      const a = first.begin(random)
      const b = second.begin(random)
      return {
        publicKey: concatBytes(a.publicKey, b.publicKey),
        finish: (answer) =>
          concatBytes(a.finish(answer.subarray(0, answerBytes)), b.finish(answer.subarray(answerBytes))),
      }
    },
    answer(publicKey, random) {
      const a = first.answer(publicKey.subarray(0, publicKeyBytes), random)
      const b = second.answer(publicKey.subarray(publicKeyBytes), random)
      return { answer: concatBytes(a.answer, b.answer), secret: concatBytes(a.secret, b.secret) }
    },
  }
}
