import type { Address } from '../../core/address.ts'

const maxTrackedBlocks = 1000

/** Tracks which peers already know about each block, so that we never announce a block to the same peer twice. */
export class Announcements {
  /** Keyed by block ID. Insertion order determines eviction, oldest first. */
  readonly #peersByBlock = new Map<string, Set<Address>>()

  /** Records that the peer knows about the block. Returns false if that was already recorded. */
  record(peer: Address, id: string): boolean {
    let peers = this.#peersByBlock.get(id)
    if (peers === undefined) {
      peers = new Set<Address>()
      this.#peersByBlock.set(id, peers)
      if (this.#peersByBlock.size > maxTrackedBlocks) this.#peersByBlock.delete(this.#peersByBlock.keys().next().value!)
    }
    if (peers.has(peer)) return false
    peers.add(peer)
    return true
  }
}
