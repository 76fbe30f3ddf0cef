/** Ethereum mainnet's constants as of the Fulu fork, from https://github.com/ethereum/consensus-specs. */

/** Times are in milliseconds from the start of the slot, and sizes are in bytes before compression. */
export const ethereumSlot = {
  duration: 12_000,
  attestationDue: 4000,
  aggregateDue: 8000,
  columns: 128,
  /** The number of columns that a node with one validator must receive before it may attest to a block. */
  sampledColumns: 8,
  /** A `SingleAttestation`: two indexes, the attestation data, and a signature. */
  attestationBytes: 8 + 8 + 128 + 96,
} as const

/** Returns the size of a `DataColumnSidecar`, which has a cell, a commitment, and a proof for each blob. */
export function columnBytes(blobs: number): number {
  const index = 8
  const listOffsets = 3 * 4
  const signedHeader = 208
  const inclusionProof = 4 * 32
  return index + listOffsets + signedHeader + inclusionProof + blobs * (2048 + 48 + 48)
}
