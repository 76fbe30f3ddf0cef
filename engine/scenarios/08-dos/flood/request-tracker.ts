import type { Address } from '../../../core/address.ts'
import type { Data } from '../../../core/data.ts'
import type { EventKind } from '../../../core/event-queue.ts'
import type { Observer } from '../../../core/observer.ts'
import type { Millis } from '../../../core/time.ts'
import type { RequestPart, ServiceLineOptions } from '../../../layers/request-queue.ts'

/**
 * Tracks the ground truth that the server can't see: which node really sent each request despite spoofing, whose
 * requests are queued, and whose were served. Register this tracker after any observer that reads its state.
 */
export class RequestTracker implements Observer {
  readonly #server: number
  readonly #queueCapacity: number
  readonly #workMs: Millis
  readonly #network: Network
  /** Each packet's real sender and whether it's flood traffic, keyed by sequence number. */
  readonly #inFlight = new Map<number, Sender>()
  /** The first request is being served, and the rest are waiting. */
  #admitted: Request[] = []
  /** When the server should have started on the first admitted request. */
  #servingSince: Millis = 0
  #now: Millis = 0
  /** Incomplete multipart requests, keyed by claimed sender and request number. */
  readonly #partialRequests = new Map<string, Request>()
  /** The request that just arrived. We don't know whether it was admitted until the server's handler has run. */
  #arriving: Request | undefined
  readonly #counts = { honest: { asked: 0, served: 0 }, flood: { asked: 0, served: 0 } }

  constructor(server: number, { queue, work }: Required<ServiceLineOptions>, network: Network) {
    this.#server = server
    this.#queueCapacity = queue
    this.#workMs = work
    this.#network = network
  }

  /** The real senders of the waiting requests, oldest first. Excludes the request being served. */
  get queue(): readonly number[] {
    this.#admitArriving()
    // A request that's long overdue was never queued: the student's server ignored it without a report.
    if (this.#admitted.length > 0 && this.#now > this.#servingSince + 2 * this.#workMs) return []
    return [...this.#admitted.slice(1), ...this.#partialRequests.values()].map(({ from }) => from)
  }

  /** Requests received and served, grouped by whether the real sender was honest. */
  get counts(): RequestCounts {
    return { honest: { ...this.#counts.honest }, flood: { ...this.#counts.flood } }
  }

  /** Call this when the server crashes, because a crash discards all admitted requests. */
  clear(): void {
    this.#admitted = []
    this.#partialRequests.clear()
    this.#arriving = undefined
  }

  onSend(_t: Millis, from: number, to: number, _m: unknown, _a: Millis, _c: number, sequence: number): void {
    if (to !== this.#server) return
    this.#inFlight.set(sequence, { from, kind: this.#network.isFlooding(from) ? 'flood' : 'honest' })
  }

  onDrop(_t: Millis, _f: number, _to: number, _m: unknown, _r: string, _c: number, sequence: number): void {
    this.#inFlight.delete(sequence)
  }

  onEvent(
    _n: number,
    time: Millis,
    kind: EventKind,
    node: number,
    peer: number,
    subject: unknown,
    _c: number,
    seq: number,
  ): void {
    if (node !== this.#server) return
    this.#admitArriving()
    this.#now = time
    if (this.#admitted.length === 0) this.#servingSince = time
    if (kind === 'message') {
      const sender = this.#inFlight.get(seq)
      this.#inFlight.delete(seq)
      if (sender !== undefined) this.#onRequest(sender, peer, subject as Partial<RequestPart>)
    } else if (kind === 'timer' && subject === 'work') {
      this.#servingSince = time
      const done = this.#admitted.shift()
      if (done !== undefined) this.#counts[done.kind].served++
    }
  }

  onReport(_t: Millis, node: number, event: string, detail: Data | undefined): void {
    if (node !== this.#server) return
    // The server only reports rejections, so no report means that the request was admitted.
    if (event === 'refused' || event === 'overload' || event === 'malformed') this.#arriving = undefined
    if (event !== 'given-up') return
    const { peer, number } = (detail ?? {}) as { readonly peer?: Address; readonly number?: number }
    if (peer !== undefined) this.#partialRequests.delete(`${this.#network.nodeOf(peer)}/${number}`)
  }

  #onRequest(sender: Sender, peer: number, { number, part = 1, of = 1 }: Partial<RequestPart>): void {
    const name = `${peer}/${number}`
    const known = this.#partialRequests.get(name)
    if (part === 1) {
      this.#counts[sender.kind].asked++
      this.#arriving = { ...sender, name, isComplete: of === 1 }
    } else if (part === of && known !== undefined) {
      this.#partialRequests.delete(name)
      this.#admitted.push(known)
    }
  }

  #admitArriving(): void {
    const request = this.#arriving
    this.#arriving = undefined
    // A student's server may drop a request without reporting it, so we enforce the queue capacity here too.
    if (request === undefined || this.#admitted.length + this.#partialRequests.size > this.#queueCapacity) return
    if (request.isComplete) this.#admitted.push(request)
    else this.#partialRequests.set(request.name, request)
  }
}

/** Counts of requests received and served, for honest clients and for the flood. */
export type RequestCounts = {
  readonly [Who in 'honest' | 'flood']: { readonly asked: number; readonly served: number }
}

/** What the tracker needs to know about the simulation. */
interface Network {
  isFlooding(node: number): boolean
  nodeOf(address: Address): number
}

interface Sender {
  readonly from: number
  readonly kind: 'honest' | 'flood'
}

interface Request extends Sender {
  readonly name: string
  readonly isComplete: boolean
}
