import type { Announce, QueuedEvent } from './queued-event.ts'
import { RadixHeap } from './radix-heap.ts'
import { SortedRun } from './sorted-run.ts'
import type { Micros } from './time.ts'

/** What an event in the queue is. The numbers enter the fingerprint: never renumber. */
export const eventKinds = ['start', 'message', 'timer', 'command', 'crash', 'restart', 'control'] as const
export type EventKind = (typeof eventKinds)[number]

/**
 * The kinds as numbers, for the arrays inside. The last two are the network's own: a packet that is still on its way, and
 * a message that comes as a packet; neither is dispatched under its own number.
 */
export const kindCode = {
  start: 0,
  message: 1,
  timer: 2,
  command: 3,
  crash: 4,
  restart: 5,
  control: 6,
  transit: 7,
  delivery: 8,
} as const

/**
 * Future events in the order (time, sequence number). An event waits in the cheapest place that keeps this order: in the
 * queue's own fields if it is due at once and no other is, in a sorted run if none there is due later, or else in a heap.
 *
 * The fields show the event that `pop` took out last, until the next `push`.
 */
export class EventQueue implements QueuedEvent {
  time: Micros = 0
  sequence = 0
  kind = 0
  node = -1
  peer = -1
  cause = 0
  subject: unknown = undefined

  #size = 0
  #nextSequence = 1
  #isNextInFields = false
  // Of two events with one time, that in the run is the older one: the other was added when the run had gone past that time.
  readonly #run: SortedRun
  readonly #heap: RadixHeap

  constructor(announce?: Announce) {
    this.#run = new SortedRun(announce)
    this.#heap = new RadixHeap(announce)
  }

  get size(): number {
    return this.#size
  }

  /** The time of the next event; Infinity when there is none. */
  get nextTime(): Micros {
    if (this.#isNextInFields) return this.time
    // Math.min would give small times as integers, and V8 would compile all code again when they pass 2^31.
    return this.#run.nextTime <= this.#heap.nextTime ? this.#run.nextTime : this.#heap.nextTime
  }

  /** Adds an event, not before the time of the last pop, and returns its sequence number. */
  push(time: Micros, kind: number, node: number, peer: number, cause: number, subject: unknown): number {
    if (time < this.time) throw new RangeError(`an event at ${time} µs: it is ${this.time} µs already`)
    const sequence = this.#nextSequence++
    this.#size++
    if (time === this.time && !this.#isNextInFields && time < this.#run.nextTime && time < this.#heap.nextTime) {
      this.#isNextInFields = true
      this.sequence = sequence
      this.kind = kind
      this.node = node
      this.peer = peer
      this.cause = cause
      this.subject = subject
    } else if (time >= this.#run.lastTime) this.#run.push(time, sequence, kind, node, peer, cause, subject)
    else this.#heap.push(time, sequence, kind, node, peer, cause, subject)
    return sequence
  }

  /** Puts the next event into the fields and leaves it in the queue. The clock stays. There must be one. */
  peek(): void {
    if (this.#isNextInFields) return
    if (this.#run.nextTime <= this.#heap.nextTime) this.#run.peek(this)
    else this.#heap.peek(this)
  }

  /** Takes out the next event, if it is due before or at `end`, and puts it into the fields. */
  pop(end: Micros = Infinity): boolean {
    const time = this.nextTime
    if (time > end || this.#size === 0) return false
    this.time = time
    this.#size--
    if (this.#isNextInFields) this.#isNextInFields = false
    else if (time === this.#run.nextTime) this.#run.pop(this)
    else this.#heap.pop(this)
    return true
  }

  /** A sequence number for an event that is dispatched at once and never waits here. */
  takeSequence(): number {
    return this.#nextSequence++
  }
}
