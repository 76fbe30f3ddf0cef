import type { Message } from '../../../core/data.ts'
import type { Millis } from '../../../core/time.ts'
import { isBlock, rangeMessages, type BlockRange } from '../../../protocols/full-node/index.ts'
import { servesFork, type SyncCast, type SyncRole } from './peers.ts'

export type RangeRequest = {
  readonly start: number
  readonly count: number
  readonly sentAt: Millis
  reply?: {
    readonly time: Millis
    readonly count: number
    readonly kind: 'best' | 'fork' | 'forged' | 'busy'
    /** How long a busy peer asked the node to wait. */
    readonly retryMs?: Millis
  }
}

export type ChainSyncHistory = {
  readonly blocks: number
  readonly peers: readonly {
    readonly node: number
    readonly role: SyncRole
    /** In bytes per second. */
    readonly rate: number
    readonly requests: RangeRequest[]
    blamedAt?: Millis
  }[]
  /** How much of the best chain node 0 had imported. */
  readonly progress: (readonly [time: Millis, height: number])[]
}

/** Follows a download through node 0's packets and reports, so it works for any design. */
export class DownloadLog {
  readonly history: ChainSyncHistory
  readonly #cast: SyncCast

  constructor(cast: SyncCast, blocks: number) {
    this.#cast = cast
    const peers = cast.peers.map(({ role, rate }, i) => ({ node: i + 1, role, rate, requests: [] }))
    this.history = { blocks, peers, progress: [[0, 0]] }
  }

  get height(): number {
    return this.history.progress.at(-1)![1]
  }

  onSend(sentAt: Millis, to: number, message: Message): void {
    if (rangeMessages.only('sync/get-range')(message))
      this.history.peers[to - 1]?.requests.push({ start: message.start, count: message.count, sentAt })
  }

  onReceive(time: Millis, from: number, message: Message): void {
    if (!rangeMessages.has(message) || message.type === 'sync/get-range') return
    const request = this.history.peers[from - 1]?.requests.find(({ start, reply }) => start === message.start && !reply)
    if (request === undefined) return
    request.reply =
      message.type === 'sync/busy'
        ? { time, count: 0, kind: 'busy', retryMs: message.retryMs }
        : { time, count: message.blocks.length, kind: this.#classify(from, message) }
  }

  onImport(time: Millis, blocks: unknown): void {
    let { height } = this
    for (const block of [blocks].flat()) if (isBlock(block) && this.#isBest(height + 1, block.signature)) height++
    if (height > this.height) this.history.progress.push([time, height])
  }

  onBlame(time: Millis, node: number): void {
    const peer = this.history.peers[node - 1]
    if (peer !== undefined) peer.blamedAt ??= time
  }

  #classify(from: number, { start, blocks }: BlockRange): 'best' | 'fork' | 'forged' {
    if (blocks.every(([, signature], i) => this.#isBest(start + i, signature))) return 'best'
    return servesFork(this.#cast.peers[from - 1]!.role) ? 'fork' : 'forged'
  }

  #isBest(height: number, signature: string): boolean {
    return height <= this.history.blocks && this.#cast.best.between(height, height)[0]!.signature === signature
  }
}
