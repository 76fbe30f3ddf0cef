import type { Message, Millis, TracedEvent, TracedReport } from '@peerlab/engine'
import { isDownloadMessage, randomFile, type DownloadMessage } from '@peerlab/engine/protocols'
import { drawLiars } from '@peerlab/engine/scenarios'
import type { Evidence, Property, SentPacket, Violation } from '@peerlab/engine/judging'

/** A request that a node made, and what became of it. */
export interface Ask {
  readonly piece: number
  readonly peer: number
  readonly time: Millis
  readonly event: number
  /** The event in which the peer sent that piece, whatever its bytes. */
  answer?: number
}

/** What has happened to one instance of a node, told from packets and reports. */
export interface Book {
  /** Pieces that came with the right bytes, each with the event in which it came first. */
  readonly came: Map<number, number>
  /** Pieces that the node was given, or reported, with the event. */
  readonly here: Map<number, number>
  /** Those that an earlier instance of the node had. */
  readonly before: ReadonlySet<number>
  /** Which pieces each neighbor says it has, with the event in which it said so first. */
  readonly offers: Map<number, Map<number, number>>
  readonly asks: Ask[]
  /** Who sent wrong bytes, with the event. */
  readonly liars: Map<number, number>
}

/** One event at a node that runs the code under judgement, and the node's book, with what a message has just brought. */
export interface Moment {
  readonly event: TracedEvent
  readonly node: number
  readonly book: Book
  /** Undefined where the event is no message, or one without the right form. */
  readonly message: DownloadMessage | undefined
  readonly sent: readonly SentPacket[]
  readonly reports: readonly TracedReport[]
}

export interface DownloadEvidence extends Evidence {
  readonly timeout: Millis
  readonly pieces: number
  readonly liars: ReadonlySet<number>
  /** Whether these are the bytes of that piece. */
  isRight(piece: number, data: unknown): boolean
  /** The events at judged nodes in order, until one of them shows a violation. */
  walk(visit: (moment: Moment) => Violation | undefined): Violation | undefined
  /** The books of the nodes at the end: of those that are up. */
  readonly books: ReadonlyMap<number, Book>
}

export type DownloadProperty = Property<DownloadEvidence>

/** Has the file from the start. */
export const server = 0

export function downloadEvidence(evidence: Evidence): DownloadEvidence {
  const { parameters, seed } = evidence.run
  const values = parameters as { readonly [name: string]: number }
  const { pieces, timeout } = values as { readonly pieces: number; readonly timeout: number }
  const file = randomFile({ seed, pieces, pieceLength: Math.round(values['pieceLength']! * 1024) })
  const context: Context = {
    evidence,
    pieces,
    liars: drawLiars(parameters as never, seed),
    isRight: comparison(file),
  }
  const books = new Map<number, Book>()
  walk(context, books, () => undefined)
  return { ...evidence, ...context, timeout, walk: (visit) => walk(context, new Map(), visit), books }
}

interface Context extends Pick<DownloadEvidence, 'pieces' | 'liars' | 'isRight'> {
  readonly evidence: Evidence
}

function walk(
  context: Context,
  books: Map<number, Book>,
  visit: (moment: Moment) => Violation | undefined,
): Violation | undefined {
  const { evidence, pieces, liars } = context
  const had = new Map<number, Set<number>>()
  for (const event of evidence.trace.events()) {
    const { node, kind, number } = event
    if (node < 0 || liars.has(node)) continue
    if (kind === 'start' || kind === 'restart') books.set(node, newBook(node, { event: number, pieces, had }))
    if (kind === 'crash') {
      had.set(node, new Set([...(had.get(node) ?? []), ...(books.get(node)?.here.keys() ?? [])]))
      books.delete(node)
    }
    const book = books.get(node)
    if (book === undefined) continue
    const given = event.subject as Message
    const message = kind === 'message' && isDownloadMessage(given, pieces) ? given : undefined
    const moment = { event, node, book, message, sent: evidence.sentBy(number), reports: evidence.reportedBy(number) }
    hear(context, moment)
    const violation = visit(moment)
    if (violation !== undefined) return violation
    enter(moment, pieces)
  }
  return undefined
}

function newBook(
  node: number,
  { event, pieces, had }: { event: number; pieces: number; had: ReadonlyMap<number, ReadonlySet<number>> },
): Book {
  const given = node === server ? Array.from({ length: pieces }, (_, piece) => [piece, event] as const) : []
  return {
    came: new Map(given),
    here: new Map(given),
    before: had.get(node) ?? new Set(),
    offers: new Map(),
    asks: [],
    liars: new Map(),
  }
}

/** Writes into the node's book what a message brought: its handler may use it at once. */
function hear({ isRight }: Context, { event: { peer, number }, book, message }: Moment): void {
  if (message?.type === 'have') {
    const offer = book.offers.get(peer) ?? new Map<number, number>()
    for (const piece of message.pieces) if (!offer.has(piece)) offer.set(piece, number)
    book.offers.set(peer, offer)
  }
  if (message?.type !== 'piece') return
  const { piece, data } = message
  for (const ask of book.asks) if (ask.piece === piece && ask.peer === peer) ask.answer ??= number
  if (!isRight(piece, data)) {
    if (!book.liars.has(peer)) book.liars.set(peer, number)
  } else if (!book.came.has(piece)) book.came.set(piece, number)
}

/** Writes into the node's book what it then did. */
function enter({ event: { number, time }, book, sent, reports }: Moment, pieces: number): void {
  for (const report of reports) {
    const piece = reportedPiece(report)
    if (piece !== undefined && piece < pieces && !book.here.has(piece)) book.here.set(piece, number)
  }
  for (const { to, message } of sent) {
    if (message.type !== 'request' || !isDownloadMessage(message, pieces)) continue
    book.asks.push({ piece: (message as unknown as { readonly piece: number }).piece, peer: to, time, event: number })
  }
}

/** The piece that a report says is here; -1 where it names none, undefined where it says something else. */
export function reportedPiece({ event, detail }: TracedReport): number | undefined {
  if (event !== 'piece') return undefined
  const { piece } = (detail ?? {}) as { readonly piece?: unknown }
  return Number.isInteger(piece) ? (piece as number) : -1
}

/** Many properties ask about the same bytes: they are compared once. */
function comparison(file: readonly Uint8Array[]): DownloadEvidence['isRight'] {
  const known = new WeakMap<Uint8Array, number>()
  return (piece, data) => {
    if (!(data instanceof Uint8Array)) return false
    if (known.get(data) === piece) return true
    if (!isSame(data, file[piece]!)) return false
    known.set(data, piece)
    return true
  }
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}
