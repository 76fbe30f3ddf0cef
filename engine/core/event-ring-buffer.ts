import type { PrefetchCallback, QueuedEvent } from './queued-event.ts'
import type { Micros } from './time.ts'

/** Each entry is laid out as three doubles followed by two 32-bit words. */
const doublesPerEntry = 4
const sequenceOffset = 1
const causeOffset = 2
const nodeAndKindOffset = 6
const peerOffset = 7

/** The number of events to prefetch at once, and also the initial capacity. It must be a power of two. */
const batchSize = 64

/**
 * A ring buffer for events that are added in time order and so need no sorting. That's the common case for timers that
 * share a period and for packets that share a latency.
 */
export class EventRingBuffer {
  /** The time of the next event, or `Infinity` if the buffer is empty. Treat this as read-only. */
  nextTime: Micros = Infinity
  /** The time of the most recently added event. Treat this as read-only. */
  lastTime: Micros = -Infinity
  /** Storing the prefetch checksum keeps the compiler from eliminating the reads. The value is never used. */
  prefetchChecksum = 0

  #float64 = new Float64Array(doublesPerEntry * batchSize)
  #int32 = new Int32Array(this.#float64.buffer)
  #subjects = new Array<unknown>(batchSize).fill(undefined)
  #head = 0
  #size = 0
  readonly #prefetch: PrefetchCallback | undefined
  readonly #upcoming = new Int32Array(batchSize)

  constructor(prefetch: PrefetchCallback | undefined) {
    this.#prefetch = prefetch
  }

  /** Adds an event. `time` can't be earlier than {@link lastTime}. */
  push(
    time: Micros,
    sequence: number,
    kind: number,
    node: number,
    peer: number,
    cause: number,
    subject: unknown,
  ): void {
    if (this.#size === this.#subjects.length) this.#grow()
    const index = (this.#head + this.#size) & (this.#subjects.length - 1)
    const at = index * doublesPerEntry
    const float64 = this.#float64
    float64[at] = time
    float64[at + sequenceOffset] = sequence
    float64[at + causeOffset] = cause
    this.#int32[2 * at + nodeAndKindOffset] = (node << 4) | kind
    this.#int32[2 * at + peerOffset] = peer
    this.#subjects[index] = subject
    if (this.#size++ === 0) this.nextTime = time
    this.lastTime = time
  }

  /** Reads the next event without removing it. The buffer must not be empty. */
  peek(into: QueuedEvent): void {
    const at = this.#head * doublesPerEntry
    into.sequence = this.#float64[at + sequenceOffset]!
    into.cause = this.#float64[at + causeOffset]!
    const nodeAndKind = this.#int32[2 * at + nodeAndKindOffset]!
    into.node = nodeAndKind >> 4
    into.kind = nodeAndKind & 15
    into.peer = this.#int32[2 * at + peerOffset]!
    into.subject = this.#subjects[this.#head]
  }

  /** Removes and reads the next event. The buffer must not be empty. */
  pop(into: QueuedEvent): void {
    this.peek(into)
    this.#subjects[this.#head] = undefined
    const head = (this.#head + 1) & (this.#subjects.length - 1)
    this.#head = head
    this.nextTime = --this.#size === 0 ? Infinity : this.#float64[head * doublesPerEntry]!
    if ((head & (batchSize - 1)) === 0 && this.#size >= batchSize) this.#prefetchUpcoming()
  }

  #prefetchUpcoming(): void {
    if (this.#prefetch === undefined) return
    for (let i = 0; i < batchSize; i++)
      this.#upcoming[i] = this.#int32[2 * (this.#head + i) * doublesPerEntry + nodeAndKindOffset]! >> 4
    this.prefetchChecksum = this.#prefetch(this.#upcoming, batchSize)
  }

  /**
   * Doubles the capacity. Copying the old contents into both halves keeps the events contiguous from the head, even if
   * they had wrapped around.
   */
  #grow(): void {
    const int32 = new Int32Array(2 * this.#int32.length)
    int32.set(this.#int32)
    int32.set(this.#int32, this.#int32.length)
    this.#int32 = int32
    this.#float64 = new Float64Array(int32.buffer)
    this.#subjects = this.#subjects.concat(this.#subjects)
  }
}
