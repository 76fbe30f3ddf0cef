import type { Address } from '../../core/address.ts'
import type { Data, Message } from '../../core/data.ts'
import { checkNumber } from '../../core/validation.ts'
import type { Host } from '../../core/host.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { Requests } from '../requests.ts'
import { isToken, type PeerName } from './fields.ts'
import {
  isCircuitClose,
  isCircuitData,
  isRelayReply,
  isStopConnect,
  type CircuitLimit,
  type RelayMessage,
  type RelayReply,
  type RelayStatus,
} from './relay-messages.ts'

/** Options for {@link RelayClient}. All durations must be positive. */
export interface RelayClientOptions {
  readonly relay: Address
  /** The name that other peers use to dial this peer through the relay. */
  readonly name: PeerName
  /** The interval between keepalives, which hold the NAT mapping open. Default: 15,000 ms (Tr in RFC 8445). */
  readonly keepAlive?: Millis
  /** How long before a reservation expires to renew it. Default: 600,000 ms. */
  readonly refreshBefore?: Millis
  /** How long to wait before retrying a reservation that was refused or timed out. Default: 30,000 ms. */
  readonly retryAfter?: Millis
}

/** A request that hasn't been assigned its `requestId` yet. */
interface RequestBody extends Message {
  readonly [field: string]: Data
}

/** This peer's end of a relayed connection. */
export interface Circuit {
  /** The random 53-bit ID that the relay assigned to the circuit. */
  readonly number: number
  readonly peer: PeerName
  /** `outbound` if this peer requested the circuit. */
  readonly direction: 'outbound' | 'inbound'
}

export interface RelayClientEvents {
  readonly onCircuit: (circuit: Circuit) => void
  readonly onData: (circuit: Circuit, message: Message) => void
  /** Called when a circuit closes for any reason other than a local call to `close`. */
  readonly onClosed: (circuit: Circuit) => void
}

/**
 * A client for libp2p's circuit relay v2. It makes and renews a reservation, opens outbound circuits, and accepts
 * inbound ones. It reports `reserved` or `not-reserved` after each reservation attempt, and it persists its voucher so
 * that it can reclaim the reservation after a restart.
 *
 * Your protocol must forward messages with `if (this.#relay.onMessage(from, message)) return`, and do the same for
 * timers.
 */
export class RelayClient {
  readonly #host: Host<RelayMessage>
  readonly #options: Required<RelayClientOptions>
  readonly #events: RelayClientEvents
  readonly #requests: Requests
  readonly #circuits = new Map<number, Circuit>()
  #observed: Address | undefined
  #refreshAt = 0

  constructor(host: Host, options: RelayClientOptions, events: RelayClientEvents) {
    this.#host = host
    const checkDuration = (name: string, value: Millis): Millis =>
      checkNumber(name, value, { min: 0.001, max: maxMillis })
    this.#options = {
      ...options,
      keepAlive: checkDuration('keepAlive', options.keepAlive ?? 15_000),
      refreshBefore: checkDuration('refreshBefore', options.refreshBefore ?? 600_000),
      retryAfter: checkDuration('retryAfter', options.retryAfter ?? 30_000),
    }
    this.#events = events
    this.#requests = new Requests(host, { timeout: 2000, attempts: 3 })
  }

  /** @internal Shows this object's state to the debugger and the growth check. */
  'peerlab:privateFields'(): object {
    return { '#circuits': this.#circuits, '#observed': this.#observed, '#requests': this.#requests }
  }

  /**
   * This peer's public address as observed by the relay. It's `undefined` at first, but the relay always reports it by
   * the time a circuit opens.
   */
  get observed(): Address | undefined {
    return this.#observed
  }

  /** Requests a reservation and keeps renewing it. */
  reserve(): void {
    const { relay, name, keepAlive, refreshBefore, retryAfter } = this.#options
    const voucher = this.#voucher
    const request = { type: 'relay-reserve', peer: name, ...(voucher === undefined ? {} : { voucher }) }
    this.#request(request, (reply) => {
      const isReserved = reply?.status === 'ok' && reply.ttl !== undefined && reply.voucher !== undefined
      this.#host.setTimer(reservationTimer, isReserved ? keepAlive : retryAfter)
      if (!isReserved) return this.#host.report('not-reserved', { reason: reply?.status ?? 'no answer' })
      this.#host.storage.set(voucherKey, reply.voucher!)
      const ttl = reply.ttl!
      this.#refreshAt = this.#host.now + Math.max(ttl - refreshBefore, ttl / 2)
      this.#host.report('reserved', { relay, observed: reply.observed })
    })
  }

  /** Requests a circuit to `peer`. Calls {@link RelayClientEvents.onCircuit} on success, or `onRefused` on failure. */
  connect(peer: PeerName, onRefused: (reason: RelayStatus | 'no answer') => void): void {
    this.#request({ type: 'relay-connect', peer: this.#options.name, to: peer }, (reply) => {
      const { status, circuit: number, limit } = reply ?? {}
      if (status !== 'ok') onRefused(status ?? 'no answer')
      else if (number === undefined || limit === undefined) onRefused('connection-failed')
      else this.#handleOpened({ number, peer, direction: 'outbound' }, limit)
    })
  }

  /** Sends a message over a circuit, with no delivery guarantee. Returns false if the circuit is closed. */
  send({ number }: Circuit, message: Message): boolean {
    if (!this.#circuits.has(number)) return false
    this.#host.send(this.#options.relay, { type: 'circuit-data', circuit: number, message })
    return true
  }

  /** Closes a circuit for both peers, so neither can send over it anymore. Does nothing if it's already closed. */
  close({ number }: Circuit): void {
    if (!this.#removeCircuit(number)) return
    this.#host.send(this.#options.relay, { type: 'circuit-close', circuit: number })
  }

  /** Handles an incoming message. Returns true for any relay message, even an invalid one. */
  onMessage(from: Address, message: Message): boolean {
    if (this.#requests.onMessage(from, message)) return true
    if (!relayTypes.has(message.type)) return false
    if (from !== this.#options.relay) this.#host.report('stray-packet', { from })
    else if (isStopConnect(message)) {
      const { circuit: number, peer, limit, observed } = message
      this.#observed ??= observed
      this.#requests.reply(from, message, { type: 'relay-stop-status', status: 'ok' })
      if (!this.#circuits.has(number)) this.#handleOpened({ number, peer, direction: 'inbound' }, limit)
    } else if (isCircuitData(message)) {
      const circuit = this.#circuits.get(message.circuit)
      if (circuit === undefined) this.#host.report('stray-packet', { from })
      else this.#events.onData(circuit, message.message)
    } else if (isCircuitClose(message)) this.#handleClosed(message.circuit)
    else this.#host.report('malformed', { type: message.type })
    return true
  }

  /** Handles a timer. Returns true if the timer belongs to this layer. */
  onTimer(name: string): boolean {
    if (this.#requests.onTimer(name)) return true
    if (name === reservationTimer) this.#maintainReservation()
    else if (name.startsWith(circuitTimerPrefix)) this.#handleClosed(Number(name.slice(circuitTimerPrefix.length)))
    else return false
    return true
  }

  #maintainReservation(): void {
    const voucher = this.#voucher
    if (voucher === undefined || this.#host.now >= this.#refreshAt) return this.reserve()
    const { name, keepAlive } = this.#options
    this.#request({ type: 'relay-alive', peer: name, voucher }, (reply) => {
      if (reply?.status === 'ok') this.#host.setTimer(reservationTimer, keepAlive)
      else this.reserve()
    })
  }

  #request(request: RequestBody, onDone: (reply: RelayReply | undefined) => void): void {
    this.#requests.ask(this.#options.relay, request, isRelayReply, (reply) => {
      if (reply !== undefined) this.#observed = reply.observed
      onDone(reply)
    })
  }

  #handleOpened(circuit: Circuit, { duration }: CircuitLimit): void {
    this.#circuits.set(circuit.number, circuit)
    // The relay's close message could be lost, so enforce the duration limit locally too.
    this.#host.setTimer(circuitTimerPrefix + String(circuit.number), duration)
    this.#events.onCircuit(circuit)
  }

  #handleClosed(number: number): void {
    const circuit = this.#circuits.get(number)
    if (this.#removeCircuit(number)) this.#events.onClosed(circuit!)
  }

  #removeCircuit(number: number): boolean {
    this.#host.cancelTimer(circuitTimerPrefix + String(number))
    return this.#circuits.delete(number)
  }

  get #voucher(): number | undefined {
    const voucher = this.#host.storage.get(voucherKey)
    return isToken(voucher) ? voucher : undefined
  }
}

const relayTypes: ReadonlySet<string> = new Set(['relay-stop', 'circuit-data', 'circuit-close'])
const reservationTimer = 'relay/keep'
const circuitTimerPrefix = 'relay/circuit/'
const voucherKey = 'relay-voucher'
