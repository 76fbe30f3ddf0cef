/** The messages between peers and a relay. The status codes follow libp2p's circuit relay v2 specification. */
import { isAddress, type Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { isRequest, type ReplyMessage, type RequestMessage } from '../requests.ts'
import { isMessage, isPeerName, isToken, type PeerName } from './fields.ts'

const relayStatuses = [
  'ok',
  'reservation-refused',
  'resource-limit-exceeded',
  'permission-denied',
  'connection-failed',
  'no-reservation',
] as const

export type RelayStatus = (typeof relayStatuses)[number]

/** A circuit's maximum duration, and the maximum number of bytes that it can carry in each direction. */
export interface CircuitLimit {
  readonly duration: Millis
  readonly bytes: number
}

/** The hop protocol's RESERVE message, which creates or renews a reservation. */
export interface Reserve extends RequestMessage {
  readonly type: 'relay-reserve'
  readonly peer: PeerName
  /**
   * The voucher from the previous reservation. It proves that this is the same peer, even if its address has changed.
   */
  readonly voucher?: number
}

/** A keepalive that refreshes the peer's NAT mapping, so that its reservation stays reachable. */
export interface RelayAlive extends RequestMessage {
  readonly type: 'relay-alive'
  readonly peer: PeerName
  readonly voucher: number
}

/** The hop protocol's CONNECT message, which asks the relay for a circuit to another peer. */
export interface RelayConnect extends RequestMessage {
  readonly type: 'relay-connect'
  /** The peer that's requesting the circuit. */
  readonly peer: PeerName
  readonly to: PeerName
}

/** The hop protocol's STATUS message. Which optional fields are present depends on the request. */
export interface RelayReply extends ReplyMessage {
  readonly type: 'relay-status'
  readonly status: RelayStatus
  /** The requester's address as observed by the relay. */
  readonly observed: Address
  /** The lifetime of the reservation. */
  readonly ttl?: Millis
  readonly voucher?: number
  readonly circuit?: number
  readonly limit?: CircuitLimit
}

/** The stop protocol's CONNECT message, which notifies the target peer of an inbound circuit. */
export interface StopConnect extends RequestMessage {
  readonly type: 'relay-stop'
  readonly peer: PeerName
  readonly circuit: number
  readonly limit: CircuitLimit
  /**
   * The target's address as observed by the relay, in case the reply to its reservation is lost or late. In libp2p,
   * a peer learns this from the identify protocol instead.
   */
  readonly observed?: Address
}

/** The stop protocol's STATUS message. */
export interface StopReply extends ReplyMessage {
  readonly type: 'relay-stop-status'
  readonly status: 'ok' | 'connection-failed'
}

/** An application message, which the relay forwards unchanged to the other end of the circuit. */
export interface CircuitData extends Message {
  readonly type: 'circuit-data'
  readonly circuit: number
  readonly message: Message
}

export interface CircuitClose extends Message {
  readonly type: 'circuit-close'
  readonly circuit: number
}

export type RelayRequest = Reserve | RelayAlive | RelayConnect
export type RelayMessage = RelayRequest | RelayReply | StopConnect | StopReply | CircuitData | CircuitClose

export function isRelayRequest(message: Message): message is RelayRequest {
  const { type, peer, to, voucher } = message as Partial<Omit<RelayConnect & Reserve, 'type'>> & Message
  if (!isRequest(message) || !isPeerName(peer)) return false
  if (type === 'relay-connect') return isPeerName(to)
  return (type === 'relay-reserve' && (voucher === undefined || isToken(voucher))) || isAlive(type, voucher)
}

export function isRelayReply(message: Message): message is RelayReply {
  const { type, status, observed, ttl, voucher, circuit, limit } = message as Partial<RelayReply>
  return (
    type === 'relay-status' &&
    relayStatuses.includes(status!) &&
    isAddress(observed) &&
    (ttl === undefined || isDuration(ttl)) &&
    (voucher === undefined || isToken(voucher)) &&
    (circuit === undefined || isToken(circuit)) &&
    (limit === undefined || isLimit(limit))
  )
}

export function isStopConnect(message: Message): message is StopConnect {
  const { type, peer, circuit, limit, observed } = message as Partial<StopConnect>
  if (observed !== undefined && !isAddress(observed)) return false
  return type === 'relay-stop' && isRequest(message) && isPeerName(peer) && isToken(circuit) && isLimit(limit)
}

export function isStopReply(message: Message): message is StopReply {
  const { type, status } = message as Partial<StopReply>
  return type === 'relay-stop-status' && (status === 'ok' || status === 'connection-failed')
}

export function isCircuitData(message: Message): message is CircuitData {
  const { type, circuit, message: inner } = message as Partial<CircuitData>
  return type === 'circuit-data' && isToken(circuit) && isMessage(inner)
}

export function isCircuitClose(message: Message): message is CircuitClose {
  const { type, circuit } = message as Partial<CircuitClose>
  return type === 'circuit-close' && isToken(circuit)
}

function isAlive(type: string, voucher: number | undefined): boolean {
  return type === 'relay-alive' && isToken(voucher)
}

function isLimit(value: unknown): value is CircuitLimit {
  const { duration, bytes } = (value ?? {}) as Partial<CircuitLimit>
  return isDuration(duration) && isToken(bytes)
}

function isDuration(value: unknown): value is Millis {
  return typeof value === 'number' && value > 0 && value <= maxMillis
}
