/**
 * A TLS handshake over TCP takes two round trips if the server's handshake messages fit in the initial congestion
 * window, and more otherwise.
 */
import { deriveStream, keyExchanges, signatureSchemes } from '@peerlab/engine'
import { slowStartRoundTrips } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { finished, measured, statesOf } from '../../../support/scenario-runs.ts'

const light = { scheme: 'ed25519', exchange: 'X25519' }

test('the handshake completes under 30% packet loss, at the cost of extra round trips', () => {
  const run = finished('handshake', 5, { ...light, loss: 0.3 })
  expect(statesOf(run)).toEqual(['secured', 'secured', 'secured', 'secured'])
  expect(measured(run, 'roundTrips')).toBeGreaterThan(2)
})

test('slowStartRoundTrips() doubles the window after each round trip', () => {
  const tcp = { window: 10, segmentBytes: 1460 }
  expect([0, 1, 14_600, 14_601, 43_800, 43_801].map((bytes) => slowStartRoundTrips(bytes, tcp))).toEqual([
    0, 1, 1, 2, 2, 3,
  ])
})

describe.each(Object.entries(signatureSchemes))('%s', (_name, scheme) => {
  test('signs deterministically and rejects a modified message or a truncated signature', () => {
    const { publicKey, secretKey } = scheme.drawKeys(deriveStream(1, 'keys'))
    const text = Uint8Array.of(1, 2, 3)
    const signature = scheme.sign(text, secretKey)
    expect(publicKey.length).toEqual(scheme.publicKeyBytes)
    expect(signature.length).toEqual(scheme.signatureBytes)
    expect(scheme.sign(text, secretKey)).toEqual(signature)
    expect(scheme.verify(signature, text, publicKey)).toBe(true)
    expect(scheme.verify(signature, Uint8Array.of(1, 2, 4), publicKey)).toBe(false)
    expect(scheme.verify(signature.subarray(1), text, publicKey)).toBe(false)
  })
})

test.each(Object.entries(keyExchanges))(
  '%s derives the same shared secret on both sides, and its outputs have the declared sizes',
  (_name, exchange) => {
    const random = deriveStream(1, 'exchange')
    const { publicKey, finish } = exchange.begin(random)
    const { answer, secret } = exchange.answer(publicKey, random)
    expect(finish(answer)).toEqual(secret)
    expect(publicKey.length).toEqual(exchange.publicKeyBytes)
    expect(answer.length).toEqual(exchange.answerBytes)
  },
)
