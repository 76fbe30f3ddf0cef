import type { Address, Millis } from '@peerlab/engine/lab'
import type { Block, EdgeHost } from './types.ts'

interface Download {
  /**
   * The peers that have announced the block and that we haven't asked yet,
   * earliest first.
   */
  readonly candidates: Address[]
  /** When we sent each request that's still open. */
  readonly requestedAt: Map<Address, Millis>
}

/**
 * Downloads each block from the peer that had it first, and falls back to the
 * others.
 */
export class Fetcher {
  readonly #host: EdgeHost
  readonly #timeoutMs: Millis
  readonly #downloads = new Map<number, Download>()

  constructor(host: EdgeHost, timeoutMs: Millis) {
    this.#host = host
    this.#timeoutMs = timeoutMs
  }

  onAnnounce(peer: Address, height: number): void {
    const download: Download = this.#downloads.get(height) ?? {
      candidates: [],
      requestedAt: new Map(),
    }
    this.#downloads.set(height, download)
    if (download.requestedAt.has(peer) || download.candidates.includes(peer)) {
      return
    }
    download.candidates.push(peer)
    if (download.requestedAt.size === 0) this.#requestNext(height, download)
  }

  /** Ends a download, or returns false if the block is unsolicited. */
  accept(peer: Address, { height }: Block): boolean {
    const requestedAt = this.#downloads.get(height)?.requestedAt.get(peer)
    if (requestedAt === undefined) return false
    this.#downloads.delete(height)
    this.#host.cancelTimer(`fetch ${height}`)
    return true
  }

  onTimeout(height: number): void {
    const download = this.#downloads.get(height)!
    download.requestedAt.clear()
    if (download.candidates.length === 0) this.#downloads.delete(height)
    else this.#requestNext(height, download)
  }

  #requestNext(height: number, download: Download): void {
    const peer = download.candidates.shift()!
    download.requestedAt.set(peer, this.#host.now)
    this.#host.send(peer, { type: 'get-block', height })
    this.#host.setTimer(`fetch ${height}`, this.#timeoutMs, height)
  }
}
