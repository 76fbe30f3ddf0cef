import type { Address, Host, Protocol } from '@peerlab/engine/lab'

// ── Step 1: your diagnosis ───────────────────────────────────────────────────

/**
 * Your answers describe the original run, so they stay correct after you fix
 * the node.
 */
export function diagnosis() {
  return {
    // The seed at the top of your dashboard.
    seed: 0,
    // Which of your nodes is affected?
    node: '',
    // What is the height of the first block that was imported more than 5 s
    // after it was mined?
    firstLateBlock: 0,
    // Why are the blocks late? README.md lists the options.
    cause: '',
    // Which peer triggers the problem?
    peer: '',
  }
}

// ── Step 2: the node, as it runs in production ───────────────────────────────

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
  /**
   * The peers that have announced the block and that we haven't asked for it,
   * oldest first.
   */
  readonly candidates: Address[]
  readonly asked: Address[]
}

const downloadTimeoutMs = 20_000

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
    for (const peer of Array.from(this.#host.neighbors)) {
      this.#log(
        'info',
        `connected (${this.#outbound.has(peer) ? 'outbound' : 'inbound'})`,
        peer,
      )
    }
  }

  onMessage(from: Address, message: FetcherMessage): void {
    if (message.type === 'announce') this.#onAnnounce(from, message.height)
    if (message.type === 'block') this.#onBlock(message.height, message.body)
  }

  onTimer(_name: string, height: number): void {
    const download = this.#downloads.get(height)!
    if (download.candidates.length === 0) this.#downloads.delete(height)
    else this.#request(height, download, download.candidates[0]!)
  }

  #onAnnounce(from: Address, height: number): void {
    if (this.#received.has(height)) return
    const download = this.#downloads.get(height) ?? {
      candidates: [],
      asked: [],
    }
    this.#downloads.set(height, download)
    if (download.candidates.includes(from) || download.asked.includes(from)) {
      return
    }
    download.candidates.push(from)
    if (download.asked.length === 0) this.#request(height, download, from)
  }

  #request(height: number, download: Download, peer: Address): void {
    download.candidates.splice(download.candidates.indexOf(peer), 1)
    download.asked.push(peer)
    this.#log('debug', `requesting block ${height}`, peer)
    this.#host.send(peer, { type: 'get-block', height })
    this.#host.setTimer(`download ${height}`, downloadTimeoutMs, height)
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
