/** The standard soak tests. Each one turns a lab's {@link Workload} into a timeline that exposes one class of bug. */
import type { Millis } from '../../core/time.ts'
import type { RunSpec } from '../../scenarios/run.ts'
import type { Evidence } from '../evidence.ts'
import type { Property } from '../judge.ts'
import { Schedule, type Operation, type Phase } from './schedule.ts'

/** A lab's configuration for a soak test. */
export interface Workload<E extends Evidence> {
  /**
   * The base run, which should have little or no background traffic. Its `duration` is measured from the last
   * operation.
   */
  readonly spec: RunSpec
  /** Checked over the whole run, after the lab's `always` properties. */
  readonly properties: readonly Property<E>[]
  /** A plural noun for the operations, such as `rumors`. It appears in failure messages. */
  readonly unit: string
  readonly operation: Operation
  /** The time between operations. */
  readonly every: Millis
  /** The time that correct code needs to finish the work that an operation causes. */
  readonly settle: Millis
  /** The nodes to restart and measure. Default: node 0. */
  readonly nodes?: readonly number[]
  /** The run ends early, without failing, after this many events between phases. Default: 3000. */
  readonly maxIdleEvents?: number
}

/** A soak test that's ready to run. For a custom timeline, build `phases` with a {@link Schedule}. */
export interface Soak<E extends Evidence> extends Omit<Workload<E>, 'operation' | 'every'> {
  readonly phases: readonly Phase[]
  /**
   * Requires the nodes' state to stop growing. State is measured at the start of every phase except the first, and at
   * the end of the run.
   */
  readonly growth?: { readonly rule: string }
  /**
   * The same operations without the condition that the notes in `phases` blame, such as a large clock. If the code fails
   * this timeline in the same way, that failure is reported instead.
   */
  readonly control?: readonly Phase[]
}

export interface VolumeOptions {
  /** The total number of new operations. */
  readonly operations: number
  /** The README's limits: a node must remember the last `count` operations, each for `time`. */
  readonly remembers?: {
    readonly count: number
    readonly time: Millis
    /** Tests whether the node remembers operation `$n`. Default: the operation itself. */
    readonly probe?: Operation
  }
}

const probesPerRound = 64

/**
 * Runs thousands of operations without a restart, and repeats earlier ones at all distances up to the README's limits.
 * This catches caches that are too small or expire too early, counters that wrap, and slots that leak.
 */
export function volumeSoak<E extends Evidence>(workload: Workload<E> & VolumeOptions): Soak<E> {
  const { operation, operations, every, remembers, unit } = workload
  const schedule = new Schedule()
  if (remembers === undefined) return { ...workload, phases: schedule.run(operation, operations, every).phases }
  const { count, time, probe = operation } = remembers
  const limits = `A node must remember the last ${count} ${unit} for ${inWords(time)}`
  const probeLast = (distance: number, when = ''): void => {
    const { next } = schedule
    const stride = Math.ceil(distance / probesPerRound)
    const times = Math.ceil(distance / stride)
    const note = (n: number): string =>
      `The test came back to this one${when}, with ${next - 1 - n} newer ${unit} in between. ${limits}`
    schedule.add({ operation: probe, times, every, n: next - distance + (times - 1) * stride, by: -stride, note })
  }
  // Probes reorder an LRU cache, so later rounds leave room for the entries that the previous round refreshed.
  const laterDistance = Math.max(count - probesPerRound, Math.ceil(count / 2))
  let oldestAt = schedule.now
  while (schedule.next < operations) {
    const isFirst = schedule.next === 0
    const times = Math.min(operations - schedule.next, isFirst ? count : Math.ceil(count / 2))
    oldestAt = schedule.now - (isFirst ? 0 : (count - times + 2 * probesPerRound) * every)
    schedule.run(operation, times, every)
    probeLast(isFirst ? times : laterDistance)
  }
  const idle = oldestAt + 0.95 * time - schedule.now - probesPerRound * every
  if (idle > 0) {
    schedule.wait(idle)
    probeLast(Math.min(operations, laterDistance), ` after almost ${inWords(time)}`)
  }
  return { ...workload, phases: schedule.phases }
}

export interface RetentionOptions {
  readonly remembers: NonNullable<VolumeOptions['remembers']>
  /** How long the node stays up. */
  readonly uptime: Millis
}

const operationsPerWindow = 3

/**
 * Runs a trickle of operations, and repeats each one just before the node may forget it. This catches a cache that's
 * cleared periodically, or that expires entries too early but only when it adds a new one.
 */
export function retentionSoak<E extends Evidence>(workload: Workload<E> & RetentionOptions): Soak<E> {
  const { operation, every, remembers, uptime, unit } = workload
  const { time, probe = operation } = remembers
  const note = (): string => `This test repeats old ${unit}. A node must remember each one for ${inWords(time)}`
  const gap = (0.99 * time - every) / operationsPerWindow
  const schedule = new Schedule()
  while (schedule.now < uptime) {
    const n = schedule.next - operationsPerWindow
    const nextAt = schedule.now + gap
    schedule.run(operation, 1, every)
    if (n >= 0) schedule.add({ operation: probe, times: 1, every, n, by: -1, note })
    schedule.wait(nextAt - schedule.now)
  }
  return { ...workload, phases: schedule.phases }
}

export interface ClockOptions {
  /** The number of operations in each burst. */
  readonly burst: number
  /**
   * The longest time that the nodes stay up while idle. Default: 26 days. Lower this limit if the protocol sends
   * packets while idle, or if correct code may loop over the elapsed time.
   */
  readonly maxIdle?: Millis
}

const minute = 60_000
const day = 86_400_000

const overflows = [
  [2 ** 31 / 1000, '2^31 microseconds'],
  [2 ** 32 / 1000, '2^32 microseconds'],
  [2 ** 31, '2^31 milliseconds'],
  [2 ** 32, '2^32 milliseconds'],
] as const

/**
 * Restarts the nodes four times, runs a burst across each time at which a 32-bit clock overflows, and then leaves them
 * idle for longer and longer between bursts. This catches truncated timestamps and code that doesn't resume its work.
 */
export function clockSoak<E extends Evidence>(workload: Workload<E> & ClockOptions): Soak<E> {
  const { operation, every, settle, burst, maxIdle = 26 * day, nodes = [0] } = workload
  const schedule = new Schedule().run(operation, burst, every).wait(settle)
  const control = new Schedule().run(operation, burst, every).wait(settle)
  const restarted = 'The node had just restarted'
  for (const [time, name] of overflows) {
    const note = `${restarted}. The clock was near ${name}, where a time in 32 bits overflows.`
    control
      .restartAt(control.now + 1000, nodes)
      .run(operation, burst, every, () => restarted)
      .wait(settle)
    schedule
      .restartAt(time - (burst * every) / 2, nodes)
      .run(operation, burst, every, () => note)
      .wait(settle)
  }
  for (const idle of [2 * minute, 40 * minute, 75 * minute, 26 * day].filter((time) => time <= maxIdle))
    schedule
      .wait(idle)
      .run(operation, burst, every, () => `The node had been idle for ${inWords(idle)} before this burst`)
      .wait(settle)
  return { ...workload, phases: schedule.phases, control: control.phases }
}

export interface GrowthOptions {
  /** The total number of operations. The first third is a warm-up, in which the state may grow. */
  readonly operations: number
  /**
   * The README's rule against keeping state for these operations. In failure messages, it follows the word "expected".
   */
  readonly rule: string
}

/**
 * Runs three rounds of operations that a node has no reason to remember once `settle` has passed, and requires that its
 * memory, storage, and timers stop growing.
 */
export function growthSoak<E extends Evidence>(workload: Workload<E> & GrowthOptions): Soak<E> {
  const { operation, operations, every, settle, rule } = workload
  const schedule = new Schedule()
  for (let round = 0; round < 3; round++) schedule.run(operation, Math.ceil(operations / 3), every).wait(settle)
  return { ...workload, phases: schedule.phases, growth: { rule } }
}

/** Formats a duration in the largest unit for which the value is at least 2. */
export function inWords(time: Millis): string {
  const units = [
    [day, 'days'],
    [60 * minute, 'hours'],
    [minute, 'minutes'],
    [1000, 'seconds'],
  ] as const
  const [length, name] = units.find(([each]) => time >= 2 * each) ?? [1, 'ms']
  return `${Math.round(time / length)} ${name}`
}
