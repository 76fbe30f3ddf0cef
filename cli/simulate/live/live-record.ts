import {
  Trace,
  type Data,
  type EventKind,
  type Message,
  type Millis,
  type Observer,
  type Run,
  type WirePacket,
} from '@peerlab/engine'
import { Spread } from '@peerlab/engine/measures'
import { evidenceOf, type Evidence, type SentPacket } from '@peerlab/engine/judging'

/** All that happened in a live run, written down as a judged simulation is: so the contract's properties can look at it. */
export class LiveRecord implements Observer {
  readonly trace = new Trace()
  readonly spread: Spread
  readonly #sent: SentPacket[] = []
  readonly #arrivals: { readonly time: Millis; readonly latency: Millis }[] = []

  constructor(size: number) {
    this.spread = new Spread(size)
  }

  /** When the last event was handled, in ms. */
  get lastEventTime(): Millis {
    return this.trace.length === 0 ? 0 : this.trace.event(this.trace.length).time
  }

  /**
   * How long messages were on their way, in ms, without the time that a line of limited bandwidth takes for them. For those
   * that arrived while the last rumor spread: what comes earlier or later says nothing about that curve. Where there are no
   * rumors, for all messages.
   */
  latencies(): readonly Millis[] {
    const { published = 0, times } = this.spread.latest ?? {}
    const end = times?.reduce((last, time) => (time > last ? time : last), 0) ?? Infinity
    return this.#arrivals.filter(({ time }) => time >= published && time <= end).map(({ latency }) => latency)
  }

  /** A packet has come over its connection. */
  onArrival(time: Millis, { departure }: WirePacket): void {
    this.#arrivals.push({ time, latency: time - departure })
  }

  onEvent(
    number: number,
    time: Millis,
    kind: EventKind,
    node: number,
    peer: number,
    subject: unknown,
    cause: number,
  ): void {
    this.trace.onEvent(number, time, kind, node, peer, subject, cause)
    this.spread.onEvent(number, time, kind, node, peer, subject)
  }

  onSend(time: Millis, from: number, to: number, message: Message, _arrival: Millis, cause: number): void {
    this.#sent.push({ time, from, to, message, cause })
  }

  onDrop(
    time: Millis,
    from: number,
    to: number,
    message: Message,
    reason: string,
    cause: number,
    sequence: number,
  ): void {
    this.trace.onDrop(time, from, to, message, reason, cause)
    // What never got on its way was sent all the same; the rest was told in onSend.
    if (sequence === 0) this.#sent.push({ time, from, to, message, cause })
  }

  onReport(time: Millis, node: number, event: string, detail: Data | undefined, cause: number): void {
    this.trace.onReport(time, node, event, detail, cause)
    this.spread.onReport(time, node, event, detail)
  }

  /** What the contract's properties look at. */
  evidence(run: Run): Evidence {
    return evidenceOf({ spec: run.spec, run, trace: this.trace, sent: this.#sent, changes: [], failure: undefined })
  }
}
