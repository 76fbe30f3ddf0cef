import type { Address, Command, Data, Host, Message, Millis, Protocol } from '@peerlab/engine/lab'

// ── Provided: messages and options ──────────────────────────────────────────────────────────────────────────────────

/** Publishes a new rumor from this node. */
export interface Publish extends Command {
  readonly type: 'publish'
  /** Uniquely identifies the rumor across the network. */
  readonly id: string
  readonly payload: Data
}

/** The message that spreads through the network. */
export interface Rumor extends Message {
  readonly type: 'rumor'
  readonly id: string
  readonly payload: Data
  /** Remaining hops, including this one, from 1 to 255. A value of 1 means that the receiver doesn't forward it. */
  readonly ttl: number
}

/** Announces the IDs of rumors that the sender has. Used for repair. */
export interface Have extends Message {
  readonly type: 'have'
  readonly ids: readonly string[]
}

/** Requests rumors by ID. Used for repair. */
export interface Want extends Message {
  readonly type: 'want'
  readonly ids: readonly string[]
}

export type GossipMessage = Rumor | Have | Want

export interface GossipOptions {
  /** Number of neighbors to forward each new rumor to. */
  readonly fanout: number
  /** Maximum number of hops that a rumor can travel. */
  readonly ttl: number
  /** Interval between repair rounds, in milliseconds. 0 disables repair. */
  readonly repairInterval: Millis
  /** Number of repair rounds in which a node announces a rumor after receiving it. */
  readonly repairRounds: number
}

// ── Your code ───────────────────────────────────────────────────────────────────────────────────────────────────────

export class Gossip implements Protocol<GossipMessage, Publish> {
  readonly #host: Host<GossipMessage>
  readonly #options: GossipOptions

  constructor(host: Host<GossipMessage>, options: GossipOptions) {
    this.#host = host
    this.#options = options
  }

  onCommand(publish: Publish): void {
    const { id, payload } = publish
    this.#accept({ type: 'rumor', id, payload, ttl: this.#options.ttl })
  }

  onMessage(from: Address, message: GossipMessage): void {
    if (!this.#isValid(message)) {
      return this.#host.report('malformed', { type: String(message.type) })
    }
    // TODO: Validate the message. If it's a rumor that you haven't seen, deliver it and forward it.
    if (message.type === 'rumor') this.#accept(message, from)
  }

  onTimer(name: string): void {
    // TODO (stretch tasks): Every round, announce your rumor IDs to one random neighbor.
  }
  readonly #rumors = new Map<string, Rumor>()
  #accept(rumor: Rumor, from?: Address): void {
    const { id, payload } = rumor
    if (this.#rumors.has(id)) return
    this.#rumors.set(id, rumor)
    this.#host.report('delivered', { id, payload })
    let peers = Array.from(this.#host.neighbors)
    peers = peers.filter((peer) => peer !== from)
    peers = this.#host.random.sample(peers, this.#options.fanout)
    const ttl = from === undefined ? rumor.ttl : rumor.ttl - 1
    if (ttl < 1) return
    for (const peer of peers) this.#host.send(peer, { ...rumor, ttl })
  }
  #isValid(m: GossipMessage): boolean {
    if (m.type === 'rumor')
      return typeof m.id === 'string' && m.payload !== undefined &&
        Number.isInteger(m.ttl) && m.ttl >= 1 && m.ttl <= 255
    return (m.type === 'have' || m.type === 'want') &&
      Array.isArray(m.ids) && m.ids.every((id) => typeof id === 'string')
  }
}
