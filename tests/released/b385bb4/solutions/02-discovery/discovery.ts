import type { Address, Host, Message, Millis, Protocol } from '@peerlab/engine/lab'

/** `hello` requests a connection, `welcome` accepts it, and `bye` closes it or signals that it doesn't exist. */
export interface DiscoverySignal extends Message {
  readonly type: 'hello' | 'welcome' | 'get-peers' | 'ping' | 'pong' | 'bye'
}

/** `peers` answers `get-peers`. `full` rejects a `hello` and suggests other addresses to dial. */
export interface DiscoveryPeers extends Message {
  readonly type: 'peers' | 'full'
  readonly peers: readonly Address[]
}

export type DiscoveryMessage = DiscoverySignal | DiscoveryPeers

export interface DiscoveryOptions {
  /** Interval between rounds. */
  readonly period: Millis
  /** Target number of outbound connections, which are the ones that this node dials. */
  readonly target: number
  /** Maximum total connections. Inbound connections can use `limit - target` slots. */
  readonly limit: number
  /** Maximum number of addresses to store. */
  readonly maxKnown: number
  /** Maximum number of unverified addresses to store from any one peer. */
  readonly maxPerSource: number
  /** Maximum number of addresses per response. */
  readonly maxShared: number
  /** How long to wait for a `welcome` after dialing. */
  readonly dialTimeout: Millis
  /** Idle timeout. Close a connection if no packet arrives on it for this long. */
  readonly silence: Millis
}

interface Connection {
  /** True if this node dialed the peer. */
  readonly isOutgoing: boolean
  lastSeen: Millis
}

interface KnownAddress {
  /** The peer that sent us this address. */
  readonly source: Address
  /** True once the peer at this address has responded. */
  isVerified: boolean
}

export class Discovery implements Protocol<DiscoveryMessage> {
  readonly #host: Host<DiscoveryMessage>
  readonly #options: DiscoveryOptions
  readonly #connections = new Map<Address, Connection>()
  /** Maps each pending dial to its deadline. */
  readonly #dials = new Map<Address, Millis>()
  readonly #known = new Map<Address, KnownAddress>()
  /** Peers with an outstanding get-peers request. Lists from any other peer are unsolicited, so we ignore them. */
  readonly #requested = new Set<Address>()

  constructor(host: Host<DiscoveryMessage>, options: DiscoveryOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    const { address, random, storage } = this.#host
    // Saved addresses may be stale, so load them as unverified, with this node as their source.
    const stored = storage.get('peers')
    if (Array.isArray(stored)) this.#learn(stored as readonly Address[], address)
    this.#host.setTimer('beat', random.next() * this.#options.period)
  }

  onMessage(from: Address, message: DiscoveryMessage): void {
    if (!isWellFormed(message, this.#options.maxShared)) {
      this.#host.report('malformed', { type: String(message.type) })
      return
    }
    const connection = this.#connections.get(from)
    if (connection !== undefined) connection.lastSeen = this.#host.now
    if (message.type === 'hello') this.#onHello(from)
    else if (message.type === 'welcome') this.#onWelcome(from)
    else if (message.type === 'full') this.#onFull(from, message.peers)
    else if (message.type === 'bye') this.#disconnect(from, 'bye')
    else if (connection === undefined) this.#host.send(from, { type: 'bye' })
    else {
      this.#verify(from)
      if (message.type === 'ping') this.#host.send(from, { type: 'pong' })
      if (message.type === 'get-peers') this.#host.send(from, { type: 'peers', peers: this.#samplePeers(from) })
      if (message.type === 'peers' && this.#requested.delete(from)) this.#learn(message.peers, from)
    }
  }

  onTimer(): void {
    const { now, random, storage } = this.#host
    const { target, period } = this.#options
    for (const [peer, deadline] of this.#dials) if (now >= deadline) this.#giveUp(peer)
    for (const [peer, { lastSeen }] of this.#connections) this.#checkLiveness(peer, now - lastSeen)
    this.#dialMore()
    if (this.#outgoing < target) for (const peer of random.sample([...this.#connections.keys()], 1)) this.#ask(peer)
    // Nothing is verified right after a restart, and saving an empty list would leave us stranded after another crash.
    if (this.#verified.length > 0) storage.set('peers', this.#verified)
    this.#host.setTimer('beat', period)
  }

  #onHello(from: Address): void {
    const { limit, target } = this.#options
    const isOutgoing = this.#dials.delete(from)
    const incoming = this.#connections.size - this.#outgoing
    if (!isOutgoing && !this.#connections.has(from) && incoming >= limit - target) {
      this.#host.send(from, { type: 'full', peers: this.#samplePeers(from) })
    } else {
      this.#host.send(from, { type: 'welcome' })
      this.#connect(from, isOutgoing)
    }
  }

  #onWelcome(from: Address): void {
    if (this.#connections.has(from)) return
    if (this.#dials.delete(from)) {
      this.#connect(from, true)
      this.#ask(from)
    } else this.#host.send(from, { type: 'bye' }) // late or unsolicited
  }

  #onFull(from: Address, peers: readonly Address[]): void {
    if (!this.#dials.delete(from)) return
    this.#verify(from)
    this.#learn(peers, from)
  }

  /** Pings an idle peer, and drops it once the idle timeout expires. */
  #checkLiveness(peer: Address, idleMs: Millis): void {
    const { silence } = this.#options
    if (idleMs >= silence) {
      this.#disconnect(peer, 'silence')
      this.#giveUp(peer)
    } else if (idleMs >= silence / 3) this.#host.send(peer, { type: 'ping' })
  }

  /** Dials enough peers to reach the target, using a bootnode only if no other address is available. */
  #dialMore(): void {
    const { now, random, neighbors } = this.#host
    const { target, dialTimeout } = this.#options
    const isFree = (peer: Address): boolean => !this.#connections.has(peer) && !this.#dials.has(peer)
    const dialable = [...this.#known.keys()].filter(isFree)
    const candidates = dialable.length > 0 ? dialable : Array.from(neighbors).filter(isFree)
    for (const peer of random.sample(candidates, Math.max(0, target - this.#outgoing - this.#dials.size))) {
      this.#dials.set(peer, now + dialTimeout)
      this.#host.send(peer, { type: 'hello' })
    }
  }

  #ask(peer: Address): void {
    this.#requested.add(peer)
    this.#host.send(peer, { type: 'get-peers' })
  }

  #giveUp(peer: Address): void {
    this.#dials.delete(peer)
    if (this.#known.delete(peer)) this.#host.report('forgot', { peer })
  }

  #connect(peer: Address, isOutgoing: boolean): void {
    if (this.#connections.has(peer)) return
    this.#connections.set(peer, { isOutgoing, lastSeen: this.#host.now })
    this.#host.report('connected', { peer, isOutgoing })
  }

  #disconnect(peer: Address, reason: string): void {
    this.#requested.delete(peer)
    if (this.#connections.delete(peer)) this.#host.report('disconnected', { peer, reason })
  }

  /** Stores unverified addresses until the source's quota is used up or the table is full. */
  #learn(addresses: readonly Address[], source: Address): void {
    const { maxKnown, maxPerSource } = this.#options
    let quota = maxPerSource - [...this.#known.values()].filter((known) => isUnverifiedFrom(known, source)).length
    for (const peer of addresses) {
      if (peer === this.#host.address || this.#known.has(peer)) continue
      if (quota <= 0 || this.#known.size >= maxKnown) return
      this.#known.set(peer, { source, isVerified: false })
      this.#host.report('learned', { peer, source })
      quota--
    }
  }

  #verify(peer: Address): void {
    this.#learn([peer], peer)
    const known = this.#known.get(peer)
    if (known === undefined || known.isVerified) return
    known.isVerified = true
    this.#host.report('verified', { peer })
  }

  get #outgoing(): number {
    return [...this.#connections.values()].filter(({ isOutgoing }) => isOutgoing).length
  }

  get #verified(): Address[] {
    return [...this.#known].filter(([, { isVerified }]) => isVerified).map(([peer]) => peer)
  }

  #samplePeers(except: Address): Address[] {
    const others = this.#verified.filter((peer) => peer !== except)
    return this.#host.random.sample(others, this.#options.maxShared)
  }
}

function isUnverifiedFrom({ source, isVerified }: KnownAddress, peer: Address): boolean {
  return source === peer && !isVerified
}

const signals: readonly unknown[] = ['hello', 'welcome', 'get-peers', 'ping', 'pong', 'bye']

/** Validates a message at runtime, since a peer can send anything regardless of its TypeScript type. */
function isWellFormed(
  { type, peers }: { readonly type?: unknown; readonly peers?: unknown },
  maxShared: number,
): boolean {
  if (signals.includes(type)) return true
  if (type !== 'peers' && type !== 'full') return false
  return Array.isArray(peers) && peers.length <= maxShared && peers.every(isAddress)
}

/** Any 48-bit unsigned integer is a valid address, whether or not a node is using it. */
function isAddress(value: unknown): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) < 2 ** 48
}
