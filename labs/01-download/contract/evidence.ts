import type { Message, Millis, TracedEvent, TracedReport } from '@peerlab/engine'
import { isDownloadMessage, randomFile, type DownloadMessage } from '@peerlab/engine/protocols'
import { drawLiars } from '@peerlab/engine/scenarios'
import {
  checkEvent,
  fieldsOf,
  type Evidence,
  type Expectation,
  type Property,
  type SentPacket,
  type Violation,
} from '@peerlab/engine/judging'

export interface SentRequest {
  readonly piece: number
  readonly peer: number
  readonly time: Millis
  readonly event: number
  /** The event in which the peer's reply arrived, whether or not the reply was corrupt. */
  answer?: number
}

/** The state of one node instance, reconstructed from its packets and reports. */
export interface NodeRecord {
  /** Maps each piece that arrived intact to the event in which it first arrived. */
  readonly received: Map<number, number>
  /** Maps each piece that the node started with or reported to the corresponding event. */
  readonly owned: Map<number, number>
  /** Pieces that the node owned before it restarted. */
  readonly ownedBeforeRestart: ReadonlySet<number>
  /** For each neighbor, the pieces that it has announced and the event in which each piece was first announced. */
  readonly offers: Map<number, Map<number, number>>
  readonly requests: SentRequest[]
  /** Maps each peer that sent corrupt data to the event in which its first corrupt piece arrived. */
  readonly malicious: Map<number, number>
}

/** One event at a node under test. `record` already includes the incoming message, but not the node's response. */
export interface NodeEvent {
  readonly event: TracedEvent
  readonly node: number
  readonly record: NodeRecord
  /** Undefined unless the event is a well-formed message. */
  readonly message: DownloadMessage | undefined
  readonly sent: readonly SentPacket[]
  readonly reports: readonly TracedReport[]
}

export interface DownloadEvidence extends Evidence {
  readonly timeout: Millis
  readonly pieces: number
  /** The correct content of each piece. */
  readonly file: readonly Uint8Array[]
  readonly malicious: ReadonlySet<number>
  /** Returns true if `data` is the correct content for the piece. */
  isIntact(piece: number, data: unknown): boolean
  /** Visits the events at the nodes under test in order, and stops at the first violation. */
  walk(visit: (nodeEvent: NodeEvent) => Expectation): Violation | undefined
  /** The final state of each node that's still up. */
  readonly records: ReadonlyMap<number, NodeRecord>
}

export type DownloadProperty = Property<DownloadEvidence>

export const server = 0

/** The interval between full announcements. It must match `period` in the scenario. */
export const periodMs = 2000

export function downloadEvidence(evidence: Evidence): DownloadEvidence {
  const { parameters, seed } = evidence.run
  const values = parameters as { readonly [name: string]: number }
  const { pieces, timeout } = values as { readonly pieces: number; readonly timeout: number }
  const file = randomFile({ seed, pieces, pieceLength: Math.round(values['pieceLength']! * 1024) })
  const context: Context = {
    evidence,
    pieces,
    malicious: drawLiars(parameters as never, seed),
    isIntact: pieceVerifier(file),
  }
  const records = new Map<number, NodeRecord>()
  walk(context, records, () => undefined)
  return {
    ...evidence,
    nodeRoles: ['server'],
    ...context,
    file,
    timeout,
    walk: (visit) =>
      walk(context, new Map(), (nodeEvent) => checkEvent(evidence, nodeEvent.event.number, visit(nodeEvent))),
    records,
  }
}

interface Context extends Pick<DownloadEvidence, 'pieces' | 'malicious' | 'isIntact'> {
  readonly evidence: Evidence
}

function walk(
  context: Context,
  records: Map<number, NodeRecord>,
  visit: (nodeEvent: NodeEvent) => Violation | undefined,
): Violation | undefined {
  const { evidence, pieces, malicious } = context
  const ownedAtCrash = new Map<number, Set<number>>()
  for (const event of evidence.trace.events()) {
    const { node, kind, number } = event
    if (node < 0 || malicious.has(node)) continue
    if (kind === 'start' || kind === 'restart')
      records.set(node, newRecord(node, { event: number, pieces, had: ownedAtCrash }))
    if (kind === 'crash') {
      ownedAtCrash.set(node, new Set([...(ownedAtCrash.get(node) ?? []), ...(records.get(node)?.owned.keys() ?? [])]))
      records.delete(node)
    }
    const record = records.get(node)
    if (record === undefined) continue
    const given = event.subject as Message
    const message = kind === 'message' && isDownloadMessage(given, pieces) ? given : undefined
    const nodeEvent = {
      event,
      node,
      record,
      message,
      sent: evidence.sentBy(number),
      reports: evidence.reportedBy(number),
    }
    recordIncoming(context, nodeEvent)
    const violation = visit(nodeEvent)
    if (violation !== undefined) return violation
    recordOutgoing(nodeEvent, pieces)
  }
  return undefined
}

function newRecord(
  node: number,
  {
    event,
    pieces,
    had: ownedAtCrash,
  }: { event: number; pieces: number; had: ReadonlyMap<number, ReadonlySet<number>> },
): NodeRecord {
  const given = node === server ? Array.from({ length: pieces }, (_, piece) => [piece, event] as const) : []
  return {
    received: new Map(given),
    owned: new Map(given),
    ownedBeforeRestart: ownedAtCrash.get(node) ?? new Set(),
    offers: new Map(),
    requests: [],
    malicious: new Map(),
  }
}

/** Records an incoming message before the checks run, because the handler may act on it right away. */
function recordIncoming({ isIntact }: Context, { event: { peer, number }, record, message }: NodeEvent): void {
  if (message?.type === 'have') {
    const offer = record.offers.get(peer) ?? new Map<number, number>()
    for (const piece of message.pieces) if (!offer.has(piece)) offer.set(piece, number)
    record.offers.set(peer, offer)
  }
  if (message?.type !== 'piece') return
  const { piece, data } = message
  for (const request of record.requests) if (request.piece === piece && request.peer === peer) request.answer ??= number
  if (!isIntact(piece, data)) {
    if (!record.malicious.has(peer)) record.malicious.set(peer, number)
  } else if (!record.received.has(piece)) record.received.set(piece, number)
}

/** Records the pieces that the handler reported and the requests that it sent. */
function recordOutgoing({ event: { number, time }, record, sent, reports }: NodeEvent, pieces: number): void {
  for (const report of reports) {
    const piece = reportedPiece(report)
    if (piece !== undefined && piece < pieces && !record.owned.has(piece)) record.owned.set(piece, number)
  }
  for (const { to, message } of sent) {
    if (message.type !== 'request' || !isDownloadMessage(message, pieces)) continue
    record.requests.push({
      piece: (message as Message & { readonly piece: number }).piece,
      peer: to,
      time,
      event: number,
    })
  }
}

/** Returns the index in a `piece` report, -1 if the index is invalid, or undefined for any other report. */
export function reportedPiece({ event, detail }: TracedReport): number | undefined {
  if (event !== 'piece') return undefined
  const { piece } = fieldsOf(detail)
  return Number.isInteger(piece) ? (piece as number) : -1
}

export function announcedPieces(message: object): readonly unknown[] {
  const { pieces } = fieldsOf(message)
  return Array.isArray(pieces) ? pieces : []
}

/** A node may split a long list across several messages. */
export function countAnnounced(packets: readonly SentPacket[]): number {
  return new Set(packets.flatMap(({ message }) => (message.type === 'have' ? announcedPieces(message) : []))).size
}

/** Caches successful comparisons, because several properties check the same buffer. */
function pieceVerifier(file: readonly Uint8Array[]): DownloadEvidence['isIntact'] {
  const verified = new WeakMap<Uint8Array, number>()
  return (piece, data) => {
    if (!(data instanceof Uint8Array)) return false
    if (verified.get(data) === piece) return true
    if (!bytesEqual(data, file[piece]!)) return false
    verified.set(data, piece)
    return true
  }
}

function bytesEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}
