import { sha256 } from '@peerlab/engine'

/** A file that people share, in pieces of one block each. */
export interface Torrent {
  readonly pieces: readonly Uint8Array[]
  /** By which peers know that they share the same file: 40 hexadecimal digits. */
  readonly infoHash: string
}

/** What clients ask for at a time, in bytes. */
export const blockLength = 16_384

/** A file with contents that are drawn from nothing but the numbers of its pieces. */
export function makeTorrent(count: number): Torrent {
  const pieces = Array.from({ length: count }, (_, piece) => {
    const seed = sha256(new TextEncoder().encode(`piece ${piece}`))
    return Uint8Array.from({ length: blockLength }, (_, i) => seed[i % seed.length]! ^ (i >> 5))
  })
  const infoHash = Buffer.from(sha256(Buffer.concat(pieces)).subarray(0, 20)).toString('hex')
  return { pieces, infoHash }
}
