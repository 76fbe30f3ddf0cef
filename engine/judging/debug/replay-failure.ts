import type { Finding } from '../contract.ts'
import { evidenceOf, failureIn, recordRun, type Evidence } from '../evidence.ts'
import { TimerLog, type TimerRecord } from '../history/timer-log.ts'
import { forwardTo } from '../subject/forward.ts'
import { mergeZeroDelayTimers } from '../subject/merge-timers.ts'
import { substituteWith } from '../subject/subject-protocol.ts'
import type { Effect, FieldLookup, NodeEvent, NodeSetup, Subject } from '../subject/subject.ts'
import { locateHandler, type FailureLocation } from './locate-failure.ts'
import type { SubjectOperation, SubjectRecorder } from './subject-recorder.ts'

interface TracedHandler {
  readonly kind: NodeEvent['kind']
  readonly effects: readonly Effect[]
  readonly lookups: readonly FieldLookup[]
}

/** A failing run, repeated until shortly after the failure. */
export interface Replay {
  readonly evidence: Evidence
  /** The name of the class under test. */
  readonly class: string
  readonly location: FailureLocation
  /** The number of the event at `location`, or undefined if the failure is about the whole run. */
  readonly event: number | undefined
  /** The handlers that the finding points at, by event number. Their effects have stack traces. */
  readonly handlers: ReadonlyMap<number, TracedHandler>
  readonly operations: readonly SubjectOperation[]
  /** The number of the event during which each operation ran. */
  readonly events: readonly number[]
  readonly timers: readonly TimerRecord[]
}

export interface ReplayOptions {
  /** The nodes that the check created. */
  readonly setups: readonly NodeSetup[]
  /** Ends the replay of a run that the check had to stop. */
  readonly maxOperations: number
  /** Whether to fill in `handlers`. */
  readonly withHandlers: boolean
}

/** A replay advances in batches of this many events, so that it stops soon after the failure. */
const eventsPerBatch = 20

/** Ends a replay in which only the scenario's own nodes are still active. */
const maxReplayEvents = 500_000

/** @param recorder Wraps a fresh instance of the code under test. */
export function replayFailure(finding: Finding, recorder: SubjectRecorder, options: ReplayOptions): Replay {
  const { setups, maxOperations, withHandlers } = options
  const { operations } = recorder
  const subject = finding.hasMergedTimers ? mergeZeroDelayTimers(recorder.subject) : recorder.subject
  const packet = finding.focus?.packet
  const marked = (typeof packet === 'object' ? packet.cause : undefined) ?? finding.event ?? finding.focus?.thrownIn
  const handlers = new Map<number, TracedHandler>()
  const timers = new TimerLog()
  const deliver: Subject['deliver'] = (node, event) => {
    const isMarked = withHandlers && trace.length === marked
    const reply = subject.deliver(node, isMarked ? { ...event, withStacks: true } : event)
    const { effects = [], lookups = [] } = reply
    if (isMarked) handlers.set(marked, { kind: event.kind, effects, lookups })
    timers.onHandled(trace.length, node, event, effects)
    return reply
  }
  const className = setups[0]!.class
  const createNode = substituteWith({ ...forwardTo(subject), deliver }, { class: className })
  // An author's check may override options by wrapping the subject, and then describes them in `call`.
  const overrides = finding.call === undefined ? [] : setups
  const record = recordRun(finding.spec, (host, setup) =>
    createNode(host, { ...setup, options: (overrides.find(({ node }) => node === setup.node) ?? setup).options }),
  )
  const { run, trace } = record
  const { simulation } = run.session
  const isCrash = finding.kind === 'crashed'
  const { due = 0, related = [], isStalled } = finding.focus ?? {}
  const needsWholeRun = isCrash || isStalled === true || finding.why.length === 0
  const lastStep = needsWholeRun ? Infinity : Math.max(...finding.why.map(({ time }) => time))
  const lastEvent = Math.max(...[marked, ...related].map((event) => event ?? 0))
  const events: number[] = []
  const onSlice = (): void => {
    while (events.length < operations.length) events.push(trace.length)
  }
  const failure = failureIn(() => {
    while (run.finish({ maxEvents: eventsPerBatch, slice: 1, onSlice }) === 'events') {
      onSlice()
      if (simulation.now > Math.max(lastStep, due) && trace.length >= lastEvent) break
      if (operations.length > maxOperations || simulation.events > maxReplayEvents) break
    }
  })
  onSlice()
  const location: FailureLocation =
    isCrash && failure !== undefined
      ? { index: operations.length - 1, reason: 'threw' }
      : locateHandler(finding, operations, trace, events)
  const event = location.reason === 'start' ? undefined : events[location.index]
  return {
    evidence: evidenceOf({ ...record, changes: [], failure }),
    class: className,
    location,
    event,
    handlers,
    operations,
    events,
    timers: timers.records,
  }
}
