/**
 * A minimal file-sharing swarm. The file is split into pieces with known hashes. Peers announce the pieces they have,
 * serve them on request, and accept a piece only if its hash matches.
 *
 * This is based on BEP 3 (BitTorrent), but it has no choking, no endgame mode, and only one outstanding request per
 * neighbor. Periodic announcements replace connections: if a neighbor times out, it gets no more requests until its
 * next announcement.
 */
import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import { sha256 } from '../crypto/hash.ts'
import type { Host, Protocol } from '../core/host.ts'
import type { Random } from '../core/random.ts'
import type { Millis } from '../core/time.ts'
import { areSameBytes } from '../core/typed-array.ts'
import { bytes, listOf, sizedMessages, whole, type MessageOf } from '../layers/message-schema.ts'

/** The valid messages for a file with the given number of pieces. */
export const downloadSchema = sizedMessages((pieceCount) => {
  const piece = whole(0, pieceCount - 1)
  return {
    /** Announces pieces that the sender has. */
    have: { pieces: listOf(piece, 0, pieceCount) },
    /** Requests one piece. */
    request: { piece },
    /** Carries a piece, which the receiver must verify. */
    piece: { piece, data: bytes },
  }
})

type Kinds = ReturnType<typeof downloadSchema>['kinds']
export type Offer = MessageOf<Kinds, 'have'>
export type PieceRequest = MessageOf<Kinds, 'request'>
export type PieceReply = MessageOf<Kinds, 'piece'>

export type DownloadMessage = Offer | PieceRequest | PieceReply

export interface DownloadOptions {
  /** The SHA-256 hash of each piece, obtained from a trusted source. */
  readonly hashes: readonly Uint8Array[]
  /** The node's initial data: either every piece or none. */
  readonly pieces: readonly Uint8Array[]
  /** Request timeout. */
  readonly timeout: Millis
  /** Interval between rounds. In each round, the node announces all of its pieces to one random neighbor. */
  readonly period: Millis
}

const keyPrefix = 'piece/'

export class Download implements Protocol<DownloadMessage> {
  readonly #host: Host<DownloadMessage>
  readonly #options: DownloadOptions
  readonly #pieces = new Map<number, Uint8Array>()
  /** The pieces that each neighbor has announced. */
  readonly #offers = new Map<Address, Set<number>>()
  /** The outstanding request to each neighbor. */
  readonly #pending = new Map<Address, { readonly piece: number; readonly deadline: Millis }>()
  readonly #banned = new Set<Address>()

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
    for (const peer of Array.from(neighbors)) this.#announceAll(peer)
    this.#host.setTimer('beat', random.next() * this.#options.period)
  }

  onMessage(from: Address, message: Message): void {
    if (this.#banned.has(from)) return
    if (!isDownloadMessage(message, this.#options.hashes.length)) {
      this.#host.report('malformed', { type: message.type })
    } else if (message.type === 'have') {
      this.#offers.set(from, new Set([...(this.#offers.get(from) ?? []), ...message.pieces]))
      this.#requestFrom(from)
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
    for (const [peer, { deadline }] of this.#pending) {
      if (now < deadline) continue
      this.#pending.delete(peer)
      this.#offers.delete(peer) // skip this peer until its next announcement
    }
    this.#requestFromAll()
    if (neighbors.length > 0) this.#announceAll(random.pick(neighbors))
    this.#host.setTimer('beat', this.#options.period)
  }

  #onPiece(from: Address, { piece, data }: PieceReply): void {
    if (this.#pending.get(from)?.piece === piece) this.#pending.delete(from)
    if (!areSameBytes(sha256(data), this.#options.hashes[piece]!)) {
      this.#banned.add(from)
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
    this.#requestFromAll()
  }

  /** Skips neighbors that already have the piece. */
  #announce(piece: number): void {
    for (const peer of Array.from(this.#host.neighbors)) {
      if (this.#offers.get(peer)?.has(piece) !== true) this.#host.send(peer, { type: 'have', pieces: [piece] })
    }
  }

  #announceAll(peer: Address): void {
    this.#host.send(peer, { type: 'have', pieces: [...this.#pieces.keys()] })
  }

  #requestFromAll(): void {
    for (const peer of this.#offers.keys()) this.#requestFrom(peer)
  }

  /** Requests a missing piece from an idle neighbor, skipping pieces that are already in flight. */
  #requestFrom(peer: Address): void {
    if (this.#pending.has(peer)) return
    const inFlight = new Set([...this.#pending.values()].map(({ piece }) => piece))
    const wanted = [...(this.#offers.get(peer) ?? [])].filter(
      (piece) => !this.#pieces.has(piece) && !inFlight.has(piece),
    )
    const piece = pickPiece(wanted, this.#offers.values(), this.#host.random)
    if (piece === undefined) return
    this.#pending.set(peer, { piece, deadline: this.#host.now + this.#options.timeout })
    this.#host.send(peer, { type: 'request', piece })
  }
}

/** Rarest first: returns the wanted piece that the fewest neighbors have, or undefined if `wanted` is empty. */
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

/** Validates every field of an untrusted message, for a file with the given number of pieces. */
export function isDownloadMessage(message: Message, pieces: number): message is DownloadMessage {
  return downloadSchema(pieces).has(message)
}
