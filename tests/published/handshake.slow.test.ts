/**
 * Keys and signatures of a TLS handshake: 5 signatures and 2 keys in the certificates, which come with 10 segments of 1460
 * bytes at first. Those of ML-DSA do not fit into them, and need one more round trip than those of ECDSA.
 * pqcfieldguide.com, chapter 8; draft-ietf-tls-ecdhe-mlkem for the key exchange.
 */
import type { Data } from '@peerlab/engine'
import { test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectExact } from './results.ts'

const measures = (parameters: { readonly [name: string]: Data }) =>
  finished('handshake', 1, parameters).world.measures()

test.each([
  { scheme: 'ecdsa-p256', certificates: 448, roundTrips: 2 },
  { scheme: 'ml-dsa-44', certificates: 14_724, roundTrips: 3 },
  { scheme: 'ml-dsa-65', certificates: 20_449, roundTrips: 3 },
])('$scheme: $certificates bytes, $roundTrips round trips', ({ scheme, ...published }) => {
  const quantity = `TLS over TCP with ${scheme}: bytes of keys and signatures, and round trips`
  expectExact({ quantity, source: 'PQC Field Guide, ch. 8' }, measures({ scheme, exchange: 'X25519' }), published)
})

test('the hybrid key exchange takes 1,216 bytes one way and 1,120 the other', () => {
  expectExact(
    { quantity: 'X25519MLKEM768: bytes of the client, and of the server', source: 'draft-ietf-tls-ecdhe-mlkem' },
    measures({ scheme: 'ed25519', exchange: 'X25519MLKEM768' }),
    { clientKey: 1216, serverKey: 1120 },
  )
})
