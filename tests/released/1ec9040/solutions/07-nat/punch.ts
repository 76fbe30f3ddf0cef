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

/** Over the circuit, CONNECT of DCUtR and the answer to it: "here I am, as others see me." */
export interface PunchConnect extends Message {
  readonly type: 'punch-connect'
  /** Which attempt this is, from 1. */
  readonly attempt: number
  /** Drawn whenever the peer that was called asks; the answer and SYNC repeat it. */
  readonly nonce: number
  /** What packets to this peer must have in them. */
  readonly token: number
  /** Where this peer can be reached: at most `maxAddresses`. */
  readonly addresses: readonly Address[]
}

/** Over the circuit, SYNC of DCUtR: "now." */
export interface PunchSync extends Message {
  readonly type: 'punch-sync'
  readonly nonce: number
}

/** Direct: it opens the sender's NAT; and if it arrives, the receiver's is open. */
export interface Probe extends Message {
  readonly type: 'probe' | 'probe-reply'
  /** The receiver's token. */
  readonly token: number
}

/** What people say: direct with the receiver's token, over the circuit without one. */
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
  /** How often it is tried. */
  readonly attempts: number
  /** From one CONNECT that begins an attempt to the next. */
  readonly attemptDuration: Millis
  /** An answer to CONNECT is waited for so long. */
  readonly connectTimeout: Millis
  /** The shortest and the longest pause between two probes. */
  readonly probeInterval: readonly [Millis, Millis]
  /** The pause between two probes once there is a direct way. */
  readonly keepAlive: Millis
  /** To so many places of one peer probes may go. */
  readonly maxAddresses: number
  /** So long the circuit is kept once there is a direct way. */
  readonly grace: Millis
}

/** 53 random bits, which nobody guesses: for nonces and tokens. */
function draw(random: Random): number {
  return random.next() * 2 ** 53
}

export class HolePunch implements Protocol<PunchMessage, ConnectPeer | SayToPeer> {
  readonly #host: Host<PunchMessage>
  readonly #options: HolePunchOptions
  readonly #relay: RelayClient
  #circuit: Circuit | undefined
  /** Which attempt it is, and the nonce of its CONNECT. NaN equals nothing that anybody sends. */
  #attempt = 0
  #nonce = NaN
  /** When the CONNECT with that nonce was sent, at the peer that was called. */
  #sentAt: Millis = 0
  #ownToken = NaN
  #peerToken = NaN
  /** Where the peer may be. */
  #places = new Set<Address>()
  /** Where it answered: the direct way. */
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
    if (type === 'say') this.#say(command.payload)
    else this.#relay.connect(peer, (reason) => this.#host.report('unreachable', { peer, reason }))
  }

  onMessage(from: Address, message: PunchMessage): void {
    if (this.#relay.onMessage(from, message)) return
    if (message.type !== 'probe' && message.type !== 'probe-reply' && message.type !== 'talk') this.#refuse(message)
    // The token went over the circuit: who does not have it is a stranger, and gets no answer.
    else if (message.token !== this.#ownToken) this.#host.report('stray-probe', { from })
    else if (message.type === 'talk') this.#hear(message, 'direct')
    else if (message.type === 'probe') this.#answer(from)
    else if (this.#direct === undefined) this.#succeed(from)
  }

  onTimer(name: string): void {
    if (this.#relay.onTimer(name)) return
    if (name === 'attempt') this.#begin()
    else if (name === 'answer') this.#ask()
    else if (name === 'probe') this.#probe()
    else if (name === 'over') this.#giveUp()
    else if (name === 'grace') this.#relay.close(this.#circuit!)
  }

  #onCircuit(circuit: Circuit): void {
    const { attempts, attemptDuration } = this.#options
    this.#circuit = circuit
    this.#host.report('circuit', { peer: circuit.peer })
    this.#ownToken = draw(this.#host.random)
    this.#attempt = 0
    this.#direct = undefined
    this.#host.setTimer('over', attempts * attemptDuration)
    // Who was called begins: it knows that the circuit is there.
    if (circuit.direction === 'inbound') this.#begin()
  }

  #begin(): void {
    const { attempts, attemptDuration } = this.#options
    this.#attempt++
    if (this.#attempt < attempts) this.#host.setTimer('attempt', attemptDuration)
    this.#ask()
  }

  /** With a new nonce each time: a round trip is measured on one packet and its own answer. */
  #ask(): void {
    this.#nonce = draw(this.#host.random)
    this.#sentAt = this.#host.now
    this.#connect()
    this.#host.setTimer('answer', this.#options.connectTimeout)
  }

  #connect(): void {
    // A host behind a NAT does not know its endpoint outside. The relay sees it, and has said so.
    const addresses = [this.#relay.observed!]
    const [attempt, nonce, token] = [this.#attempt, this.#nonce, this.#ownToken]
    this.#tell({ type: 'punch-connect', attempt, nonce, token, addresses })
  }

  #onCircuitMessage(message: PunchMessage): void {
    if (message.type === 'punch-connect' && isConnect(message, this.#options)) this.#onConnect(message)
    else if (message.type === 'punch-sync') this.#onSync(message)
    else if (message.type === 'talk') this.#hear(message, 'relay')
    else this.#refuse(message)
  }

  #onConnect({ attempt, nonce, token, addresses }: PunchConnect): void {
    const isCaller = this.#circuit!.direction === 'outbound'
    if (!isCaller && nonce !== this.#nonce) return // an answer that comes too late
    this.#peerToken = token
    this.#places = new Set(addresses)
    if (isCaller) {
      this.#attempt = attempt
      this.#nonce = nonce
      this.#connect()
    } else {
      this.#host.cancelTimer('answer')
      this.#tell({ type: 'punch-sync', nonce })
      // SYNC takes half of a round trip to arrive, and then the other one begins as well.
      this.#host.setTimer('probe', (this.#host.now - this.#sentAt) / 2)
    }
  }

  #onSync({ nonce }: PunchSync): void {
    if (nonce === this.#nonce) this.#probe()
  }

  /** Looks for the direct way; once there is one, keeps it open. */
  #probe(): void {
    const { probeInterval, keepAlive } = this.#options
    const [least, most] = probeInterval
    const places = this.#direct === undefined ? this.#places : [this.#direct]
    for (const place of places) this.#host.send(place, { type: 'probe', token: this.#peerToken })
    const pause = this.#direct === undefined ? least + this.#host.random.next() * (most - least) : keepAlive
    this.#host.setTimer('probe', pause)
  }

  #answer(from: Address): void {
    this.#host.send(from, { type: 'probe-reply', token: this.#peerToken })
    // A NAT may have moved the peer to a port that the relay has not seen.
    if (this.#places.size < this.#options.maxAddresses) this.#places.add(from)
  }

  #succeed(address: Address): void {
    this.#direct = address
    this.#host.report('direct', { peer: this.#circuit!.peer, address, attempt: this.#attempt })
    for (const timer of ['answer', 'attempt', 'over']) this.#host.cancelTimer(timer)
    this.#host.setTimer('probe', this.#options.keepAlive)
    this.#host.setTimer('grace', this.#options.grace)
  }

  #giveUp(): void {
    this.#host.cancelTimer('answer')
    this.#host.cancelTimer('probe')
    this.#host.report('relayed', { peer: this.#circuit!.peer, attempts: this.#attempt })
  }

  #say(payload: Data): void {
    if (this.#direct === undefined) this.#tell({ type: 'talk', payload })
    else this.#host.send(this.#direct, { type: 'talk', token: this.#peerToken, payload })
  }

  #hear(message: Talk, way: 'direct' | 'relay'): void {
    if (message.payload === undefined) this.#refuse(message)
    else this.#host.report('heard', { peer: this.#circuit!.peer, payload: message.payload, way })
  }

  /** Over the circuit. */
  #tell(message: PunchMessage): void {
    if (this.#circuit !== undefined) this.#relay.send(this.#circuit, message)
  }

  #refuse({ type }: Message): void {
    this.#host.report('malformed', { type })
  }
}

/** Whether the fields are what they should be. With a longer list a liar could have others flooded. */
function isConnect({ attempt, nonce, token, addresses }: PunchConnect, { maxAddresses }: HolePunchOptions): boolean {
  const isRight = [attempt, nonce, token].every((number) => isWhole(number, Number.MAX_SAFE_INTEGER))
  const isShort = Array.isArray(addresses) && addresses.length <= maxAddresses
  return isRight && isShort && addresses.every((address) => isWhole(address, 2 ** 48 - 1))
}

function isWhole(value: unknown, most: number): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= most
}
