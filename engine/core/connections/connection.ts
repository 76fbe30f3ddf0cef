import type { Micros } from '../time.ts'
import type { Transit } from '../transit.ts'
import { segmentBytes, type CongestionWindow } from './congestion-window.ts'
import { Flow, type Clock, type SharedLink } from './shared-link.ts'

export interface ConnectionEnvironment extends Clock {
  readonly isUp: (node: number) => boolean
  /** Called once a message has left its sender, with the time at which its last byte reaches the receiver. */
  readonly onSent: (transit: Transit, arrival: Micros) => void
  readonly onDrop: (transit: Transit, reason: string) => void
}

/** The state that all of a node's connections share. */
export interface NetworkInterface {
  readonly uplink: SharedLink
  readonly downlink: SharedLink
  /** When the uplink can start another flight, in fractional microseconds. */
  nextTurn: number
}

/** A message that hasn't fully left its sender. */
export interface Transfer {
  readonly transit: Transit
  /** The sender's packet counter. */
  readonly number: number
  readonly latency: Micros
  readonly isUrgent: boolean
  /** Includes the flight in progress. */
  unsentBytes: number
}

/** One direction of a connection. It sends one message at a time, in flights as large as its window allows. */
export class Connection {
  readonly #sender: NetworkInterface
  readonly #receiver: NetworkInterface
  readonly #window: CongestionWindow
  readonly #environment: ConnectionEnvironment
  #queue: Transfer[] = []
  #flight: Flow | undefined = undefined
  #lastSentAt: Micros
  #lastArrival: Micros = 0

  constructor(
    sender: NetworkInterface,
    receiver: NetworkInterface,
    window: CongestionWindow,
    environment: ConnectionEnvironment,
  ) {
    this.#sender = sender
    this.#receiver = receiver
    this.#window = window
    this.#environment = environment
    this.#lastSentAt = environment.now()
  }

  get queuedBytes(): number {
    const sentBytes = this.#flight?.sentBytes(this.#environment.now()) ?? 0
    return this.#queue.reduce((sum, { unsentBytes }) => sum + unsentBytes, 0) - sentBytes
  }

  send(transfer: Transfer): void {
    // An urgent message waits only for the one being sent, and for earlier urgent ones.
    const position = transfer.isUrgent ? this.#queue.findIndex(({ isUrgent }, i) => i > 0 && !isUrgent) : -1
    if (position !== -1) this.#queue.splice(position, 0, transfer)
    else if (this.#queue.push(transfer) === 1) this.#drain()
  }

  /** Drops the matching messages, and returns how many there were. The one at position 0 is being sent. */
  drop(reason: string, matches: (transfer: Transfer, position: number) => boolean): number {
    if (this.#queue.length === 0) return 0
    const dropped = new Set(this.#queue.filter(matches))
    const isInterrupted = dropped.has(this.#queue[0]!)
    this.#queue = this.#queue.filter((transfer) => !dropped.has(transfer))
    for (const { transit } of dropped) this.#environment.onDrop(transit, reason)
    if (isInterrupted) this.#endFlight()
    return dropped.size
  }

  /** Drops every message and returns to slow start. */
  reset(reason: string): void {
    this.drop(reason, () => true)
    this.#window.reset()
  }

  #drain(): void {
    const now = this.#environment.now()
    while (this.#queue.length > 0) {
      const transfer = this.#queue[0]!
      const { bytes } = transfer.transit
      const isOnePacket = bytes <= segmentBytes
      const allowance = this.#window.allowance(now, now - this.#lastSentAt)
      if (allowance < (isOnePacket ? bytes : 1)) return this.#resumeAt(this.#window.roundEndsAt, () => this.#drain())
      if (!isOnePacket) return this.#sendFlight(transfer, Math.min(allowance, transfer.unsentBytes))
      this.#window.use(bytes, now)
      this.#finishMessage(this.#sender.uplink.carryPacket(bytes, now))
    }
  }

  /**
   * A sender emits a window's worth of segments back to back, so flights take turns to start. As a result, copies of a
   * message that fits in the window leave one after another, whereas copies of a much larger one leave side by side.
   */
  #sendFlight(transfer: Transfer, bytes: number): void {
    const sender = this.#sender
    const environment = this.#environment
    const turn = Math.max(environment.now(), sender.nextTurn)
    sender.nextTurn = turn + Math.min(bytes, this.#window.bytes) / sender.uplink.capacity
    this.#window.use(bytes, Math.ceil(turn))
    this.#resumeAt(Math.ceil(turn), () => {
      if (!environment.isUp(transfer.transit.to)) return this.reset('receiver down')
      this.#flight = new Flow(bytes, sender.uplink, this.#receiver.downlink, environment, () => {
        transfer.unsentBytes -= bytes
        if (transfer.unsentBytes === 0) this.#finishMessage(environment.now())
        this.#endFlight()
      })
      this.#flight.start()
    })
  }

  #endFlight(): void {
    this.#flight?.stop()
    this.#flight = undefined
    this.#lastSentAt = this.#environment.now()
    this.#drain()
  }

  /** Schedules the current message's next step, which is skipped if the message has been dropped by then. */
  #resumeAt(time: Micros, step: () => void): void {
    const [transfer] = this.#queue
    this.#environment.schedule(time, () => {
      if (this.#queue[0] === transfer) step()
    })
  }

  #finishMessage(departure: Micros): void {
    const { transit, latency } = this.#queue.shift()!
    // Most connections are idle, and an emptied array would keep its storage.
    if (this.#queue.length === 0) this.#queue = []
    this.#lastSentAt = departure
    this.#lastArrival = Math.max(this.#lastArrival, departure + latency)
    this.#environment.onSent(transit, this.#lastArrival)
  }
}
