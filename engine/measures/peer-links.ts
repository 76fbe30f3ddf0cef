import type { Address, AddressBook } from '../core/address.ts'
import type { Data } from '../core/data.ts'
import type { EventKind } from '../core/event-queue.ts'
import type { Observer } from '../core/observer.ts'
import type { Millis } from '../core/time.ts'
import { topologyFromEdges } from '../core/topology.ts'
import { componentSizes } from './graph.ts'

/** A connection as reported by one of its endpoints. */
export interface PeerLink {
  readonly isOutgoing: boolean
  readonly since: Millis
}

/**
 * Tracks each node's connections and known addresses from the events that it reports: `connected` and `disconnected`
 * for connections, and `learned`, `verified`, and `forgot` for addresses. A node that reports no events has no entries,
 * and a crash clears a node's entries.
 */
export class PeerLinks implements Observer {
  readonly size: number
  readonly #addresses: AddressBook
  readonly #links: readonly Map<Address, PeerLink>[]
  readonly #known: readonly Map<Address, { isVerified: boolean }>[]
  #hasKnown = false

  constructor(size: number, addresses: AddressBook) {
    this.size = size
    this.#addresses = addresses
    this.#links = Array.from({ length: size }, () => new Map<Address, PeerLink>())
    this.#known = Array.from({ length: size }, () => new Map<Address, { isVerified: boolean }>())
  }

  /** Whether any node has reported a known address. These reports are optional for lab code. */
  get hasKnown(): boolean {
    return this.#hasKnown
  }

  /** Returns the connections that the node has reported. */
  linksOf(node: number): ReadonlyMap<Address, PeerLink> {
    return this.#links[node]!
  }

  /** Returns the addresses that the node has reported learning. */
  knownTo(node: number): ReadonlyMap<Address, { readonly isVerified: boolean }> {
    return this.#known[node]!
  }

  /** Returns the node's self-reported peers as node indexes, with -1 for an address that belongs to no node. */
  peersAsSaidBy(node: number): { readonly connected: readonly number[]; readonly known: readonly number[] } {
    const toIndexes = (addresses: Iterable<Address>): number[] =>
      Array.from(addresses, (address) => this.#addresses.nodeOf(address))
    return { connected: toIndexes(this.#links[node]!.keys()), known: toIndexes(this.#known[node]!.keys()) }
  }

  /** Returns the node's peers, counting only connections that both endpoints have reported. */
  peersOf(node: number): number[] {
    const ownAddress = this.#addresses.addressOf(node)
    const peers: number[] = []
    for (const address of this.#links[node]!.keys()) {
      const peer = this.#addresses.nodeOf(address)
      if (peer >= 0 && peer !== node && this.#links[peer]!.has(ownAddress)) peers.push(peer)
    }
    return peers
  }

  /** Returns the sizes of the connected components among the selected nodes, largest first. */
  parts(isIncluded: (node: number) => boolean): number[] {
    const edges: [number, number][] = []
    for (let node = 0; node < this.size; node++) {
      if (isIncluded(node)) for (const peer of this.peersOf(node)) if (isIncluded(peer)) edges.push([node, peer])
    }
    return componentSizes(topologyFromEdges(this.size, edges), isIncluded)
  }

  onEvent(_number: number, _time: Millis, kind: EventKind, node: number): void {
    if (kind !== 'crash') return
    this.#links[node]!.clear()
    this.#known[node]!.clear()
  }

  onReport(time: Millis, node: number, event: string, detail: Data | undefined): void {
    // Reports can come from lab code, so treat them as untrusted input.
    const { peer, isOutgoing } = (typeof detail === 'object' && detail !== null ? detail : {}) as {
      readonly peer?: unknown
      readonly isOutgoing?: unknown
    }
    if (typeof peer !== 'number') return
    const links = this.#links[node]!
    const known = this.#known[node]!
    if (event === 'connected') links.set(peer as Address, { isOutgoing: isOutgoing === true, since: time })
    else if (event === 'disconnected') links.delete(peer as Address)
    else if (event === 'forgot') known.delete(peer as Address)
    else if (event === 'learned' || event === 'verified') {
      known.set(peer as Address, { isVerified: event === 'verified' })
      this.#hasKnown = true
    }
  }
}
