import { exponential } from '../core/distributions.ts'
import { checkNumber } from '../core/validation.ts'
import type { Host } from '../core/host.ts'
import type { Message } from '../core/data.ts'
import { maxMillis, type Millis } from '../core/time.ts'

/**
 * How a {@link RepeatingTimer} schedules its ticks.
 *
 * - `rounds`: All nodes tick together at multiples of the period, and act only on what they knew at the start of the
 *   round. This is the synchronous model used in papers, and it requires packets to arrive within their round.
 * - `periodic`: Each node ticks once per period, at its own random phase. This is how real networks behave.
 * - `poisson`: Intervals are exponentially distributed, with the period as their mean. This is what differential
 *   equation models assume.
 */
export type Timing = 'rounds' | 'periodic' | 'poisson'

/** Options for {@link RepeatingTimer}. */
export interface RepeatingTimerOptions {
  /** The mean time between ticks in milliseconds. It must be positive. */
  readonly period: Millis
  readonly timing: Timing
}

/**
 * A repeating timer. Call {@link start} to schedule the first tick, and call {@link next} from your `onTimer` handler
 * to continue or stop.
 */
export class RepeatingTimer {
  readonly #host: Host<Message>
  readonly #timerName: string
  readonly #periodMs: Millis
  readonly #timing: Timing
  #isRunning = false

  constructor(host: Host, name: string, { period, timing }: RepeatingTimerOptions) {
    this.#host = host
    this.#timerName = name
    this.#periodMs = checkNumber('period', period, { min: 0.001, max: maxMillis })
    this.#timing = timing
  }

  /** @internal Shows this object's state to the debugger and the growth check. */
  'peerlab:privateFields'(): object {
    return { '#isRunning': this.#isRunning }
  }

  /** Schedules the first tick. Does nothing if the timer is already running. */
  start(): void {
    if (this.#isRunning) return
    this.#isRunning = true
    const { random } = this.#host
    this.#scheduleTick(this.#timing === 'periodic' ? random.next() * this.#periodMs : this.#nextIntervalMs())
  }

  /** Call this from `onTimer`. It schedules another tick if `moreToDo` is true, and otherwise stops until `start`. */
  next(moreToDo: boolean): void {
    this.#isRunning = false
    if (!moreToDo) return
    this.#isRunning = true
    this.#scheduleTick(this.#nextIntervalMs())
  }

  /**
   * Returns true if the node may act on information that it received at time `since`. With `rounds` timing, the
   * information must have arrived before the current round began. With other timings, this is always true.
   */
  knewBefore(since: Millis): boolean {
    return this.#timing !== 'rounds' || since < Math.floor(this.#host.now / this.#periodMs) * this.#periodMs
  }

  #nextIntervalMs(): Millis {
    if (this.#timing === 'periodic') return this.#periodMs
    if (this.#timing === 'poisson') return exponential(this.#host.random, this.#periodMs)
    const { now } = this.#host
    return (Math.floor(now / this.#periodMs) + 1) * this.#periodMs - now
  }

  #scheduleTick(delay: Millis): void {
    this.#host.setTimer(this.#timerName, delay)
  }
}
