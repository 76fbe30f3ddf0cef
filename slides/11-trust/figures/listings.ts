import { deriveStream, drawKeyPair } from '@peerlab/engine'
import { signRecord, verifyRecord } from '@peerlab/engine/protocols'

/** The price, the sequence number, and the signature, each as the index of the listing that it's taken from. */
export type Splice = readonly number[]

export const listings = [
  { name: 'today', price: '€8', sequence: 2, tone: 'second', signer: 'seller' },
  { name: 'forged', price: '€99', sequence: 3, tone: 'bad', signer: 'you' },
  { name: 'last week', price: '€5', sequence: 1, tone: 'special', signer: 'seller' },
] as const
export const current = 0
export const forged = 1
export const stale = 2
export const whole = (listing: number): Splice => [listing, listing, listing]

const records = listings.map(({ price, sequence, signer }) =>
  signRecord(drawKeyPair(deriveStream(1, signer)), {
    salt: new Uint8Array(),
    sequence,
    value: new TextEncoder().encode(price),
  }),
)

/** Checks the Ed25519 signature against the seller's key. */
export function verifies([price, sequence, signature]: Splice): boolean {
  return verifyRecord({
    ...records[current]!,
    value: records[price!]!.value,
    sequence: records[sequence!]!.sequence,
    signature: records[signature!]!.signature,
  })
}

/** Returns the valid listing with the highest sequence number. */
export function newestValid(responses: readonly number[]): number | undefined {
  return [...new Set(responses)]
    .toSorted((a, b) => listings[b]!.sequence - listings[a]!.sequence)
    .find((listing) => verifies(whole(listing)))
}
