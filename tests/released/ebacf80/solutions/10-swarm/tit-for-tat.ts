import type { Address, Host, Message, Millis, Protocol } from '@peerlab/engine/lab'

/** "These are all the pieces that I have." */
export interface HaveAll extends Message {
  readonly type: 'have'
  readonly pieces: readonly number[]
}

/** "You may ask me"; "ask me no more". */
export interface ChangeOfPlace extends Message {
  readonly type: 'unchoke' | 'choke'
}

/** "Send me this piece"; "here it is". */
export interface OnePiece extends Message {
  readonly type: 'request' | 'piece'
  readonly piece: number
}

export type TitForTatMessage = HaveAll | ChangeOfPlace | OnePiece

export interface TitForTatOptions {
  /** How many pieces the file has: they are 0 to pieces - 1. */
  readonly pieces: number
  /** Whether this node begins with all of them. */
  readonly isSeed: boolean
  /** Places for neighbors that this node uploads to; 0 = a free rider. */
  readonly slots: number
  /** Time between two decisions about the places. */
  readonly round: Millis
  /** How long this node's line needs for a piece. */
  readonly uploadTime: Millis
}

export class TitForTat implements Protocol<TitForTatMessage> {
  readonly #host: Host<TitForTatMessage>
  readonly #options: TitForTatOptions
  readonly #pieces = new Set<number>()
  /** What each neighbor says it has. */
  readonly #offers = new Map<Address, ReadonlySet<number>>()
  /** Neighbors that answer this node, and the piece that each was asked for. */
  readonly #open = new Set<Address>()
  readonly #asked = new Map<Address, { readonly piece: number; readonly since: Millis }>()
  /** Neighbors that have a place here, and what they wait for. */
  #places: readonly Address[] = []
  readonly #requests = new Map<Address, number>()
  /** Pieces that each neighbor has sent in this round. */
  readonly #given = new Map<Address, number>()
  #isSending = false

  constructor(host: Host<TitForTatMessage>, options: TitForTatOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    const { isSeed, pieces } = this.#options
    if (isSeed) for (let piece = 0; piece < pieces; piece++) this.#pieces.add(piece)
    this.#tell()
    this.#host.setTimer('round', 200 + 800 * this.#host.random.next())
  }

  onMessage(from: Address, message: Message): void {
    if (!isTitForTatMessage(message, this.#options.pieces)) {
      return this.#host.report('malformed', { type: String(message.type) })
    }
    if (message.type === 'have') this.#offers.set(from, new Set(message.pieces))
    if (message.type === 'unchoke') this.#open.add(from)
    if (message.type === 'choke') {
      this.#open.delete(from)
      this.#asked.delete(from)
    }
    if (message.type === 'request' && this.#places.includes(from)) {
      this.#requests.set(from, message.piece)
      this.#upload()
    }
    if (message.type === 'piece') this.#take(from, message.piece)
    this.#askAll()
  }

  onTimer(name: string): void {
    if (name === 'line') {
      this.#isSending = false
      return this.#upload()
    }
    const { now } = this.#host
    const { round } = this.#options
    for (const [peer, { since }] of this.#asked) if (now - since >= round) this.#forget(peer)
    this.#givePlaces(this.#choose())
    this.#given.clear()
    this.#askAll()
    this.#host.setTimer('round', round)
  }

  /** A neighbor that has not answered for a whole round is gone, or will speak again. */
  #forget(peer: Address): void {
    this.#asked.delete(peer)
    this.#open.delete(peer)
    this.#offers.delete(peer)
  }

  #take(from: Address, piece: number): void {
    this.#asked.delete(from)
    this.#given.set(from, (this.#given.get(from) ?? 0) + 1)
    if (this.#pieces.has(piece)) return
    this.#pieces.add(piece)
    this.#host.report('piece', { piece, peer: from })
    this.#tell()
  }

  #tell(): void {
    const pieces = [...this.#pieces]
    for (const peer of Array.from(this.#host.neighbors)) this.#host.send(peer, { type: 'have', pieces })
  }

  /** One piece at a time leaves, and those who wait take turns. */
  #upload(): void {
    const [next] = this.#requests
    if (this.#isSending || next === undefined) return
    const [peer, piece] = next
    this.#requests.delete(peer)
    if (!this.#pieces.has(piece)) return this.#upload()
    this.#host.send(peer, { type: 'piece', piece })
    this.#isSending = true
    this.#host.setTimer('line', this.#options.uploadTime)
  }

  #givePlaces(places: readonly Address[]): void {
    for (const peer of this.#places) {
      if (places.includes(peer)) continue
      this.#requests.delete(peer)
      this.#host.send(peer, { type: 'choke' })
    }
    for (const peer of places) if (!this.#places.includes(peer)) this.#host.send(peer, { type: 'unchoke' })
    this.#places = places
  }

  #askAll(): void {
    for (const peer of this.#open) {
      const piece = this.#asked.has(peer) ? undefined : this.#pick(peer)
      if (piece === undefined) continue
      this.#asked.set(peer, { piece, since: this.#host.now })
      this.#host.send(peer, { type: 'request', piece })
    }
  }

  /** Of what the neighbor has, is missing here and was asked of nobody: a piece that the fewest neighbors have. */
  #pick(peer: Address): number | undefined {
    const onTheirWay = new Set([...this.#asked.values()].map(({ piece }) => piece))
    const wanted = [...(this.#offers.get(peer) ?? [])].filter(
      (piece) => !this.#pieces.has(piece) && !onTheirWay.has(piece),
    )
    const holders = (piece: number): number => [...this.#offers.values()].filter((offer) => offer.has(piece)).length
    // Among those that are equally rare chance decides.
    const [rarest] = this.#host.random.shuffle(wanted).sort((a, b) => holders(a) - holders(b))
    return rarest
  }

  /**
   * Of the neighbors that lack something: those who gave most, in all places but one, and in the last one any other.
   */
  #choose(): readonly Address[] {
    const { slots } = this.#options
    const waiting = [...this.#offers.keys()].filter((peer) => this.#canHelp(peer))
    const givenBy = (peer: Address): number => this.#given.get(peer) ?? 0
    // Among those who gave alike chance decides: at a seed that is everybody.
    const best = this.#host.random.shuffle(waiting).sort((a, b) => givenBy(b) - givenBy(a))
    const others = best.splice(Math.max(slots - 1, 0))
    return slots === 0 || others.length === 0 ? best : [...best, this.#host.random.pick(others)]
  }

  #canHelp(peer: Address): boolean {
    const offer = this.#offers.get(peer)!
    return [...this.#pieces].some((piece) => !offer.has(piece))
  }
}

/** Peers lie: every field is checked. `pieces`: how many the file has. */
export function isTitForTatMessage(message: Message, pieces: number): message is TitForTatMessage {
  const fields = message as unknown as { readonly [field: string]: unknown }
  const isPiece = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 0 && Number(value) < pieces
  if (message.type === 'have') return Array.isArray(fields['pieces']) && fields['pieces'].every(isPiece)
  if (message.type === 'request' || message.type === 'piece') return isPiece(fields['piece'])
  return message.type === 'choke' || message.type === 'unchoke'
}
