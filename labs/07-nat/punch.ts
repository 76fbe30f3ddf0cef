import {
  listOf,
  record,
  RelayClient,
  whole,
  type Address,
  type Circuit,
  type Command,
  type Data,
  type Host,
  type Message,
  type Millis,
  type Protocol,
  type Random,
  type RelayClientOptions,
} from '@peerlab/engine/lab'

// ── Provided: messages and options ───────────────────────────────────────────

/**
 * DCUtR's CONNECT message and its reply, which advertise the sender's public
 * addresses. Sent over the circuit.
 */
export interface PunchConnect extends Message {
  readonly type: 'punch-connect'
  /** The attempt number, starting at 1. */
  readonly attempt: number
  /**
   * The listener generates a new nonce for each CONNECT. The reply and SYNC
   * echo it.
   */
  readonly nonce: number
  /** The token that direct packets to the sender must carry. */
  readonly token: number
  /** The sender's public addresses, at most `maxAddresses` of them. */
  readonly addresses: readonly Address[]
}

/**
 * DCUtR's SYNC message, which tells the dialer to start probing. Sent over the
 * circuit.
 */
export interface PunchSync extends Message {
  readonly type: 'punch-sync'
  readonly nonce: number
}

/**
 * Sent directly. Sending a probe opens the sender's NAT, and its arrival shows
 * that the receiver's NAT is open.
 */
export interface Probe extends Message {
  readonly type: 'probe' | 'probe-reply'
  /** The receiver's token. */
  readonly token: number
}

/**
 * Application data. It carries the receiver's token when sent directly, but not
 * when sent over the circuit.
 */
export interface Talk extends Message {
  readonly type: 'talk'
  readonly token?: number
  readonly payload: Data
}

export type PunchMessage = PunchConnect | PunchSync | Probe | Talk

export interface ConnectPeer extends Command {
  readonly type: 'connect'
  readonly peer: string
}

export interface SayToPeer extends Command {
  readonly type: 'say'
  readonly peer: string
  readonly payload: Data
}

export interface HolePunchOptions extends RelayClientOptions {
  /** Maximum number of hole-punching attempts. */
  readonly attempts: number
  /** Time from the start of one attempt to the start of the next. */
  readonly attemptDuration: Millis
  /** How long to wait for a reply before retransmitting CONNECT. */
  readonly connectTimeout: Millis
  /** Minimum and maximum delay between probes. */
  readonly probeInterval: readonly [Millis, Millis]
  /** Time between probes once the peers are connected directly. */
  readonly keepAlive: Millis
  /** Maximum number of addresses to probe for one peer. */
  readonly maxAddresses: number
  /** How long to keep the circuit open after connecting directly. */
  readonly grace: Millis
}

/** Returns 53 random bits, for use as an unguessable token or nonce. */
function randomToken(random: Random): number {
  return random.next() * 2 ** 53
}

// ── Your code: the hole-punching protocol ────────────────────────────────────

export class HolePunch implements Protocol<
  PunchMessage,
  ConnectPeer | SayToPeer
> {
  readonly #host: Host<PunchMessage>
  readonly #options: HolePunchOptions
  /**
   * Provided. Maintains this peer's reservation at the relay, and opens and
   * accepts circuits.
   */
  readonly #relay: RelayClient
  /** The relayed connection to the other peer, once it's open. */
  #circuit: Circuit | undefined
  /**
   * A direct packet carries its receiver's token. Until you set these, no token
   * equals them.
   */
  #ownToken = NaN
  #peerToken = NaN
  /** The other peer's address, once you're connected directly. */
  #direct: Address | undefined

  constructor(host: Host<PunchMessage>, options: HolePunchOptions) {
    this.#host = host
    this.#options = options
    this.#relay = new RelayClient(host, options, {
      onCircuit: (circuit) => this.#onCircuit(circuit),
      onData: (_circuit, message) =>
        this.#onCircuitMessage(message as PunchMessage),
      onClosed: ({ peer }) => host.report('circuit-closed', { peer }),
    })
  }

  onStart(): void {
    this.#relay.reserve()
  }

  onCommand(command: ConnectPeer | SayToPeer): void {
    const { type, peer } = command
    if (type === 'say') {
      this.#sendPayload(command.payload)
    } else {
      this.#relay.connect(peer, (reason) =>
        this.#host.report('unreachable', { peer, reason }),
      )
    }
  }

  /**
   * Handles direct packets. The first line passes the relay's own messages to
   * the relay client.
   */
  onMessage(from: Address, message: PunchMessage): void {
    if (this.#relay.onMessage(from, message)) return
    if (message.type === 'talk' && message.token === this.#ownToken) {
      this.#deliver(message, 'direct')
    }
    // TODO: Handle probe and probe-reply.
  }

  onTimer(name: string): void {
    if (this.#relay.onTimer(name)) return
    // TODO: Handle your own timers.
  }

  /**
   * Called when a circuit opens. `circuit.direction` is 'inbound' for the
   * listener and 'outbound' for the dialer.
   */
  #onCircuit(circuit: Circuit): void {
    this.#circuit = circuit
    this.#direct = undefined
    this.#host.report('circuit', { peer: circuit.peer })
    // TODO: The other peer doesn't know how to reach you directly.
  }

  /** Handles a message that the other peer sent over the circuit. */
  #onCircuitMessage(message: PunchMessage): void {
    if (message.type === 'talk') this.#deliver(message, 'relay')
    // TODO: Handle punch-connect and punch-sync.
  }

  /**
   * Provided. Sends application data directly if it can, and otherwise over the
   * circuit.
   */
  #sendPayload(payload: Data): void {
    if (this.#direct === undefined) {
      this.#sendOverCircuit({ type: 'talk', payload })
    } else {
      this.#host.send(this.#direct, {
        type: 'talk',
        token: this.#peerToken,
        payload,
      })
    }
  }

  #deliver({ type, payload }: Talk, way: 'direct' | 'relay'): void {
    if (payload === undefined) this.#host.report('malformed', { type })
    else this.#host.report('heard', { peer: this.#circuit!.peer, payload, way })
  }

  #sendOverCircuit(message: PunchMessage): void {
    if (this.#circuit !== undefined) this.#relay.send(this.#circuit, message)
  }
}
