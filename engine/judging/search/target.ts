/** How a lab describes the runs to search, and the faults that its code has to tolerate. */
import type { Random } from '../../core/random.ts'
import type { Recorded } from '../../core/session.ts'
import type { Millis } from '../../core/time.ts'
import type { ActionInput } from '../../framework/define-scenario.ts'
import type { RunSpec } from '../../scenarios/run.ts'
import type { Draw } from '../draw.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import type { Property } from '../property.ts'
import type { CapturedMessage } from './mutations.ts'

export interface SearchTarget<E extends Evidence = Evidence> {
  /** The budget. Choose a number of runs that takes about ten seconds in the sandbox. */
  readonly runs: number
  /** The IDs of the tasks that `cases` asks about, because a student may not have done them. */
  readonly optional?: readonly string[]
  /** Called once per round, each time with another seed. Small runs make for short counterexamples. */
  cases(round: SearchRound): readonly SearchCase<E>[]
  /** Words a generator's action as a clause that can follow "If", such as `node 7 sends a forged block`. */
  readonly describe?: (action: Recorded<ActionInput>) => string | undefined
}

export interface SearchRound {
  /** The seed for this round's specs. */
  readonly seed: number
  /** For drawing network sizes and other parameters. */
  readonly random: Random
  /** For reusing a task's specs. It varies them as a hidden test would. */
  readonly draw: Draw
  /** Whether the code passes a task. Throws a RangeError unless the target lists it as `optional`. */
  readonly passes: (task: string) => boolean
}

/** List only properties that every correct design satisfies under the case's faults. */
export interface SearchCase<E extends Evidence = Evidence> {
  readonly spec: RunSpec
  /** The optional tasks without which this case is skipped. */
  readonly needs?: readonly string[]
  /** Checked in every run. */
  readonly safety: readonly Property<E>[]
  /** Checked only if every fault began by `faults.until`, and no message was forged. */
  readonly progress?: readonly Property<E>[]
  readonly faults?: AllowedFaults
  /** The lab's own attackers. Each returns actions to add to the spec, given the run without faults. */
  readonly generators?: readonly ((baseline: E, random: Random) => readonly Recorded<ActionInput>[])[]
  /** Selects the messages to replay, spoof, and corrupt. They also determine the senders and recipients. */
  readonly overhear?: (baseline: E) => readonly CapturedMessage[]
  /** Runs all nodes in one realm. */
  readonly together?: boolean
  /** The case's relative share of the budget, as a positive integer. Default: 1. */
  readonly weight?: number
}

export interface AllowedFaults {
  /** When faults stop. The run has to last long enough after this for the longest delay, and then for recovery. */
  readonly until: Millis
  /** The longest delay of a packet or its copy. Without it, no packet is delayed. */
  readonly delay?: Millis
  readonly drop?: boolean
  readonly duplicate?: boolean
  readonly crash?: AllowedCrashes | undefined
  /** Selects the packets that can be delayed, dropped, or duplicated. Default: all. */
  readonly affects?: (packet: SentPacket) => boolean
  /** The most faults in one run, for a protocol that may give up. Default: no limit. */
  readonly limit?: number
}

export interface AllowedCrashes {
  /** The longest time until the node restarts. */
  readonly downMs: Millis
  /** Default: every node that runs lab code. */
  readonly nodes?: readonly number[]
  /**
   * Also crashes inside a handler, just before and after each write. With `'only'`, no other crashes are tried. By
   * default, the handler finishes first.
   */
  readonly midHandler?: boolean | 'only'
}
