import type { Message, RunSpec, TracedEvent } from '@peerlab/engine'
import { isTitForTatMessage } from '@peerlab/engine/protocols'
import type { Evidence, Property } from '@peerlab/engine/judging'

export type SwarmProperty = Property<SwarmEvidence>

/** A request, and what its sender could have asked that neighbor for instead. */
export interface Ask {
  readonly event: TracedEvent
  readonly peer: number
  readonly piece: number
  readonly isHere: boolean
  /** Who was asked for the same piece and may still send it. */
  readonly askedBefore: number | undefined
  /** On how many neighbors each useful piece of this neighbor is. */
  readonly useful: ReadonlyMap<number, number>
}

/** A neighbor that would answer and was asked for nothing. */
export interface Idle {
  readonly event: TracedEvent
  readonly peer: number
  readonly piece: number
}

/** What a node decided about its places. */
export interface Round {
  readonly event: TracedEvent
  /** The neighbors that lack something, and how many pieces each sent since the last round. */
  readonly waiting: ReadonlyMap<number, number>
  /** The neighbors that have said what they have, and were not silent for a round since. */
  readonly known: ReadonlySet<number>
  readonly places: readonly number[]
}

export interface SwarmEvidence extends Evidence {
  readonly slots: number
  readonly asks: readonly Ask[]
  readonly idle: readonly Idle[]
  readonly rounds: readonly Round[]
}

/** The first node after the tracker has the whole file. */
export const seed = 1

/** A seed and eight peers. */
export function run(number: number, parameters: RunSpec['parameters'] = {}): RunSpec {
  const own = { way: 'barter', size: 10, pieces: 24, seedUpload: 64, slots: 3, freeRiders: 0, duration: 90_000 }
  return { scenario: 'choking', seed: number, parameters: { ...own, ...parameters } }
}

/** What a node knows, as its messages tell. */
interface Book {
  readonly pieces: Set<number>
  readonly offers: Map<number, ReadonlySet<number>>
  readonly open: Set<number>
  readonly asked: Map<number, { readonly piece: number; readonly since: number }>
  readonly given: Map<number, number>
  places: readonly number[]
}

/** Free riders are left out by default, because they don't run the student's code. */
export function swarmEvidence(evidence: Evidence, { includeFreeRiders = false } = {}): SwarmEvidence {
  const { run, trace } = evidence
  const { pieces, slots } = run.parameters as { readonly pieces: number; readonly slots: number }
  const isRider = (node: number): boolean => (run.world.inspect(node) as { isFreeRider: boolean }).isFreeRider
  const judged = new Set(
    Array.from({ length: run.session.simulation.size }, (_, node) => node).filter(
      (node) => node >= seed && (includeFreeRiders || !isRider(node)),
    ),
  )
  const books = new Map<number, Book>()
  const found = { asks: [] as Ask[], idle: [] as Idle[], rounds: [] as Round[] }
  for (const event of trace.events()) {
    const { node, kind } = event
    if (!judged.has(node)) continue
    if (kind === 'start' || kind === 'restart') books.set(node, newBook(node === seed ? pieces : 0))
    const book = books.get(node)
    if (book === undefined || kind === 'crash') continue
    if (kind === 'message') hear(book, event, pieces)
    const isRound = kind === 'timer' && event.subject === 'round'
    if (isRound) forgetSilent(book, event.time)
    // Once a node has thrown nothing more is known of what it would have done.
    if (event.number === evidence.failure?.event) break
    const sent = evidence.sentBy(event.number)
    if (isRound) found.rounds.push(decide(book, event, sent))
    for (const { to, message } of sent) {
      const { type, piece } = message as { readonly type: string; readonly piece?: number }
      if (type !== 'request' || piece === undefined) continue
      found.asks.push(askOf(book, event, to, piece))
      book.asked.set(to, { piece, since: event.time })
    }
    for (const peer of book.open) {
      const [piece] = book.asked.has(peer) ? [] : usefulOf(book, peer).keys()
      if (piece !== undefined) found.idle.push({ event, peer, piece })
    }
  }
  return { ...evidence, slots, ...found }
}

function newBook(pieces: number): Book {
  const own = new Set(Array.from({ length: pieces }, (_, piece) => piece))
  return { pieces: own, offers: new Map(), open: new Set(), asked: new Map(), given: new Map(), places: [] }
}

function hear(book: Book, { peer, subject }: TracedEvent, pieces: number): void {
  const message = subject as Message
  if (!isTitForTatMessage(message, pieces)) return
  if (message.type === 'have') book.offers.set(peer, new Set(message.pieces))
  if (message.type === 'unchoke') book.open.add(peer)
  if (message.type === 'choke') book.open.delete(peer)
  if (message.type === 'choke' || message.type === 'piece') book.asked.delete(peer)
  if (message.type !== 'piece') return
  book.given.set(peer, (book.given.get(peer) ?? 0) + 1)
  book.pieces.add(message.piece)
}

/** Time between two rounds in the scenario, in ms. */
const round = 5000

function forgetSilent(book: Book, now: number): void {
  for (const [peer, { since }] of book.asked) {
    if (now - since < round) continue
    for (const known of [book.asked, book.open, book.offers]) known.delete(peer)
  }
}

function decide(book: Book, event: TracedEvent, sent: ReturnType<Evidence['sentBy']>): Round {
  const told = (type: string): number[] => sent.flatMap(({ to, message }) => (message.type === type ? [to] : []))
  const choked = new Set(told('choke'))
  book.places = [...book.places.filter((peer) => !choked.has(peer)), ...told('unchoke')]
  const waiting = [...book.offers].filter(([, offer]) => [...book.pieces].some((piece) => !offer.has(piece)))
  const given = new Map(waiting.map(([peer]) => [peer, book.given.get(peer) ?? 0]))
  book.given.clear()
  return { event, waiting: given, known: new Set(book.offers.keys()), places: book.places }
}

function askOf(book: Book, event: TracedEvent, peer: number, piece: number): Ask {
  const [askedBefore] = [...book.asked].find(([other, asked]) => other !== peer && asked.piece === piece) ?? []
  return { event, peer, piece, isHere: book.pieces.has(piece), askedBefore, useful: usefulOf(book, peer) }
}

function usefulOf({ pieces, offers, asked }: Book, peer: number): ReadonlyMap<number, number> {
  const onTheirWay = new Set([...asked.values()].map(({ piece }) => piece))
  const useful = [...(offers.get(peer) ?? [])].filter((piece) => !pieces.has(piece) && !onTheirWay.has(piece))
  const all = [...offers.values()]
  return new Map(useful.map((piece) => [piece, all.filter((offer) => offer.has(piece)).length]))
}
