/**
 * Peer discovery by peer exchange. A node starts with only a few bootnodes. It connects to them, requests addresses,
 * dials a random subset, and repeats until it has enough outbound connections. An address stays unverified until the
 * peer responds, and only verified addresses are shared, so a fake address travels at most one hop. The node falls back
 * to the bootnodes when it has no other address to dial.
 *
 * Bitcoin Core sends getaddr on outbound connections, tests addresses with feelers, and persists them across restarts.
 * discv5 checks liveness and returns up to 16 nodes. A full Gnutella 0.6 node suggested other nodes to try. Substrate
 * instead walks a Kademlia DHT, starting from the bootnodes in its chain specification.
 *
 * Simplifications: a connection is a hello, a welcome, and pings, and source addresses are trusted. Addresses don't age,
 * so they're shared until dials fail. Without netgroup buckets, an attacker with many addresses can take many slots.
 */
import type { Address } from '../../core/address.ts'
import type { Host, Protocol } from '../../core/host.ts'
import type { Message } from '../../core/data.ts'
import type { Millis } from '../../core/time.ts'
import { RepeatingTimer } from '../../layers/repeating-timer.ts'
import { samplePeers } from '../../layers/sample-peers.ts'
import { KnownAddresses } from './known-addresses.ts'
import { isDiscoveryMessage, type DiscoveryMessage } from './messages.ts'
import { withDefaults, type DiscoveryOptions } from './options.ts'

interface Connection {
  readonly isOutgoing: boolean
  lastReceivedAt: Millis
  /** True while our get-peers request is awaiting a response. */
  isAsked: boolean
  /** True if we've already answered a get-peers request from this peer in the current round. */
  isServed: boolean
}

/** Finds peers through bootnodes and address exchange, as in lab 02. */
export class Discovery implements Protocol<DiscoveryMessage> {
  readonly #host: Host<DiscoveryMessage>
  readonly #options: Required<DiscoveryOptions>
  readonly #timer: RepeatingTimer
  readonly #connections = new Map<Address, Connection>()
  /** Maps each pending dial to its deadline. */
  readonly #dials = new Map<Address, Millis>()
  readonly #known: KnownAddresses
  #nextFeeler: Millis = 0

  constructor(host: Host<DiscoveryMessage>, options: DiscoveryOptions = {}) {
    this.#host = host
    this.#options = withDefaults(options)
    this.#timer = new RepeatingTimer(host, 'beat', { period: this.#options.period, timing: 'periodic' })
    this.#known = new KnownAddresses(host, this.#options)
  }

  /** @internal Shows this object's state to the debugger, but not to the checks. */
  'peerlab:debugState'(): object {
    return { known: this.known, connections: this.#connections, dials: this.#dials }
  }

  /** The address table, including whether each address has been verified. */
  get known(): ReadonlyMap<Address, { readonly isVerified: boolean }> {
    return this.#known.all
  }

  /** The open connections and the direction of each. */
  get connections(): ReadonlyMap<Address, { readonly isOutgoing: boolean }> {
    return this.#connections
  }

  onStart(): void {
    this.#known.restore()
    this.#nextFeeler = this.#host.now + this.#options.feelerInterval
    this.#timer.start()
  }

  onMessage(from: Address, message: Message): void {
    if (!isDiscoveryMessage(message, this.#options.maxShared)) {
      this.#host.report('malformed', { type: message.type })
      return
    }
    const connection = this.#connections.get(from)
    if (connection !== undefined) connection.lastReceivedAt = this.#host.now
    if (message.type === 'hello') this.#onHello(from)
    else if (message.type === 'welcome') this.#onWelcome(from)
    else if (message.type === 'full') this.#onFull(from, message.peers)
    else if (message.type === 'bye') this.#disconnect(from, 'bye')
    else if (connection === undefined) this.#host.send(from, { type: 'bye' })
    else {
      // Follow-up traffic shows that the peer received our welcome, so its address is real.
      this.#known.verify(from)
      if (message.type === 'ping') this.#host.send(from, { type: 'pong' })
      else if (message.type === 'get-peers') this.#serve(from, connection)
      else if (message.type === 'peers') this.#onPeers(from, message.peers, connection)
    }
  }

  onTimer(): void {
    const { now, random } = this.#host
    for (const [peer, deadline] of this.#dials) if (now >= deadline) this.#markUnreachable(peer)
    for (const [peer, connection] of this.#connections) this.#checkLiveness(peer, connection)
    this.#dialMore()
    if (this.#outgoing.length < this.#options.target) {
      for (const peer of random.sample([...this.#connections.keys()], 1)) this.#requestPeers(peer)
    }
    this.#known.save()
    this.#timer.next(true)
  }

  #onHello(from: Address): void {
    const { limit, target } = this.#options
    const isInbound = !this.#dials.has(from) && !this.#connections.has(from)
    // Reserve slots for outbound connections, so that inbound peers can't take over all of this node's connections.
    if (isInbound && this.#connections.size - this.#outgoing.length >= limit - target) {
      this.#host.send(from, { type: 'full', peers: this.#sampleVerified(from) })
      return
    }
    this.#host.send(from, { type: 'welcome' })
    if (!this.#connections.has(from)) this.#connect(from, this.#dials.delete(from))
  }

  #onWelcome(from: Address): void {
    if (this.#connections.has(from)) return
    if (this.#dials.delete(from)) {
      this.#connect(from, true)
      this.#requestPeers(from)
    } else this.#host.send(from, { type: 'bye' }) // Reject a late or unsolicited welcome.
  }

  #onFull(from: Address, peers: readonly Address[]): void {
    if (!this.#dials.delete(from)) return
    this.#known.verify(from)
    this.#known.learn(peers, from)
  }

  #onPeers(from: Address, peers: readonly Address[], connection: Connection): void {
    if (connection.isAsked) this.#known.learn(peers, from)
    connection.isAsked = false
  }

  #serve(to: Address, connection: Connection): void {
    if (!connection.isServed) this.#host.send(to, { type: 'peers', peers: this.#sampleVerified(to) })
    connection.isServed = true
  }

  #checkLiveness(peer: Address, connection: Connection): void {
    const { silence } = this.#options
    const idleMs = this.#host.now - connection.lastReceivedAt
    connection.isServed = false
    if (idleMs >= silence) {
      this.#disconnect(peer, 'silence')
      this.#markUnreachable(peer)
    } else if (idleMs >= silence / 3) this.#host.send(peer, { type: 'ping' })
  }

  #dialMore(): void {
    const { random, now, neighbors } = this.#host
    const { target, feelerInterval, dialTimeout } = this.#options
    const isFeelerDue = target > 0 && now >= this.#nextFeeler
    if (isFeelerDue) this.#nextFeeler = now + feelerInterval
    const wanted = Math.max(target - this.#outgoing.length - this.#dials.size, isFeelerDue ? 1 : 0)
    if (wanted === 0) return
    const isFree = (peer: Address): boolean => !this.#connections.has(peer) && !this.#dials.has(peer)
    const dialable = [...this.#known.all.keys()].filter(isFree)
    const candidates = dialable.length > 0 ? dialable : Array.from(neighbors).filter(isFree)
    for (const peer of random.sample(candidates, wanted)) {
      this.#dials.set(peer, now + dialTimeout)
      this.#host.send(peer, { type: 'hello' })
    }
  }

  #requestPeers(peer: Address): void {
    this.#connections.get(peer)!.isAsked = true
    this.#host.send(peer, { type: 'get-peers' })
  }

  #markUnreachable(peer: Address): void {
    this.#dials.delete(peer)
    this.#known.fail(peer)
    this.#host.report('no-answer', { peer })
  }

  #connect(peer: Address, isOutgoing: boolean): void {
    this.#connections.set(peer, { isOutgoing, lastReceivedAt: this.#host.now, isAsked: false, isServed: false })
    this.#host.report('connected', { peer, isOutgoing })
    // When a feeler succeeds, drop another outbound peer. Rotating peers lets a partitioned network merge again.
    const others = this.#outgoing.filter((other) => other !== peer)
    for (const other of this.#host.random.sample(others, isOutgoing && others.length >= this.#options.target ? 1 : 0)) {
      this.#host.send(other, { type: 'bye' })
      this.#disconnect(other, 'replaced')
    }
  }

  #disconnect(peer: Address, reason: string): void {
    if (this.#connections.delete(peer)) this.#host.report('disconnected', { peer, reason })
  }

  get #outgoing(): Address[] {
    return [...this.#connections.keys()].filter((peer) => this.#connections.get(peer)!.isOutgoing)
  }

  #sampleVerified(except: Address): Address[] {
    return samplePeers(this.#host.random, this.#known.verified, this.#options.maxShared, except)
  }
}
