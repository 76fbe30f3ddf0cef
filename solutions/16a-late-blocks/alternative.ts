/** A second correct fix: hedged requests. It asks one peer, and adds another one every second until the block arrives. */
import type { Address, Host, Protocol } from '@peerlab/engine/lab'

export interface FetcherOptions {
  /** The peers that this node dialed. Its other peers dialed it. */
  readonly outbound: readonly Address[]
}

type FetcherMessage =
  // Between peers:
  | { readonly type: 'announce'; readonly height: number }
  | { readonly type: 'get-block'; readonly height: number }
  | { readonly type: 'block'; readonly height: number; readonly body: string }
  | { readonly type: 'transactions' }
  // A job for this node's machine, and its result:
  | { readonly type: 'import'; readonly height: number; readonly body: string }
  | { readonly type: 'imported'; readonly height: number }

interface Download {
  /** The peers that have announced the block and that we haven't asked for it, oldest first. */
  readonly candidates: Address[]
  readonly asked: Address[]
}

const hedgeAfterMs = 1000

/** Downloads the blocks that peers announce, and imports them. */
export class BlockFetcher implements Protocol<FetcherMessage> {
  readonly #host: Host<FetcherMessage>
  readonly #outbound: ReadonlySet<Address>
  readonly #downloads = new Map<number, Download>()
  readonly #received = new Set<number>()

  constructor(host: Host<FetcherMessage>, options: FetcherOptions) {
    this.#host = host
    this.#outbound = new Set(options.outbound)
  }

  onStart(): void {
    for (const peer of Array.from(this.#host.neighbors))
      this.#log('info', `connected (${this.#outbound.has(peer) ? 'outbound' : 'inbound'})`, peer)
  }

  onMessage(from: Address, message: FetcherMessage): void {
    if (message.type === 'announce') this.#onAnnounce(from, message.height)
    if (message.type === 'block') this.#onBlock(message.height, message.body)
  }

  onTimer(_name: string, height: number): void {
    const download = this.#downloads.get(height)!
    const next = download.candidates.find((peer) => this.#outbound.has(peer)) ?? download.candidates[0]
    if (next === undefined) this.#host.setTimer(`download ${height}`, hedgeAfterMs, height)
    else this.#request(height, download, next)
  }

  #onAnnounce(from: Address, height: number): void {
    if (this.#received.has(height)) return
    const download = this.#downloads.get(height) ?? { candidates: [], asked: [] }
    this.#downloads.set(height, download)
    if (download.candidates.includes(from) || download.asked.includes(from)) return
    download.candidates.push(from)
    if (download.asked.length === 0) this.#request(height, download, from)
  }

  #request(height: number, download: Download, peer: Address): void {
    download.candidates.splice(download.candidates.indexOf(peer), 1)
    download.asked.push(peer)
    this.#log('debug', `requesting block ${height}`, peer)
    this.#host.send(peer, { type: 'get-block', height })
    this.#host.setTimer(`download ${height}`, hedgeAfterMs, height)
  }

  #onBlock(height: number, body: string): void {
    if (!this.#downloads.delete(height)) return
    this.#received.add(height)
    this.#host.cancelTimer(`download ${height}`)
    this.#host.send(this.#host.address, { type: 'import', height, body })
  }

  #log(level: string, text: string, peer: Address): void {
    this.#host.report('log', { level, text, peer })
  }
}
