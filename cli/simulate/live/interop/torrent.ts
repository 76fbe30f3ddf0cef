import { sha256 } from '@peerlab/engine'

/** A shared file in which each piece is a single block. */
export interface Torrent {
  readonly pieces: readonly Uint8Array[]
  /** Identifies the file to peers, as 40 hex digits. */
  readonly infoHash: string
}

/** The size of one block request, in bytes. */
export const blockLength = 16_384

/** Generates a file whose contents are derived from the piece indexes alone. */
export function makeTorrent(count: number): Torrent {
  const pieces = Array.from({ length: count }, (_, piece) => {
    const seed = sha256(new TextEncoder().encode(`piece ${piece}`))
    return Uint8Array.from({ length: blockLength }, (_, i) => seed[i % seed.length]! ^ (i >> 5))
  })
  const infoHash = sha256(Buffer.concat(pieces)).subarray(0, 20).toHex()
  return { pieces, infoHash }
}
