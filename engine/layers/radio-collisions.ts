import { pass, type Packet, type Rule, type Verdict } from '../core/rules.ts'
import type { Millis } from '../core/time.ts'

interface Signal {
  readonly channel: number
  readonly until: Millis
  hasCollided: boolean
}

/**
 * Models collisions on a shared radio medium. If two frames overlap at a receiver on the same channel, however briefly,
 * both are lost. There's no capture effect, so a stronger signal never survives a collision.
 *
 * This is a {@link Rule} so that it sees every transmission, but it doesn't drop packets itself. Call {@link isClear}
 * when a frame ends to find out whether it collided.
 */
export class Air implements Rule {
  readonly name = 'air'
  readonly #channelOf: (packet: Packet) => number
  readonly #airtimeMs: Millis
  /** The frames at each receiver, keyed by sender. A radio can only transmit one frame at a time. */
  readonly #signals = new Map<number, Map<number, Signal>>()

  constructor(timeOnAir: Millis, channelOf: (packet: Packet) => number) {
    this.#airtimeMs = timeOnAir
    this.#channelOf = channelOf
  }

  judge(packet: Packet): Verdict {
    const { from, to, time } = packet
    const signalsBySender = this.#signals.get(to) ?? new Map<number, Signal>()
    this.#signals.set(to, signalsBySender)
    const signal = { channel: this.#channelOf(packet), until: time + this.#airtimeMs, hasCollided: false }
    for (const [sender, other] of signalsBySender) {
      if (other.until < time) signalsBySender.delete(sender)
      else if (other.until > time && other.channel === signal.channel) {
        signal.hasCollided = true
        other.hasCollided = true
      }
    }
    signalsBySender.set(from, signal)
    return pass
  }

  /** Returns true if the frame from `from` that has just ended reached `to` without a collision. */
  isClear(from: number, to: number): boolean {
    return this.#signals.get(to)?.get(from)?.hasCollided === false
  }
}
