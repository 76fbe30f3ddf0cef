import {
  sha256,
  type Address,
  type Host,
  type Message,
  type Millis,
  type Protocol,
  type Random,
} from '@peerlab/engine/lab'

/** "I have these pieces." */
export interface Have extends Message {
  readonly type: 'have'
  readonly pieces: readonly number[]
}

/** "Send me this piece." */
export interface Request extends Message {
  readonly type: 'request'
  readonly piece: number
}

/** The piece itself. */
export interface Piece extends Message {
  readonly type: 'piece'
  readonly piece: number
  readonly data: Uint8Array
}

export type DownloadMessage = Have | Request | Piece

export interface DownloadOptions {
  /** The SHA-256 hash of each piece, from a place that you trust. So many pieces has the file: 0 to hashes.length - 1. */
  readonly hashes: readonly Uint8Array[]
  /** What this node begins with: all pieces at the server, none elsewhere. */
  readonly pieces: readonly Uint8Array[]
  /** How long a request waits for its piece. */
  readonly timeout: Millis
  /** Time between two beats. */
  readonly period: Millis
}

/**
 * Rarest first: of the wanted pieces one that the fewest neighbors have; undefined if none is wanted.
 *
 * @param wanted what you would ask one neighbor for
 * @param offers what each neighbor has
 */
export function pickPiece(
  wanted: readonly number[],
  offers: Iterable<ReadonlySet<number>>,
  random: Random,
): number | undefined {
  const all = [...offers]
  const copies = wanted.map((piece) => all.filter((offer) => offer.has(piece)).length)
  const fewest = Math.min(...copies)
  const rarest = wanted.filter((_, i) => copies[i] === fewest)
  return rarest.length === 0 ? undefined : random.pick(rarest)
}

export class Download implements Protocol<DownloadMessage> {
  readonly #host: Host<DownloadMessage>
  readonly #options: DownloadOptions
  /** What is here, and right. */
  readonly #pieces = new Map<number, Uint8Array>()
  /** What each neighbor says it has. */
  readonly #offers = new Map<Address, Set<number>>()
  /** The piece that each neighbor was asked for, and until when it may come. */
  readonly #asked = new Map<Address, { readonly piece: number; readonly deadline: Millis }>()
  readonly #liars = new Set<Address>()

  constructor(host: Host<DownloadMessage>, options: DownloadOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    const { address, storage, neighbors, random } = this.#host
    for (const [piece, data] of this.#options.pieces.entries()) this.#pieces.set(piece, data)
    for (const key of storage.keys()) {
      this.#pieces.set(Number(key), storage.get(key) as Uint8Array)
      this.#host.report('piece', { piece: Number(key), peer: address })
    }
    for (const peer of Array.from(neighbors)) this.#tellAll(peer)
    this.#host.setTimer('beat', random.next() * this.#options.period)
  }

  onMessage(from: Address, message: DownloadMessage): void {
    if (this.#liars.has(from)) return
    if (message.type === 'have' && this.#arePieces(message.pieces)) {
      this.#offers.set(from, new Set([...(this.#offers.get(from) ?? []), ...message.pieces]))
      this.#ask(from)
    } else if (message.type === 'request' && this.#arePieces([message.piece])) {
      const { piece } = message
      const data = this.#pieces.get(piece)
      if (data !== undefined) this.#host.send(from, { type: 'piece', piece, data })
    } else if (message.type === 'piece' && this.#arePieces([message.piece]) && message.data instanceof Uint8Array) {
      this.#onPiece(from, message)
    } else {
      this.#host.report('malformed', { type: String(message.type) })
    }
  }

  onTimer(): void {
    const { now, neighbors, random } = this.#host
    for (const [peer, { deadline }] of this.#asked) {
      if (now < deadline) continue
      this.#asked.delete(peer)
      this.#offers.delete(peer) // it is asked again when it says that it is there
    }
    this.#askAll()
    // What was lost on the way is said again.
    if (neighbors.length > 0) this.#tellAll(random.pick(neighbors))
    this.#host.setTimer('beat', this.#options.period)
  }

  #onPiece(from: Address, { piece, data }: Piece): void {
    if (this.#asked.get(from)?.piece === piece) this.#asked.delete(from)
    if (!isSame(sha256(data), this.#options.hashes[piece]!)) {
      this.#liars.add(from)
      this.#offers.delete(from)
      this.#host.report('banned', { piece, peer: from })
    } else if (!this.#pieces.has(piece)) {
      this.#pieces.set(piece, data)
      this.#host.storage.set(String(piece), data)
      this.#host.report('piece', { piece, peer: from })
      this.#announce(piece)
    }
    this.#askAll()
  }

  /** Who has it already need not know. */
  #announce(piece: number): void {
    const others = Array.from(this.#host.neighbors).filter((peer) => !this.#offers.get(peer)?.has(piece))
    for (const peer of others) this.#host.send(peer, { type: 'have', pieces: [piece] })
  }

  #tellAll(peer: Address): void {
    this.#host.send(peer, { type: 'have', pieces: [...this.#pieces.keys()] })
  }

  #askAll(): void {
    for (const peer of this.#offers.keys()) this.#ask(peer)
  }

  /** Asks a neighbor that owes nothing for a piece that is missing and that nobody else was asked for. */
  #ask(peer: Address): void {
    if (this.#asked.has(peer)) return
    const onTheirWay = new Set([...this.#asked.values()].map(({ piece }) => piece))
    const offer = [...(this.#offers.get(peer) ?? [])]
    const wanted = offer.filter((piece) => !this.#pieces.has(piece) && !onTheirWay.has(piece))
    const piece = pickPiece(wanted, this.#offers.values(), this.#host.random)
    if (piece === undefined) return
    this.#asked.set(peer, { piece, deadline: this.#host.now + this.#options.timeout })
    this.#host.send(peer, { type: 'request', piece })
  }

  /** Whether these are numbers of pieces: the type only says what an honest sender would send. */
  #arePieces(pieces: unknown): boolean {
    const { length } = this.#options.hashes
    return Array.isArray(pieces) && pieces.every((piece) => Number.isInteger(piece) && piece >= 0 && piece < length)
  }
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.every((byte, i) => byte === b[i])
}
