import {
  sha256,
  type Address,
  type Host,
  type Message,
  type Millis,
  type Protocol,
  type Random,
} from '@peerlab/engine/lab'

// ── Provided: message types and piece selection ──────────────────────────────

/** Announces pieces that the sender has. */
export interface Have extends Message {
  readonly type: 'have'
  readonly pieces: readonly number[]
}

/** Requests one piece. */
export interface Request extends Message {
  readonly type: 'request'
  readonly piece: number
}

/** Carries a piece's data. */
export interface Piece extends Message {
  readonly type: 'piece'
  readonly piece: number
  readonly data: Uint8Array
}

export type DownloadMessage = Have | Request | Piece

export interface DownloadOptions {
  /**
   * The trusted SHA-256 hash of each piece. Piece indexes run from 0 to
   * hashes.length - 1.
   */
  readonly hashes: readonly Uint8Array[]
  /**
   * The node's initial data: every piece on the server, and none on the peers.
   */
  readonly pieces: readonly Uint8Array[]
  /** How long to wait for a requested piece before retrying. */
  readonly timeout: Millis
  /** The interval between rounds. */
  readonly period: Millis
}

/**
 * Rarest first: returns the wanted piece that the fewest neighbors have, or
 * undefined if `wanted` is empty.
 *
 * @param wanted the pieces that you could request from one neighbor
 * @param offers the set of pieces that each neighbor has announced
 */
export function pickPiece(
  wanted: readonly number[],
  offers: Iterable<ReadonlySet<number>>,
  random: Random,
): number | undefined {
  const all = [...offers]
  const countCopies = (piece: number): number =>
    all.filter((offer) => offer.has(piece)).length
  const copies = wanted.map(countCopies)
  const fewest = Math.min(...copies)
  const rarest = wanted.filter((_, i) => copies[i] === fewest)
  return rarest.length === 0 ? undefined : random.pick(rarest)
}

// ── Your code: the download protocol ─────────────────────────────────────────

export class Download implements Protocol<DownloadMessage> {
  readonly #host: Host<DownloadMessage>
  readonly #options: DownloadOptions

  constructor(host: Host<DownloadMessage>, options: DownloadOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    // TODO: The node has just started. Only the server has any pieces.

    // A random delay keeps the nodes' rounds from being synchronized.
    this.#host.setTimer('beat', this.#host.random.next() * this.#options.period)
  }

  onMessage(from: Address, message: DownloadMessage): void {
    // TODO: A neighbor has sent a have, a request, or a piece.
  }

  onTimer(name: string): void {
    // TODO: A new round begins.
    this.#host.setTimer('beat', this.#options.period)
  }
}
