import type { Announce, QueuedEvent } from './queued-event.ts'
import type { Micros } from './time.ts'

/** The fields of an entry: three doubles and two 32-bit words. */
const doubles = 4
const sequenceAt = 1
const causeAt = 2
const nodeAndKindAt = 6
const peerAt = 7

/** So many events are announced at once. A power of two, and the room at the beginning. */
const batch = 64

/**
 * Events that were added in the order in which they are due, as timers with one period and packets with one latency are. They
 * need no sorting: they wait in a ring buffer.
 */
export class SortedRun {
  /** The time of the next event; Infinity when there is none. Do not write. */
  nextTime: Micros = Infinity
  /** The time of the event that was added last: no earlier one may follow. Do not write. */
  lastTime: Micros = -Infinity
  /** Means nothing. It depends on all that was read ahead, or a compiler would leave the reading out. */
  readAhead = 0

  #float64 = new Float64Array(doubles * batch)
  #int32 = new Int32Array(this.#float64.buffer)
  #subjects = new Array<unknown>(batch).fill(undefined)
  #first = 0
  #size = 0
  readonly #announce: Announce | undefined
  readonly #soon = new Int32Array(batch)

  constructor(announce: Announce | undefined) {
    this.#announce = announce
  }

  /** Adds an event, not before {@link lastTime}. */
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
    const index = (this.#first + this.#size) & (this.#subjects.length - 1)
    const at = index * doubles
    const float64 = this.#float64
    float64[at] = time
    float64[at + sequenceAt] = sequence
    float64[at + causeAt] = cause
    this.#int32[2 * at + nodeAndKindAt] = (node << 4) | kind
    this.#int32[2 * at + peerAt] = peer
    this.#subjects[index] = subject
    if (this.#size++ === 0) this.nextTime = time
    this.lastTime = time
  }

  /** Reads the next event and leaves it here. There must be one. */
  peek(into: QueuedEvent): void {
    const at = this.#first * doubles
    into.sequence = this.#float64[at + sequenceAt]!
    into.cause = this.#float64[at + causeAt]!
    const nodeAndKind = this.#int32[2 * at + nodeAndKindAt]!
    into.node = nodeAndKind >> 4
    into.kind = nodeAndKind & 15
    into.peer = this.#int32[2 * at + peerAt]!
    into.subject = this.#subjects[this.#first]
  }

  /** Takes out the next event. There must be one. */
  pop(into: QueuedEvent): void {
    this.peek(into)
    this.#subjects[this.#first] = undefined
    const first = (this.#first = (this.#first + 1) & (this.#subjects.length - 1))
    this.nextTime = --this.#size === 0 ? Infinity : this.#float64[first * doubles]!
    if ((first & (batch - 1)) === 0 && this.#size >= batch) this.#announceSoon()
  }

  #announceSoon(): void {
    if (this.#announce === undefined) return
    for (let i = 0; i < batch; i++) this.#soon[i] = this.#int32[2 * (this.#first + i) * doubles + nodeAndKindAt]! >> 4
    this.readAhead = this.#announce(this.#soon, batch)
  }

  /** Doubles the room. The ring stands in it twice, so all events follow the first one without a gap. */
  #grow(): void {
    const int32 = new Int32Array(2 * this.#int32.length)
    int32.set(this.#int32)
    int32.set(this.#int32, this.#int32.length)
    this.#int32 = int32
    this.#float64 = new Float64Array(int32.buffer)
    this.#subjects = this.#subjects.concat(this.#subjects)
  }
}
