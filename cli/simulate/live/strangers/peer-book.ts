import { multiaddr, type Multiaddr } from '@multiformats/multiaddr'
import { bytesToBase58, sha256, type Address } from '@peerlab/engine'
import { maxPeers } from './lab-node.ts'

/** A libp2p peer as its own messages name it. */
export interface Peer {
  /** A multihash: of its key, or the key itself. */
  readonly id: Uint8Array
  /** Where it listens, as bytes of multiaddrs. */
  readonly addresses: readonly Uint8Array[]
}

/** `12D3KooW…` */
export function nameOf({ id }: Pick<Peer, 'id'>): string {
  return bytesToBase58(id)
}

/** The place of a peer, or of any key, among the ids of the DHT. */
export function placeOf(key: Uint8Array): Uint8Array {
  return sha256(key)
}

/** Gives peers the numbers by which a lab's code knows them: 0 is its own. */
export class PeerBook {
  readonly #peers: Peer[] = []
  readonly #numbers = new Map<string, number>()

  /** Undefined where there is no room for one more. */
  addressOf(peer: Peer): Address | undefined {
    const name = nameOf(peer)
    const known = this.#numbers.get(name)
    if (known !== undefined) {
      if (peer.addresses.length > 0) this.#peers[known] = peer
      return known as Address
    }
    if (this.#peers.length >= maxPeers) return undefined
    const number = this.#peers.push(peer) - 1
    this.#numbers.set(name, number)
    return number as Address
  }

  at(address: number): Peer | undefined {
    return this.#peers[address]
  }

  /** Where to dial a peer. */
  dialsOf(address: number): Multiaddr[] {
    const peer = this.at(address)
    return (peer?.addresses ?? []).map((bytes) => multiaddr(bytes).encapsulate(`/p2p/${nameOf(peer!)}`))
  }
}
