import type { Data, Message } from './data.ts'
import { eventKinds, kindCode, type EventKind } from './event-queue.ts'
import type { Observer } from './observer.ts'
import { Downsampler } from './downsampler.ts'
import type { Millis } from './time.ts'

/** A dispatched event, as recorded by a {@link Trace}. */
export interface TracedEvent {
  /** The event's position in the run, starting at 1. */
  readonly number: number
  readonly time: Millis
  readonly kind: EventKind
  readonly node: number
  /** The sender if the event is a message, or -1 otherwise. */
  readonly peer: number
  /** The message, timer name, command, or control label. */
  readonly subject: unknown
  /** The number of the event that caused this one, or 0 if the cause was external. */
  readonly cause: number
}

export interface TracedDrop {
  readonly time: Millis
  readonly from: number
  /** The intended receiver, or -1 if the destination address was unassigned. */
  readonly to: number
  readonly message: Message
  readonly reason: string
  /** The number of the event whose handler sent the packet. */
  readonly cause: number
}

export interface TracedReport {
  readonly time: Millis
  readonly node: number
  readonly event: string
  readonly detail: Data | undefined
  readonly cause: number
}

export interface TraceOptions {
  /**
   * The maximum number of events to keep, from 2 to 2^31. The same limit applies separately to drops and to reports.
   * Each record takes about 50 bytes. Default: 1,000,000.
   */
  readonly limit?: number
  /** Called once, when the trace starts sampling events. {@link Trace.remark} describes which events it keeps. */
  readonly onSampling?: () => void
}

/**
 * An observer that records events, drops, and reports along with their causes. Sends aren't recorded separately,
 * because each delivery or drop already refers to the event that sent the packet.
 *
 * Memory use is bounded. If a run exceeds `limit` events, the trace keeps the first `limit / 2` and samples the rest,
 * keeping 1 in 2, then 1 in 4, and so on as the run continues. Drops and reports are each sampled in the same way.
 */
export class Trace implements Observer {
  readonly drops: TracedDrop[] = []
  readonly reports: TracedReport[] = []
  readonly limit: number
  readonly #eventSampler: Downsampler
  readonly #dropSampler: Downsampler
  readonly #reportSampler: Downsampler
  readonly #onSampling: (() => void) | undefined
  #times = new Float64Array(1024)
  #kinds = new Uint8Array(1024)
  #nodes = new Int32Array(1024)
  #peers = new Int32Array(1024)
  #causes = new Float64Array(1024)
  readonly #subjects: unknown[] = []

  constructor({ limit = 1_000_000, onSampling }: TraceOptions = {}) {
    this.limit = limit
    this.#eventSampler = new Downsampler(limit)
    this.#dropSampler = new Downsampler(limit)
    this.#reportSampler = new Downsampler(limit)
    this.#onSampling = onSampling
  }

  /** The total number of events, including any that were discarded. This is also the number of the latest event. */
  get length(): number {
    return this.#eventSampler.seen
  }

  /** True if no events, drops, or reports have been discarded. */
  get complete(): boolean {
    return [this.#eventSampler, this.#dropSampler, this.#reportSampler].every(({ stride }) => stride === 1)
  }

  /** A human-readable note about which events were kept, or `undefined` if all of them were. */
  get remark(): string | undefined {
    const { seen, prefixLength, stride } = this.#eventSampler
    if (stride === 1) return undefined
    return `the trace keeps the first ${prefixLength} of this run's ${seen} events, and 1 in ${stride} after that`
  }

  /** Returns true if the event with this number was kept. */
  has(number: number): boolean {
    return this.#eventSampler.indexOf(number) >= 0
  }

  /** Returns the event with this number, from 1 to `length`. Throws a RangeError if it was discarded. */
  event(number: number): TracedEvent {
    const i = this.#eventSampler.indexOf(number)
    if (i < 0) {
      throw new RangeError(`event ${number}: ${this.remark ?? `this trace has events 1 to ${this.length}`}`)
    }
    return this.#eventAt(i)
  }

  /** Iterates over the kept events in order. */
  *events(): Generator<TracedEvent> {
    for (let i = 0; i < this.#eventSampler.kept; i++) yield this.#eventAt(i)
  }

  /** Returns the causal chain that leads to an event, oldest first. The chain is cut short at a discarded event. */
  chain(number: number): TracedEvent[] {
    const chain: TracedEvent[] = []
    for (let next = number; next > 0 && (next === number || this.has(next));) {
      const event = this.event(next)
      chain.push(event)
      next = event.cause
    }
    return chain.reverse()
  }

  #eventAt(i: number): TracedEvent {
    const number = this.#eventSampler.numberAt(i)
    return {
      number,
      time: this.#times[i]!,
      kind: eventKinds[this.#kinds[i]!]!,
      node: this.#nodes[i]!,
      peer: this.#peers[i]!,
      subject: this.#subjects[i],
      cause: this.#causes[i]!,
    }
  }

  onEvent(
    _number: number,
    time: Millis,
    kind: EventKind,
    node: number,
    peer: number,
    subject: unknown,
    cause: number,
  ): void {
    if (!this.#eventSampler.offer(this.#compactEvents)) return
    const i = this.#eventSampler.kept - 1
    if (i === this.#times.length) this.#grow()
    this.#times[i] = time
    this.#kinds[i] = kindCode[kind]
    this.#nodes[i] = node
    this.#peers[i] = peer
    this.#causes[i] = cause
    this.#subjects[i] = subject
  }

  onDrop(time: Millis, from: number, to: number, message: Message, reason: string, cause: number): void {
    if (!this.#dropSampler.offer(() => compactList(this.#dropSampler, this.drops))) return
    this.drops.push({ time, from, to, message, reason, cause })
  }

  onReport(time: Millis, node: number, event: string, detail: Data | undefined, cause: number): void {
    if (!this.#reportSampler.offer(() => compactList(this.#reportSampler, this.reports))) return
    this.reports.push({ time, node, event, detail, cause })
  }

  readonly #compactEvents = (): void => {
    const lists = [this.#times, this.#kinds, this.#nodes, this.#peers, this.#causes, this.#subjects]
    for (const list of lists) this.#eventSampler.compact(list as { [index: number]: unknown })
    this.#subjects.length = this.#eventSampler.kept
    if (this.#eventSampler.stride === 2) this.#onSampling?.()
  }

  #grow(): void {
    const capacity = Math.min(2 * this.#times.length, Math.max(this.limit, 1024))
    const copyInto = <Column extends Float64Array | Int32Array | Uint8Array>(
      larger: Column,
      column: Column,
    ): Column => {
      larger.set(column)
      return larger
    }
    this.#times = copyInto(new Float64Array(capacity), this.#times)
    this.#kinds = copyInto(new Uint8Array(capacity), this.#kinds)
    this.#nodes = copyInto(new Int32Array(capacity), this.#nodes)
    this.#peers = copyInto(new Int32Array(capacity), this.#peers)
    this.#causes = copyInto(new Float64Array(capacity), this.#causes)
  }
}

function compactList(sampler: Downsampler, list: unknown[]): void {
  sampler.compact(list)
  list.length = sampler.kept
}
