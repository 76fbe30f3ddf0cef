import {
  RelayClient,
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

/** DCUtR's CONNECT message and its reply, which advertise the sender's public addresses. Sent over the circuit. */
export interface PunchConnect extends Message {
  readonly type: 'punch-connect'
  /** The attempt number, starting at 1. */
  readonly attempt: number
  /** The listener generates a new nonce for each CONNECT. The reply and SYNC echo it. */
  readonly nonce: number
  /** The token that direct packets to the sender must carry. */
  readonly token: number
  /** The sender's public addresses, at most `maxAddresses` of them. */
  readonly addresses: readonly Address[]
}

/** DCUtR's SYNC message, which tells the dialer to start probing. Sent over the circuit. */
export interface PunchSync extends Message {
  readonly type: 'punch-sync'
  readonly nonce: number
}

/** Sent directly. Sending a probe opens the sender's NAT, and its arrival shows that the receiver's NAT is open. */
export interface Probe extends Message {
  readonly type: 'probe' | 'probe-reply'
  /** The receiver's token. */
  readonly token: number
}

/** Application data. It carries the receiver's token when sent directly, but not when sent over the circuit. */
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

export class HolePunch implements Protocol<PunchMessage, ConnectPeer | SayToPeer> {
  readonly #host: Host<PunchMessage>
  readonly #options: HolePunchOptions
  readonly #relay: RelayClient
  #circuit: Circuit | undefined
  /** The current attempt and its nonce. Nonces and tokens start as NaN, which never equals a received value. */
  #attempt = 0
  #nonce = NaN
  /** When the listener sent its latest CONNECT. */
  #sentAt: Millis = 0
  #ownToken = NaN
  #peerToken = NaN
  /** The addresses at which the other peer might be reachable. */
  #candidates = new Set<Address>()
  /** The address that replied to our probe, once we're connected directly. */
  #direct: Address | undefined

  constructor(host: Host<PunchMessage>, options: HolePunchOptions) {
    this.#host = host
    this.#options = options
    this.#relay = new RelayClient(host, options, {
      onCircuit: (circuit) => this.#onCircuit(circuit),
      onData: (_circuit, message) => this.#onCircuitMessage(message as PunchMessage),
      onClosed: ({ peer }) => host.report('circuit-closed', { peer }),
    })
  }

  onStart(): void {
    this.#relay.reserve()
  }

  onCommand(command: ConnectPeer | SayToPeer): void {
    const { type, peer } = command
    if (type === 'say') this.#sendPayload(command.payload)
    else this.#relay.connect(peer, (reason) => this.#host.report('unreachable', { peer, reason }))
  }

  onMessage(from: Address, message: PunchMessage): void {
    if (this.#relay.onMessage(from, message)) return
    if (message.type !== 'probe' && message.type !== 'probe-reply' && message.type !== 'talk')
      this.#reportMalformed(message)
    // Only the other peer received our token, so don't reply to a packet that lacks it.
    else if (message.token !== this.#ownToken) this.#host.report('stray-probe', { from })
    else if (message.type === 'talk') this.#deliver(message, 'direct')
    else if (message.type === 'probe') this.#replyToProbe(from)
    else if (this.#direct === undefined) this.#onDirect(from)
  }

  onTimer(name: string): void {
    if (this.#relay.onTimer(name)) return
    if (name === 'attempt') this.#startAttempt()
    else if (name === 'answer') this.#sendConnectWithRetry()
    else if (name === 'probe') this.#probe()
    else if (name === 'over') this.#fallBack()
    else if (name === 'grace') this.#relay.close(this.#circuit!)
  }

  #onCircuit(circuit: Circuit): void {
    const { attempts, attemptDuration } = this.#options
    this.#circuit = circuit
    this.#host.report('circuit', { peer: circuit.peer })
    this.#ownToken = randomToken(this.#host.random)
    this.#attempt = 0
    this.#direct = undefined
    this.#host.setTimer('over', attempts * attemptDuration)
    this.#host.cancelTimer('grace') // The previous circuit's timer would close this one.
    // The listener goes first, because the inbound dial proves that the circuit works.
    if (circuit.direction === 'inbound') this.#startAttempt()
  }

  #startAttempt(): void {
    const { attempts, attemptDuration } = this.#options
    this.#attempt++
    if (this.#attempt < attempts) this.#host.setTimer('attempt', attemptDuration)
    this.#sendConnectWithRetry()
  }

  /** Uses a new nonce for every transmission, so that we measure the round trip against the matching reply. */
  #sendConnectWithRetry(): void {
    this.#nonce = randomToken(this.#host.random)
    this.#sentAt = this.#host.now
    this.#sendConnect()
    this.#host.setTimer('answer', this.#options.connectTimeout)
  }

  #sendConnect(): void {
    // A host behind a NAT can't see its own public endpoint, so use the one that the relay observed.
    const addresses = [this.#relay.observed!]
    const [attempt, nonce, token] = [this.#attempt, this.#nonce, this.#ownToken]
    this.#sendOverCircuit({ type: 'punch-connect', attempt, nonce, token, addresses })
  }

  #onCircuitMessage(message: PunchMessage): void {
    if (message.type === 'punch-connect' && isConnect(message, this.#options)) this.#onConnect(message)
    else if (message.type === 'punch-sync') this.#onSync(message)
    else if (message.type === 'talk') this.#deliver(message, 'relay')
    else this.#reportMalformed(message)
  }

  #onConnect({ attempt, nonce, token, addresses }: PunchConnect): void {
    const isDialer = this.#circuit!.direction === 'outbound'
    if (!isDialer && nonce !== this.#nonce) return // A stale reply.
    this.#peerToken = token
    this.#candidates = new Set(addresses)
    if (isDialer) {
      this.#attempt = attempt
      this.#nonce = nonce
      this.#sendConnect()
    } else {
      this.#host.cancelTimer('answer')
      this.#sendOverCircuit({ type: 'punch-sync', nonce })
      // SYNC takes half a round trip to arrive, so this delay makes both peers start together.
      this.#host.setTimer('probe', (this.#host.now - this.#sentAt) / 2)
    }
  }

  #onSync({ nonce }: PunchSync): void {
    if (nonce === this.#nonce) this.#probe()
  }

  /** Punches the hole or, once we're connected, sends a keep-alive. */
  #probe(): void {
    const { probeInterval, keepAlive } = this.#options
    const [minDelay, maxDelay] = probeInterval
    const targets = this.#direct === undefined ? this.#candidates : [this.#direct]
    for (const address of targets) this.#host.send(address, { type: 'probe', token: this.#peerToken })
    const pause = this.#direct === undefined ? minDelay + this.#host.random.next() * (maxDelay - minDelay) : keepAlive
    this.#host.setTimer('probe', pause)
  }

  #replyToProbe(from: Address): void {
    if (Number.isNaN(this.#peerToken)) return // This probe overtook the peer's punch-connect.
    this.#host.send(from, { type: 'probe-reply', token: this.#peerToken })
    // A symmetric NAT gives the peer a different port than the one that the relay observed.
    if (this.#candidates.size < this.#options.maxAddresses) this.#candidates.add(from)
  }

  #onDirect(address: Address): void {
    this.#direct = address
    this.#host.report('direct', { peer: this.#circuit!.peer, address, attempt: this.#attempt })
    for (const timer of ['answer', 'attempt', 'over']) this.#host.cancelTimer(timer)
    this.#host.setTimer('probe', this.#options.keepAlive)
    this.#host.setTimer('grace', this.#options.grace)
  }

  #fallBack(): void {
    this.#host.cancelTimer('answer')
    this.#host.cancelTimer('probe')
    this.#host.report('relayed', { peer: this.#circuit!.peer, attempts: this.#attempt })
  }

  #sendPayload(payload: Data): void {
    if (this.#direct === undefined) this.#sendOverCircuit({ type: 'talk', payload })
    else this.#host.send(this.#direct, { type: 'talk', token: this.#peerToken, payload })
  }

  #deliver(message: Talk, way: 'direct' | 'relay'): void {
    if (message.payload === undefined) this.#reportMalformed(message)
    else this.#host.report('heard', { peer: this.#circuit!.peer, payload: message.payload, way })
  }

  #sendOverCircuit(message: PunchMessage): void {
    if (this.#circuit !== undefined) this.#relay.send(this.#circuit, message)
  }

  #reportMalformed({ type }: Message): void {
    this.#host.report('malformed', { type })
  }
}

/** Validates a CONNECT. We cap the address list so that a malicious peer can't use us to flood third parties. */
function isConnect({ attempt, nonce, token, addresses }: PunchConnect, { maxAddresses }: HolePunchOptions): boolean {
  const hasValidNumbers = [attempt, nonce, token].every((number) => isIntegerUpTo(number, Number.MAX_SAFE_INTEGER))
  const isShort = Array.isArray(addresses) && addresses.length <= maxAddresses
  return hasValidNumbers && isShort && addresses.every((address) => isIntegerUpTo(address, 2 ** 48 - 1))
}

function isIntegerUpTo(value: unknown, max: number): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max
}
