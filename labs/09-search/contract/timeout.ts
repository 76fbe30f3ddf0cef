import { groupBy, type Millis, type TracedEvent, type TracedReport } from '@peerlab/engine'
import {
  fieldsOf,
  ms,
  numberParameter,
  show,
  violation,
  type Violation,
  type ViolationFacts,
} from '@peerlab/engine/judging'
import type { Delivery, Options, WalkEvidence, WalkProperty } from './evidence.ts'

interface SearchHistory {
  readonly id: string
  readonly timeoutMs: Millis
  /** The command and the checks, each of which starts the timeout anew. */
  readonly starts: readonly TracedEvent[]
  /** When the search times out unless it has a hit. */
  readonly due: Millis
  /** The first hit, if it arrived in time. */
  readonly hit: TracedEvent | undefined
  /** The search's `not-found` reports. */
  readonly reports: readonly TracedReport[]
}

const toleranceMs = 0.01

export const timesOutOnSchedule: WalkProperty = {
  title: 'a search with no hit times out options.patience after its last check',
  check(evidence) {
    const deliveriesById = groupBy(evidence.deliveries, ({ message }) => message.id)
    for (const search of evidence.deliveries.filter(({ message }) => message.type === 'search')) {
      const history = traceSearch(evidence, search, deliveriesById.get(search.message.id)!)
      const { hit, reports, due } = history
      const isRight = hit
        ? reports.length === 0
        : reports.length === 1 && Math.abs(reports[0]!.time - due) < toleranceMs
      if (!isRight) return wrongTimeout(evidence, history)
    }
    return undefined
  },
}

/** Explains a search that found nothing, if that's because its requester gave up too soon. */
export function findEarlyTimeout(evidence: WalkEvidence, search: Delivery): Violation | undefined {
  const history = traceSearch(
    evidence,
    search,
    evidence.deliveries.filter(({ message }) => message.id === search.message.id),
  )
  return history.reports.some(({ time }) => time < history.due - toleranceMs)
    ? wrongTimeout(evidence, history)
    : undefined
}

/**
 * Computes the same timeout that the scenario passes to the student's class: the longest possible gap between a
 * walker's checks with the requester. With a reverse path, it also allows for a hit to retrace the walk.
 */
function computePatience(evidence: WalkEvidence): Millis {
  const { steps, checkEvery, copying } = evidence.run.parameters as Options
  const returnHops = copying > 0 ? Math.min(steps, numberParameter(evidence, 'size')) : 0
  return (Math.min(steps, checkEvery) + 2 + returnHops) * 1.5 * numberParameter(evidence, 'latency') + 1
}

/** @param deliveries All deliveries with this search's ID. */
function traceSearch(evidence: WalkEvidence, search: Delivery, deliveries: readonly Delivery[]): SearchHistory {
  const { id } = search.message
  const { node } = search.event
  const timeoutMs = computePatience(evidence)
  const starts = [search.event]
  let hit: TracedEvent | undefined
  for (const { event, message } of deliveries) {
    if (event.node !== node || hit !== undefined || event.time > starts.at(-1)!.time + timeoutMs) continue
    if (message.type === 'check') starts.push(event)
    if (message.type === 'hit') hit = event
  }
  const reports = evidence.trace.reports.filter(
    (report) => report.event === 'not-found' && report.node === node && fieldsOf(report.detail).id === id,
  )
  return { id, timeoutMs, starts, due: starts.at(-1)!.time + timeoutMs, hit, reports }
}

function wrongTimeout(evidence: WalkEvidence, history: SearchHistory): Violation {
  const { id, hit, reports } = history
  const [first, second] = reports
  if (first === undefined)
    return violation('search/no-timeout', { fields: [], ...describeMissingTimeout(evidence, history) })
  if (hit !== undefined && hit.number <= first.cause) {
    return violation('search/timeout-after-hit', {
      should: `Node ${first.node} should cancel search ${id}'s timeout when its hit arrives`,
      but: "it later reported the search as 'not-found'",
      at: first.cause,
      report: 'not-found',
      mark: 'already found',
      related: [hit.number],
      fields: [],
      method: null,
    })
  }
  if (second !== undefined) {
    return violation('search/timeout-once', {
      should: `Node ${first.node} should report search ${id} as 'not-found' at most once`,
      but: `it did so ${reports.length} times`,
      at: second.cause,
      report: 'not-found',
      mark: 'reported again',
      related: [first.cause, evidence.trace.event(second.cause).cause],
      fields: [],
    })
  }
  return violation('search/timeout-time', { fields: [], state: [], ...describeWrongTime(history, first) })
}

function describeMissingTimeout(
  { trace, deliveries, reportedBy }: WalkEvidence,
  { id, timeoutMs, starts, due }: SearchHistory,
): ViolationFacts {
  const last = starts.at(-1)!
  const timer = [...trace.events()].find(
    ({ kind, node, time }) => kind === 'timer' && node === last.node && Math.abs(time - due) < toleranceMs,
  )
  if (timer !== undefined) {
    const [report] = reportedBy(timer.number)
    return {
      should: `Node ${last.node} should report search ${id} as 'not-found' when it times out`,
      but: report === undefined ? 'it reported nothing' : `it reported '${report.event}' with ${show(report.detail)}`,
      at: timer.number,
      report: report ?? 'not-found',
      related: [last.number],
      // The wrong ID may have come from the timer's name.
      method: report?.event === 'not-found' ? null : undefined,
    }
  }
  const overlapping = deliveries.find(
    ({ event, message }) =>
      event.node === last.node &&
      message.type === 'search' &&
      message.id !== id &&
      Math.abs(event.time - last.time) < timeoutMs,
  )
  return {
    should: `Node ${last.node} should give up search ${id} after ${ms(Math.round(timeoutMs))} (options.patience)`,
    but: "it never reported 'not-found'",
    cause: overlapping && 'Another search was running on this node at the same time.',
    at: last.number,
    due,
    timer: true,
    report: 'not-found',
    related: [overlapping?.event.number],
  }
}

/** Tells a timeout that a check didn't restart from one with the wrong delay. */
function describeWrongTime(
  { id, timeoutMs, starts }: SearchHistory,
  { node, time, cause }: TracedReport,
): ViolationFacts {
  const last = starts.findLast(({ number }) => number <= cause) ?? starts[0]!
  const stale = starts.find(
    (start) => start.number < last.number && Math.abs(start.time + timeoutMs - time) < toleranceMs,
  )
  if (stale !== undefined) {
    return {
      should: `Node ${node} should restart search ${id}'s timeout on each check`,
      but: 'it gave up at the earlier deadline',
      at: last.number,
      mark: 'timeout not restarted',
      related: [stale.number, cause],
      timer: true,
    }
  }
  const waitedMs = time - last.time
  return {
    should: `Node ${node} should wait ${ms(Math.round(timeoutMs))} (options.patience) after ${last.kind === 'message' ? 'a check' : 'starting a search'}`,
    but: `it gave up after ${ms(Math.round(waitedMs))}`,
    at: cause,
    report: 'not-found',
    mark: waitedMs < timeoutMs ? 'too early' : 'too late',
    timer: true,
    related: [last.number],
  }
}
