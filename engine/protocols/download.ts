/**
 * Download: the smallest swarm. A file is cut into pieces whose hashes everybody knows; a peer that has a piece says so
 * and sends it to whoever asks, and a piece counts only with its hash.
 *
 * After BEP 3 (BitTorrent). Simplified: nobody is choked, one piece at a time is asked of each neighbor, and there is
 * no endgame. Instead of a connection there is a beat: a neighbor that does not answer is asked again once it has
 * spoken.
 */
import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import { sha256 } from '../crypto/hash.ts'
import type { Host, Protocol } from '../core/host.ts'
import type { Random } from '../core/random.ts'
import type { Millis } from '../core/time.ts'
import { areSameBytes } from '../core/typed-array.ts'

/** "I have these pieces." */
export interface Offer extends Message {
  readonly type: 'have'
  readonly pieces: readonly number[]
}

/** "Send me this piece." */
export interface PieceRequest extends Message {
  readonly type: 'request'
  readonly piece: number
}

/** The piece. Whether the bytes are right is for its receiver to find out. */
export interface PieceReply extends Message {
  readonly type: 'piece'
  readonly piece: number
  readonly data: Uint8Array
}

export type DownloadMessage = Offer | PieceRequest | PieceReply

export interface DownloadOptions {
  /** The SHA-256 hash of each piece, from a place that can be trusted. */
  readonly hashes: readonly Uint8Array[]
  /** What the node begins with: all pieces, or none. */
  readonly pieces: readonly Uint8Array[]
  /** How long a request waits for its piece. */
  readonly timeout: Millis
  /** Time between two beats: each tells one neighbor all that is here. */
  readonly period: Millis
}

const keyPrefix = 'piece/'

export class Download implements Protocol<DownloadMessage> {
  readonly #host: Host<DownloadMessage>
  readonly #options: DownloadOptions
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
      const piece = Number(key.slice(keyPrefix.length))
      this.#pieces.set(piece, storage.get(key) as Uint8Array)
      this.#host.report('piece', { piece, peer: address })
    }
    for (const peer of Array.from(neighbors)) this.#tellAll(peer)
    this.#host.setTimer('beat', random.next() * this.#options.period)
  }

  onMessage(from: Address, message: Message): void {
    if (this.#liars.has(from)) return
    if (!isDownloadMessage(message, this.#options.hashes.length)) {
      this.#host.report('malformed', { type: message.type })
    } else if (message.type === 'have') {
      this.#offers.set(from, new Set([...(this.#offers.get(from) ?? []), ...message.pieces]))
      this.#ask(from)
    } else if (message.type === 'request') {
      const { piece } = message
      const data = this.#pieces.get(piece)
      if (data !== undefined) this.#host.send(from, { type: 'piece', piece, data })
    } else {
      this.#onPiece(from, message)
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
    if (neighbors.length > 0) this.#tellAll(random.pick(neighbors))
    this.#host.setTimer('beat', this.#options.period)
  }

  #onPiece(from: Address, { piece, data }: PieceReply): void {
    if (this.#asked.get(from)?.piece === piece) this.#asked.delete(from)
    if (!areSameBytes(sha256(data), this.#options.hashes[piece]!)) {
      this.#liars.add(from)
      this.#offers.delete(from)
      this.#host.report('banned', { piece, peer: from })
    } else if (this.#pieces.has(piece)) {
      this.#host.report('duplicate', { piece, peer: from })
    } else {
      this.#pieces.set(piece, data)
      this.#host.storage.set(keyPrefix + String(piece), data)
      this.#host.report('piece', { piece, peer: from })
      this.#announce(piece)
    }
    this.#askAll()
  }

  /** Who has it already need not know. */
  #announce(piece: number): void {
    for (const peer of Array.from(this.#host.neighbors)) {
      if (this.#offers.get(peer)?.has(piece) !== true) this.#host.send(peer, { type: 'have', pieces: [piece] })
    }
  }

  #tellAll(peer: Address): void {
    this.#host.send(peer, { type: 'have', pieces: [...this.#pieces.keys()] })
  }

  #askAll(): void {
    for (const peer of this.#offers.keys()) this.#ask(peer)
  }

  /** Asks the neighbor for a piece that is missing and that nobody else was asked for. */
  #ask(peer: Address): void {
    if (this.#asked.has(peer)) return
    const onTheirWay = new Set([...this.#asked.values()].map(({ piece }) => piece))
    const wanted = [...(this.#offers.get(peer) ?? [])].filter(
      (piece) => !this.#pieces.has(piece) && !onTheirWay.has(piece),
    )
    const piece = pickPiece(wanted, this.#offers.values(), this.#host.random)
    if (piece === undefined) return
    this.#asked.set(peer, { piece, deadline: this.#host.now + this.#options.timeout })
    this.#host.send(peer, { type: 'request', piece })
  }
}

/** Rarest first: of the wanted pieces one that the fewest neighbors have; undefined where none is wanted. */
function pickPiece(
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

/** Whether the fields are what they should be, for a file of so many pieces. Peers lie: every field is checked. */
export function isDownloadMessage(message: Message, pieces: number): message is DownloadMessage {
  const { type, piece, data, pieces: offered } = message as Partial<PieceReply> & { readonly pieces?: unknown }
  const isPiece = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 0 && Number(value) < pieces
  if ((type as string) === 'have') return Array.isArray(offered) && offered.length <= pieces && offered.every(isPiece)
  if ((type as string) === 'request') return isPiece(piece)
  return type === 'piece' && isPiece(piece) && data instanceof Uint8Array
}
