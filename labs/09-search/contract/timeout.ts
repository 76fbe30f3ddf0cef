import { groupBy, type Millis, type TracedReport } from '@peerlab/engine'
import { brokenRule, fieldsOf, ms, numberParameter, show, type Violation } from '@peerlab/engine/judging'
import type { Delivery, Options, WalkEvidence, WalkProperty } from './evidence.ts'

interface SearchHistory {
  readonly id: string
  readonly node: number
  readonly patience: Millis
  /** The search's `not-found` reports. */
  readonly reports: readonly TracedReport[]
  /** The search's command and its messages to any node, before and after the first of those reports. */
  readonly before: readonly Delivery[]
  readonly after: readonly Delivery[]
}

const toleranceMs = 0.01

export const givesUpInTime: WalkProperty = {
  title: 'a search with no hit gets one not-found, soon after its last walker has ended',
  check(evidence) {
    const deliveriesById = groupBy(evidence.deliveries, ({ message }) => message.id)
    for (const search of evidence.deliveries.filter(({ message }) => message.type === 'search')) {
      const history = traceSearch(evidence, search, deliveriesById.get(search.message.id)!)
      const violation = findSecondResult(history) ?? findAbandonedWalker(history) ?? findLongWait(evidence, history)
      if (violation !== undefined) return violation
    }
    return undefined
  },
}

/** Explains a search that found nothing, if that's because its requester gave up too soon. */
export function findEarlyTimeout(evidence: WalkEvidence, search: Delivery): Violation | undefined {
  const deliveries = evidence.deliveries.filter(({ message }) => message.id === search.message.id)
  return findAbandonedWalker(traceSearch(evidence, search, deliveries))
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
  const reports = evidence.trace.reports.filter(
    (report) => report.event === 'not-found' && report.node === node && fieldsOf(report.detail).id === id,
  )
  const before = deliveries.filter(({ event }) => event.number <= (reports[0]?.cause ?? Infinity))
  return { id, node, patience: computePatience(evidence), reports, before, after: deliveries.slice(before.length) }
}

function findHit({ before }: SearchHistory): Delivery | undefined {
  return before.find(({ message, isOpen }) => message.type === 'hit' && isOpen)
}

function findSecondResult(history: SearchHistory): Violation | undefined {
  const { id, node, reports } = history
  const hit = findHit(history)
  const extra = reports[hit ? 0 : 1]
  if (extra === undefined) return undefined
  return brokenRule(hit ? 'search/timeout-after-hit' : 'search/timeout-once', {
    should: `Node ${node} should give search ${id} only one result`,
    but: `it reported 'not-found' ${hit ? 'after a hit' : `${reports.length} times`}`,
    at: extra.cause,
    report: 'not-found',
    mark: hit ? 'already found' : 'reported again',
    related: [hit?.event.number ?? reports[0]!.cause],
    shows: [hit ? 'background' : 'line'],
  })
}

/** A requester can't know about a walker that stays silent for longer than `patience`, so that one doesn't count. */
function findAbandonedWalker({ id, node, patience, reports, before, after }: SearchHistory): Violation | undefined {
  const [report] = reports
  const [next] = after
  const { event: sign } = before.findLast(({ message, isOpen }) => message.type === 'check' && isOpen) ?? before[0]!
  if (!report || !next || next.event.time > sign.time + patience - toleranceMs) return undefined
  const waited = `${ms(Math.round(report.time - sign.time))} after ${sign.kind === 'message' ? 'a check' : 'the start'}`
  return brokenRule('search/timeout-early', {
    should: `Node ${node} should keep search ${id} active while a walker is still out`,
    but: `it gave up ${waited}`,
    note: `A ${next.message.type} of that search reached node ${next.event.node} afterward.`,
    at: report.cause,
    report: 'not-found',
    mark: 'too early',
    timer: true,
    related: [sign.number],
    shows: ['line'],
  })
}

function findLongWait({ trace, run }: WalkEvidence, history: SearchHistory): Violation | undefined {
  const { id, node, patience, reports, before } = history
  const [report] = reports
  const hit = findHit(history)
  const endTime = hit?.event.time ?? report?.time ?? run.session.simulation.now
  const active = before.map(({ event }) => event).filter(({ time }) => time < endTime)
  const last = active.find(({ time }, i) => (active[i + 1]?.time ?? endTime) - time > 2 * patience + toleranceMs)
  if (last === undefined) return undefined
  const due = last.time + 2 * patience
  const others = trace.reports.filter((each) => each.event === 'not-found' && each.node === node)
  return brokenRule(report ? 'search/timeout-time' : 'search/no-timeout', {
    should: `Node ${node} should give up search ${id} within ${ms(Math.round(2 * patience))} of its last message`,
    but: report ? `it took ${ms(Math.round(report.time - last.time))}` : "it never reported 'not-found'",
    note: !report && others[0] ? `It did report 'not-found' with ${show(others[0].detail)}.` : undefined,
    ...(report ? { at: report.cause, mark: 'too late' } : { at: before[0]!.event.number, due }),
    report: 'not-found',
    timer: true,
    shows: ['line', 'state'],
  })
}
