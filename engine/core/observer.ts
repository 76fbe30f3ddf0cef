import type { Data, Message } from './data.ts'
import type { EventKind } from './event-queue.ts'
import type { Millis } from './time.ts'

/**
 * Receives a simulation's events, packets, drops, and reports in order. Charts, traces, and checks are all observers.
 * An observer must not modify the simulation or the values that it receives.
 *
 * In every callback, `cause` is the number of the event whose handler triggered the action.
 */
export interface Observer {
  /**
   * Called just before an event is handled.
   *
   * @param number the event's position in the run, starting at 1
   * @param peer the sender if the event is a message, or -1 otherwise
   * @param subject the message, timer name, command, or control label
   * @param sequence for a message, the same value that was passed to {@link onSend}
   */
  onEvent?(
    number: number,
    time: Millis,
    kind: EventKind,
    node: number,
    peer: number,
    subject: unknown,
    cause: number,
    sequence: number,
  ): void
  /** Called after an event has been handled, unless its handler threw. */
  afterEvent?(): void
  /**
   * Called when no more events are due at the current time, just before the clock moves to `time`. The clock crosses a
   * long pause in several moves, so that a value which depends on the time can be sampled along the way.
   */
  beforeClockMoves?(time: Millis): void
  /**
   * Called when a packet, or a duplicate of one, enters the network.
   *
   * @param arrival the expected arrival time, excluding any queuing at the receiver's downlink or inbox. The packet is
   * dropped if the receiver is down at that time. In the connection model, this is only a lower bound, because the time
   * that a transfer takes depends on later traffic.
   * @param sequence identifies the packet in the matching `onEvent` or `onDrop` call
   */
  onSend?(
    time: Millis,
    from: number,
    to: number,
    message: Message,
    arrival: Millis,
    cause: number,
    sequence: number,
  ): void
  /**
   * Called when a packet is dropped.
   *
   * @param reason a rule's name or a built-in reason, such as `receiver down` or `no such address` (where `to` is -1)
   * @param sequence the value that was passed to {@link onSend}, or 0 if the packet never entered the network
   */
  onDrop?(
    time: Millis,
    from: number,
    to: number,
    message: Message,
    reason: string,
    cause: number,
    sequence: number,
  ): void
  /** Called when a protocol calls `host.report`. */
  onReport?(time: Millis, node: number, event: string, detail: Data | undefined, cause: number): void
}

/** A simulation's observers. A change replaces the list, so it can't disturb a loop that's notifying them. */
export class Observers {
  list: readonly { readonly observer: Observer }[] = []

  add(observer: Observer): () => void {
    const subscription = { observer }
    this.list = [...this.list, subscription]
    return () => {
      subscription.observer = {} // A loop over the old list may still reach it.
      this.list = this.list.filter((each) => each !== subscription)
    }
  }
}
