/** A second correct fix, which adapts to each neighbor instead of setting quotas. */
import { instrument, type Address, type Host, type Millis, type Protocol } from '@peerlab/engine/lab'
import type { Block, EdgeHost, EdgeMessage, EdgeOptions, Job } from './types.ts'

const maxBlockAgeMs = 10_000
const maxSilenceMs = 1800
const maxWriteMs = 1500

/** Still downloads old blocks, but doesn't spend the CPU on them. */
export class EdgeNode implements Protocol<EdgeMessage> {
  readonly #host: EdgeHost
  readonly #seen: SeenCache
  readonly #fetcher: Fetcher
  readonly #work: WorkQueue
  readonly #publisher: Publisher

  constructor(host: Host<EdgeMessage>, { clients, limits }: EdgeOptions) {
    this.#host = instrument(host)
    this.#seen = new SeenCache(limits['seen-cache'] ?? 32)
    this.#fetcher = new Fetcher(this.#host, limits['fetch-timeout'] ?? 4000)
    this.#work = new WorkQueue(this.#host, limits['query-queue'] ?? 40)
    this.#publisher = new Publisher(this.#host, clients)
  }

  onStart(): void {
    this.#host.log('process started')
  }

  onMessage(from: Address, message: EdgeMessage): void {
    switch (message.type) {
      case 'announce':
        if (!this.#seen.has(message.height)) {
          this.#fetcher.onAnnounce(from, message.height)
        }
        break
      case 'block':
        if (!this.#fetcher.accept(from, message.block)) break
        this.#seen.add(message.block.height)
        if (this.#host.now - message.block.producedAt < maxBlockAgeMs)
          this.#work.add({ type: 'verify', block: message.block })
        break
      case 'query':
        this.#work.add({
          type: 'lookup',
          client: from,
          id: message.id,
          depth: message.depth,
        })
        break
      case 'done':
        if (message.job.type === 'verify') {
          this.#publisher.publish(message.job.block)
        }
        this.#work.onDone()
        break
      case 'sent':
        this.#publisher.onSent(message.peer)
        break
      default:
    }
  }

  onTimer(_name: string, height: number): void {
    this.#fetcher.onTimeout(height)
  }
}

interface Download {
  /**
   * The peers that have announced the block and that we haven't asked yet,
   * earliest first.
   */
  readonly candidates: Address[]
  /** When we sent each request that's still open. */
  readonly requestedAt: Map<Address, Millis>
}

/** Asks one peer at a time, unless that peer has stopped answering. */
class Fetcher {
  readonly #host: EdgeHost
  readonly #timeoutMs: Millis
  readonly #silentSince = new Map<Address, Millis>()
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
    const isSilent = (each: Address): boolean =>
      this.#host.now - (this.#silentSince.get(each) ?? Infinity) > maxSilenceMs
    if ([...download.requestedAt.keys()].every(isSilent)) this.#requestNext(height, download)
  }

  /** Ends a download, or returns false if the block is unsolicited. */
  accept(peer: Address, { height }: Block): boolean {
    this.#silentSince.delete(peer)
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
    if (!this.#silentSince.has(peer)) this.#silentSince.set(peer, this.#host.now)
    download.requestedAt.set(peer, this.#host.now)
    this.#host.send(peer, { type: 'get-block', height })
    this.#host.setTimer(`fetch ${height}`, this.#timeoutMs, height)
  }
}

/** Serves the client with the shortest backlog first, and sheds the load of the one with the longest. */
class WorkQueue {
  readonly #host: EdgeHost
  readonly #maxLookups: number
  readonly #waiting: Job[] = []
  #isBusy = false

  constructor(host: EdgeHost, maxLookups: number) {
    this.#host = host
    this.#maxLookups = maxLookups
  }

  /** Under load, we drop queries but never blocks. */
  add(job: Job): void {
    const lookups = this.#waiting.filter(({ type }) => type === 'lookup')
    if (job.type === 'lookup' && lookups.length >= this.#maxLookups) {
      this.#sortByBacklog()
      this.#waiting.pop()
    }
    this.#waiting.push(job)
    if (!this.#isBusy) this.#startNext()
  }

  onDone(): void {
    this.#isBusy = false
    this.#startNext()
  }

  #sortByBacklog(): void {
    const clients = this.#waiting.flatMap((job) => (job.type === 'lookup' ? [job.client] : []))
    const backlog = (job: Job): number => clients.filter((each) => job.type === 'lookup' && each === job.client).length
    this.#waiting.sort((a, b) => backlog(a) - backlog(b))
  }

  #startNext(): void {
    this.#sortByBacklog()
    const next = this.#waiting.shift()
    if (next === undefined) return
    this.#isBusy = true
    this.#host.send(this.#host.address, next)
  }
}

/** Has no window, and skips a client for as long as one of its writes is overdue. */
class Publisher {
  readonly #host: EdgeHost
  readonly #clients: readonly Address[]
  readonly #writes: { readonly client: Address; readonly startedAt: Millis }[] = []

  constructor(host: EdgeHost, clients: readonly Address[]) {
    this.#host = host
    this.#clients = clients
  }

  publish(block: Block): void {
    for (const client of this.#clients) {
      const oldest = this.#writes.find((write) => write.client === client)
      if (oldest !== undefined && this.#host.now - oldest.startedAt > maxWriteMs) continue
      this.#writes.push({ client, startedAt: this.#host.now })
      this.#host.send(client, { type: 'push', block })
    }
  }

  /**
   * The machine has finished writing the oldest message for this peer or
   * client.
   */
  onSent(recipient: Address): void {
    const write = this.#writes.find(({ client }) => client === recipient)
    if (write === undefined) return
    this.#writes.splice(this.#writes.indexOf(write), 1)
  }
}

/** Remembers which blocks we have, because several peers announce each one. */
class SeenCache {
  readonly #capacity: number
  /** In insertion order. */
  readonly #heights = new Set<number>()

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  has(height: number): boolean {
    return this.#heights.has(height)
  }

  add(height: number): void {
    this.#heights.add(height)
    const [oldest] = this.#heights
    if (this.#heights.size > this.#capacity) this.#heights.delete(oldest!)
  }
}
