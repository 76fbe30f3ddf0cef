import type { Observer, Run } from '@peerlab/engine'
import { RunLog, type LogEntry } from './run-log.ts'
import { NondeterminismDetector, type NondeterministicCall } from './detect-nondeterminism.ts'

/** The first point at which two supposedly identical runs diverge. */
export interface RunDifference {
  /** The event's 1-based position in the run. */
  readonly event: number
  /** Simulated time in ms. */
  readonly time: number
  /** The node's index, or -1 if the event isn't associated with a node. */
  readonly node: number
  /** The event kind, or the effect that differs: send, drop, report, or error. */
  readonly kind: string
  readonly first: string
  readonly second: string
  readonly likelyCause: string
}

export interface Comparison {
  /** The first difference, or null if the runs were identical. */
  readonly difference: RunDifference | null
  /** Calls to real clocks and unseeded randomness, even those that didn't change the result. */
  readonly ambientCalls: readonly NondeterministicCall[]
}

export interface CompareOptions {
  /** The simulated time to stop at, in ms. By default, the runs go to completion. */
  readonly until?: number | undefined
  /** Called periodically, for progress reporting. */
  readonly onSlice?: (run: Run) => void
}

/** Must match the default slice of `Run.finish`, because the slice size affects where a scenario with `isOver` ends. */
const sliceEvents = 1000

/** Creates a run with the observers that `observe` returns. */
export type RunFactory = (observe: () => readonly Observer[]) => Run

/** Advances two runs in lockstep, one slice at a time, so that the logs stay small. */
export function compareRuns(makeFirst: RunFactory, makeSecond: RunFactory, options: CompareOptions = {}): Comparison {
  const { until, onSlice } = options
  const watch = new NondeterminismDetector()
  const first = new LoggedRun(makeFirst, watch)
  const second = new LoggedRun(makeSecond, watch)
  for (;;) {
    const isFirstDone = first.advance(until)
    const isSecondDone = second.advance(until)
    const mismatch = firstDifference(first.log.take(), second.log.take())
    const ambientCalls = [...watch.calls.values()]
    if (mismatch !== undefined) return { difference: toDifference(mismatch, ambientCalls), ambientCalls }
    if (isFirstDone && isSecondDone)
      return { difference: compareFingerprints(first, second, ambientCalls), ambientCalls }
    onSlice?.(first.run)
  }
}

class LoggedRun {
  readonly log = new RunLog()
  readonly run: Run
  readonly #watch: NondeterminismDetector
  #isDone = false

  constructor(make: RunFactory, watch: NondeterminismDetector) {
    this.#watch = watch
    this.run = watch.during(
      () => 0,
      () => make(() => [this.log]),
    )
  }

  /** Runs one slice. Returns true once the run has finished. */
  advance(until: number | undefined): boolean {
    if (this.#isDone) return true
    try {
      const bounds = { maxEvents: sliceEvents, slice: sliceEvents, ...(until === undefined ? {} : { until }) }
      this.#isDone =
        this.#watch.during(
          () => this.log.event,
          () => this.run.finish(bounds),
        ) !== 'events'
    } catch (error) {
      this.log.onError(error)
      this.#isDone = true
    }
    return this.#isDone
  }
}

type Pair = readonly [first: LogEntry | undefined, second: LogEntry | undefined]

function firstDifference(first: readonly LogEntry[], second: readonly LogEntry[]): Pair | undefined {
  const length = Math.max(first.length, second.length)
  for (let i = 0; i < length; i++) {
    if (!isSame(first[i], second[i])) return [first[i], second[i]]
  }
  return undefined
}

function isSame(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  if (a === undefined || b === undefined) return a === b
  return a.event === b.event && a.time === b.time && a.node === b.node && a.kind === b.kind && a.text === b.text
}

/**
 * Values can differ even if they serialize identically (-0, NaN), so we also compare fingerprints that include
 * payloads.
 */
function compareFingerprints(a: LoggedRun, b: LoggedRun, calls: readonly NondeterministicCall[]): RunDifference | null {
  const { simulation } = a.run.session
  const other = b.run.session
  const first = simulation.fingerprint
  const second = other.simulation.fingerprint
  if (first === second) return null
  const location = { event: simulation.events, time: simulation.lastEventTime, node: -1, kind: 'fingerprint' }
  return { ...location, first, second, likelyCause: likelyCause(calls) }
}

function toDifference([first, second]: Pair, calls: readonly NondeterministicCall[]): RunDifference {
  const { event, time, node, kind } = earlier(first, second)
  const sides = { first: describeEntry(first, event), second: describeEntry(second, event) }
  return { event, time, node, kind, ...sides, likelyCause: likelyCause(calls) }
}

/** One run may already be on the next event while the other is still producing effects, so report the earlier event. */
function earlier(first: LogEntry | undefined, second: LogEntry | undefined): LogEntry {
  if (first === undefined || second === undefined) return (first ?? second)!
  return second.event < first.event ? second : first
}

function describeEntry(entry: LogEntry | undefined, event: number): string {
  if (entry === undefined) return 'the run has ended'
  return entry.event === event ? entry.text : `no further effects in event ${event}`
}

function likelyCause(calls: readonly NondeterministicCall[]): string {
  if (calls.length === 0) {
    return (
      'The protocol keeps state outside its instance, such as in a module-level variable, so state leaks ' +
      'from one run into the next. Keep all state in the class.'
    )
  }
  const descriptions = calls.map(
    ({ name, replacement, event }) => `${name} (first called in event ${event}; use ${replacement} instead)`,
  )
  return `The protocol uses a source of nondeterminism: ${descriptions.join(', ')}.`
}
