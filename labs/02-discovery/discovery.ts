import type {
  Address,
  Host,
  Message,
  Millis,
  Protocol,
} from '@peerlab/engine/lab'

// ── Provided: messages and options ───────────────────────────────────────────

/**
 * `hello` requests a connection, `welcome` accepts it, and `bye` closes it or
 * signals that it doesn't exist.
 */
export interface DiscoverySignal extends Message {
  readonly type: 'hello' | 'welcome' | 'get-peers' | 'ping' | 'pong' | 'bye'
}

/**
 * `peers` answers `get-peers`. `full` rejects a `hello` and suggests other
 * addresses to dial.
 */
export interface DiscoveryPeers extends Message {
  readonly type: 'peers' | 'full'
  readonly peers: readonly Address[]
}

export type DiscoveryMessage = DiscoverySignal | DiscoveryPeers

export interface DiscoveryOptions {
  /** Interval between rounds. */
  readonly period: Millis
  /**
   * Target number of outbound connections, which are the ones that this node
   * dials.
   */
  readonly target: number
  /**
   * Maximum total connections. Inbound connections can use `limit - target`
   * slots.
   */
  readonly limit: number
  /** Maximum number of addresses to store. */
  readonly maxKnown: number
  /** Maximum number of unverified addresses to store from any one peer. */
  readonly maxPerSource: number
  /** Maximum number of addresses per response. */
  readonly maxShared: number
  /** How long to wait for a `welcome` after dialing. */
  readonly dialTimeout: Millis
  /**
   * Idle timeout. Close a connection if no packet arrives on it for this long.
   */
  readonly silence: Millis
}

// ── Your code ────────────────────────────────────────────────────────────────

export class Discovery implements Protocol<DiscoveryMessage> {
  readonly #host: Host<DiscoveryMessage>
  readonly #options: DiscoveryOptions

  constructor(host: Host<DiscoveryMessage>, options: DiscoveryOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    // Start at a random offset so that the nodes' rounds aren't synchronized.
    this.#host.setTimer('beat', this.#host.random.next() * this.#options.period)
  }

  onMessage(from: Address, message: DiscoveryMessage): void {
    // TODO: Another node has sent a message.
  }

  onTimer(name: string): void {
    // TODO: A new round begins.
    this.#host.setTimer('beat', this.#options.period)
  }
}
