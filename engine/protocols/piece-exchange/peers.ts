import type { Address } from '../../core/address.ts'
import type { Host } from '../../core/host.ts'
import { Choker } from './choker.ts'
import { Downloads } from './downloads.ts'
import type { Bitfield, KeepAlive, PieceMessage } from './messages.ts'
import type { PieceExchangeOptions } from './options.ts'
import { Peer } from './peer.ts'
import { PieceSet } from './piece-set.ts'
import type { Uploads } from './uploads.ts'

/** Manages a node's peer set, including each connection's choke and interest state and the related messages. */
export class Peers {
  readonly downloads: Downloads
  readonly #host: Host<PieceMessage>
  readonly #options: Required<PieceExchangeOptions>
  readonly #owned: PieceSet
  readonly #uploads: Uploads
  readonly #choker: Choker
  readonly #peers = new Map<Address, Peer>()
  readonly #banned = new Set<Address>()
  #lastRotation: number

  /** @param owned The node's pieces. The caller keeps this set up to date. */
  constructor(host: Host<PieceMessage>, options: Required<PieceExchangeOptions>, owned: PieceSet, uploads: Uploads) {
    this.#host = host
    this.#options = options
    this.#owned = owned
    this.#uploads = uploads
    this.#choker = new Choker(host.random, options)
    this.#lastRotation = host.now
    this.downloads = new Downloads(host, options, owned, {
      peers: () => this.#peers.values(),
      send: ({ address }, message) => uploads.send(address, message),
    })
  }

  get list(): Peer[] {
    return [...this.#peers.values()]
  }

  get(address: Address): Peer | undefined {
    return this.#peers.get(address)
  }

  /**
   * Sends our bitfield and flags to a current or prospective peer. If `ask` is true, also requests the peer's bitfield.
   */
  sendBitfield(to: Address, ask: boolean): void {
    const peer = this.#peers.get(to)
    this.#send(to, {
      type: 'bitfield',
      pieces: this.#owned.toBytes(),
      ask,
      interested: peer?.amInterested ?? false,
      choking: peer?.amChoking ?? true,
    })
  }

  onBitfield(from: Address, { pieces, ask, ...flags }: Bitfield): void {
    const set = PieceSet.read(pieces, this.#owned.size)!
    const existing = this.#peers.get(from)
    if (existing === undefined && !this.#canAccept(from)) return
    const peer = existing ?? new Peer(from, set, this.#host.now, this.#options.timeout)
    if (existing !== undefined) {
      this.downloads.forgetPieces(peer)
      peer.pieces = set
    }
    this.downloads.countPieces(peer)
    if (existing === undefined) {
      this.#peers.set(from, peer)
      this.#choker.connected(peer)
    }
    peer.wanted = 0
    for (let piece = 0; piece < set.size; piece++) if (set.has(piece) && !this.#owned.has(piece)) peer.wanted++
    if (ask) this.sendBitfield(from, false)
    this.updateInterest(peer)
    this.onFlags(peer, flags)
    if (existing === undefined) this.rechoke()
  }

  /** Applies the choke and interest flags that a peer sent. */
  onFlags(peer: Peer, { interested, choking }: Pick<KeepAlive, 'interested' | 'choking'>): void {
    const wasInterested = peer.isInterested
    const wasChoking = peer.isChoking
    peer.isInterested = interested
    peer.isChoking = choking
    // Rechoke early, because a change of interest can free a slot or exceed the slot limit.
    if (interested !== wasInterested) this.rechoke()
    if (choking && !wasChoking) this.downloads.onChoked(peer)
    this.downloads.fill(peer)
  }

  /** Sends `interested` or `not-interested` if our interest in the peer has changed. */
  updateInterest(peer: Peer): void {
    const interested = peer.wanted > 0
    if (interested === peer.amInterested) return
    peer.amInterested = interested
    this.#send(peer.address, { type: interested ? 'interested' : 'not-interested' })
  }

  /** Call at the end of each rechoke interval. */
  nextInterval(): void {
    for (const { received, sent } of this.#peers.values()) {
      received.roll()
      sent.roll()
    }
    if (this.#host.now - this.#lastRotation >= this.#options.optimisticInterval) {
      this.#choker.rotate()
      this.#lastRotation = this.#host.now
    }
    this.rechoke()
  }

  rechoke(): void {
    const unchoked = this.#choker.choose(this.#owned.isComplete, this.#host.now)
    for (const peer of this.#peers.values()) {
      const choking = !unchoked.has(peer)
      if (choking === peer.amChoking) continue
      peer.amChoking = choking
      this.#send(peer.address, { type: choking ? 'choke' : 'unchoke' })
      if (choking) this.#uploads.drop(peer.address)
    }
  }

  /** Drops idle peers, sends keep-alives to the rest, and redials any neighbors that aren't connected. */
  keepAlive(): void {
    const { now, neighbors } = this.#host
    for (const peer of this.list) if (now - peer.lastHeard >= this.#options.silence) this.#remove(peer)
    for (const { address, amInterested, amChoking } of this.#peers.values()) {
      const interested = amInterested
      const choking = amChoking
      this.#send(address, { type: 'keep-alive', count: this.#owned.count, interested, choking })
    }
    for (const neighbor of Array.from(neighbors)) {
      if (!this.#peers.has(neighbor) && !this.#banned.has(neighbor)) this.sendBitfield(neighbor, true)
    }
  }

  isBanned(address: Address): boolean {
    return this.#banned.has(address)
  }

  /** Disconnects the peer and ignores it until this node restarts. */
  ban(peer: Peer): void {
    this.#banned.add(peer.address)
    this.#remove(peer)
  }

  #remove(peer: Peer): void {
    this.#peers.delete(peer.address)
    this.#choker.disconnected(peer)
    this.#uploads.drop(peer.address)
    this.downloads.forgetPieces(peer)
    this.downloads.onChoked(peer)
    this.rechoke()
  }

  #canAccept(address: Address): boolean {
    return this.#peers.size < this.#options.maxPeers || Array.from(this.#host.neighbors).includes(address)
  }

  #send(to: Address, message: PieceMessage): void {
    this.#uploads.send(to, message)
  }
}
