import type { Message } from '../../core/data.ts'
import type { EventKind } from '../../core/event-queue.ts'
import type { Observer } from '../../core/observer.ts'
import type { Millis } from '../../core/time.ts'

/** A packet's end-to-end trip through the router. A time is null if that event hasn't happened. */
export interface Journey {
  readonly from: number
  readonly message: Message
  readonly sent: Millis
  /** When the packet reached the router. */
  passed: Millis | null
  arrived: Millis | null
  lost: Millis | null
}

/** Caps the number of stored journeys, since a view couldn't display more. */
const maxJourneys = 20_000

/** Joins the two legs of each routed packet, so that views can draw it from end to end. */
export class Journeys implements Observer {
  readonly all: Journey[] = []
  /** The packet that just arrived, so that the receiver's reports can be attributed to it. */
  latest: Journey | undefined
  readonly #router: number
  readonly #shouldTrack: (message: Message) => boolean
  /** Packets in flight, keyed by the sequence number of their current leg. */
  readonly #legs = new Map<number, Journey>()
  /** The packet that the router is currently handling. */
  #forwarding: Journey | undefined

  constructor(router: number, shouldTrack: (message: Message) => boolean) {
    this.#router = router
    this.#shouldTrack = shouldTrack
  }

  onEvent(
    _number: number,
    time: Millis,
    kind: EventKind,
    node: number,
    _peer: number,
    _subject: unknown,
    _cause: number,
    sequence: number,
  ): void {
    this.#forwarding = undefined
    this.latest = undefined
    const journey = kind === 'message' ? this.#legs.get(sequence) : undefined
    if (journey === undefined) return
    this.#legs.delete(sequence)
    if (node === this.#router) {
      journey.passed = time
      this.#forwarding = journey
    } else {
      journey.arrived = time
      this.latest = journey
    }
  }

  onSend(
    time: Millis,
    from: number,
    _to: number,
    message: Message,
    _arrival: Millis,
    _cause: number,
    sequence: number,
  ): void {
    const journey = from === this.#router ? this.#forwarding : this.#begin(time, from, message)
    if (journey !== undefined) this.#legs.set(sequence, journey)
  }

  onDrop(
    time: Millis,
    from: number,
    _to: number,
    message: Message,
    _reason: string,
    _cause: number,
    sequence: number,
  ): void {
    // A sequence number of 0 means that the packet was dropped before it was sent.
    const isNew = sequence === 0 && from !== this.#router
    const journey = isNew
      ? this.#begin(time, from, message)
      : (this.#legs.get(sequence) ?? (from === this.#router ? this.#forwarding : undefined))
    if (journey !== undefined) journey.lost = time
    this.#legs.delete(sequence)
  }

  #begin(sent: Millis, from: number, message: Message): Journey | undefined {
    if (this.all.length >= maxJourneys || !this.#shouldTrack(message)) return undefined
    const journey: Journey = { from, message, sent, passed: null, arrived: null, lost: null }
    this.all.push(journey)
    return journey
  }
}
