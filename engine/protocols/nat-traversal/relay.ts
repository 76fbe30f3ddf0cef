/**
 * A circuit relay forwards traffic between two peers that can't reach each other directly. One peer reserves a slot so
 * that it can be dialed through the relay, and the other requests a circuit to it. Reservations, circuits, duration,
 * and bytes are all capped. The limits are enough to coordinate a hole punch and keep a public relay cheap to run.
 *
 * See relay/circuit-v2.md in libp2p/specs. The limits are go-libp2p's defaults. Simplifications: we use datagrams, so
 * an idle peer counts as disconnected. A voucher is a random number rather than a signed certificate, peer names aren't
 * authenticated with keys, and there are no access control lists or per-IP limits.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { encodedSize } from '../../core/encoded-size.ts'
import { checkInteger, checkNumber } from '../../core/validation.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { Requests } from '../../layers/requests.ts'
import { reportMalformed } from '../rumor.ts'
import { drawToken } from '../../layers/relay/fields.ts'
import {
  isCircuitClose,
  isCircuitData,
  isRelayRequest,
  isStopReply,
  type CircuitData,
  type RelayConnect,
  type RelayMessage,
  type RelayRequest,
  type RelayStatus,
  type Reserve,
  type StopReply,
} from '../../layers/relay/relay-messages.ts'
import { Reservations, type ReservationLimits } from './reservations.ts'

export interface RelayLimits extends ReservationLimits {
  /** Maximum circuits per peer, counting both inbound and outbound. At least 0. */
  readonly maxCircuits: number
  /** Maximum lifetime of a circuit. Must be positive. */
  readonly circuitDuration: Millis
  /** Maximum bytes per circuit in each direction. At least 0. */
  readonly circuitBytes: number
}

/** go-libp2p's defaults, except for `silence`, which we set to four times the client's keep-alive interval. */
export const circuitRelayLimits: RelayLimits = {
  maxReservations: 128,
  reservationTtl: 3_600_000,
  maxCircuits: 16,
  circuitDuration: 120_000,
  circuitBytes: 128 * 1024,
  silence: 60_000,
}

interface Circuit {
  /** The initiator and the target. */
  readonly ends: readonly [Address, Address]
  /** Lets us return the same circuit if the request is retransmitted. */
  readonly requestId: number
  readonly bytes: [number, number]
  isOpen: boolean
}

export class Relay implements Protocol<RelayMessage> {
  readonly #host: Host<RelayMessage>
  readonly #limits: RelayLimits
  readonly #requests: Requests
  readonly #reservations: Reservations
  readonly #circuits = new Map<number, Circuit>()

  /** @param options overrides for {@link circuitRelayLimits} */
  constructor(host: Host<RelayMessage>, options: Partial<RelayLimits> = {}) {
    this.#host = host
    this.#limits = { ...circuitRelayLimits, ...options }
    for (const name of ['maxReservations', 'maxCircuits', 'circuitBytes'] as const)
      checkInteger(name, this.#limits[name], { min: 0, max: 2 ** 40 })
    for (const name of ['reservationTtl', 'circuitDuration', 'silence'] as const)
      checkNumber(name, this.#limits[name], { min: 0.001, max: maxMillis })
    this.#reservations = new Reservations(this.#limits)
    this.#requests = new Requests(host, { timeout: 1000, attempts: 3 })
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (isCircuitData(message)) this.#onData(from, message)
    else if (isCircuitClose(message)) this.#onClose(from, message.circuit)
    else if (!isRelayRequest(message)) reportMalformed(this.#host, message)
    else if (message.type === 'relay-reserve') this.#onReserve(from, message)
    else if (message.type === 'relay-connect') this.#onConnect(from, message)
    else
      this.#reply(from, message, this.#reservations.keepAlive(message, from, this.#host.now) ? 'ok' : 'no-reservation')
  }

  onTimer(name: string): void {
    if (!this.#requests.onTimer(name)) this.#closeCircuit(Number(name), 'duration')
  }

  #onReserve(from: Address, req: Reserve): void {
    const { now, random } = this.#host
    const slots = this.#reservations
    const draw = () => drawToken(random)
    const result = slots.reserve(req, from, now, draw)
    if (typeof result === 'string') {
      this.#reply(from, req, result)
    } else {
      const ttl = this.#limits.reservationTtl
      const grant = { ttl, voucher: result }
      this.#reply(from, req, 'ok', grant)
    }
  }

  #onConnect(from: Address, request: RelayConnect): void {
    for (const [circuit, { ends, requestId, isOpen }] of this.#circuits) {
      if (ends[0] !== from || requestId !== request.requestId) continue
      if (isOpen) this.#reply(from, request, 'ok', { circuit, limit: this.#limit })
      return
    }
    const target = this.#reservations.addressOf(request.to, this.#host.now)
    if (target === undefined) return this.#reply(from, request, 'no-reservation')
    if (target === from) return this.#reply(from, request, 'connection-failed')
    const { maxCircuits } = this.#limits
    if (this.#circuitCount(from) >= maxCircuits || this.#circuitCount(target) >= maxCircuits)
      return this.#reply(from, request, 'resource-limit-exceeded')
    this.#open(from, target, request)
  }

  #open(from: Address, target: Address, request: RelayConnect): void {
    const circuit = drawToken(this.#host.random)
    const entry: Circuit = { ends: [from, target], requestId: request.requestId, bytes: [0, 0], isOpen: false }
    this.#circuits.set(circuit, entry)
    const stop = { type: 'relay-stop', peer: request.peer, circuit, limit: this.#limit, observed: target }
    this.#requests.ask<StopReply>(target, stop, isStopReply, (reply) => {
      if (this.#circuits.get(circuit) !== entry) return // The circuit closed while we were waiting.
      if (reply?.status === 'ok') {
        entry.isOpen = true
        this.#host.setTimer(String(circuit), this.#limits.circuitDuration)
        this.#reply(from, request, 'ok', { circuit, limit: this.#limit })
        this.#host.report('circuit-open', { circuit })
      } else {
        this.#circuits.delete(circuit)
        this.#reply(from, request, 'connection-failed')
      }
    })
  }

  #onData(from: Address, packet: CircuitData): void {
    const entry = this.#circuits.get(packet.circuit)
    const end = entry?.isOpen ? entry.ends.indexOf(from) : -1
    if (end < 0) this.#host.report('stray-packet', { from })
    // Tell the sender that the circuit doesn't exist, which can happen if this relay has restarted.
    if (entry === undefined) this.#host.send(from, { type: 'circuit-close', circuit: packet.circuit })
    if (end < 0) return
    entry!.bytes[end]! += encodedSize(packet.message)
    if (entry!.bytes[end]! > this.#limits.circuitBytes) this.#closeCircuit(packet.circuit, 'bytes')
    else this.#host.send(entry!.ends[1 - end]!, packet)
  }

  #onClose(from: Address, circuit: number): void {
    if (this.#circuits.get(circuit)?.ends.includes(from)) this.#closeCircuit(circuit, 'closed')
  }

  #closeCircuit(circuit: number, reason: 'closed' | 'duration' | 'bytes'): void {
    const { ends } = this.#circuits.get(circuit)!
    this.#circuits.delete(circuit)
    this.#host.cancelTimer(String(circuit))
    for (const end of ends) this.#host.send(end, { type: 'circuit-close', circuit })
    this.#host.report('circuit-closed', { circuit, reason })
  }

  get #limit(): { readonly duration: Millis; readonly bytes: number } {
    return { duration: this.#limits.circuitDuration, bytes: this.#limits.circuitBytes }
  }

  #circuitCount(end: Address): number {
    let count = 0
    for (const { ends } of this.#circuits.values()) if (ends.includes(end)) count++
    return count
  }

  #reply(to: Address, request: RelayRequest, status: RelayStatus, fields: object = {}): void {
    this.#requests.reply(to, request, { type: 'relay-status', status, observed: to, ...fields })
    if (status !== 'ok') this.#host.report('refused', { peer: request.peer, status })
  }
}
