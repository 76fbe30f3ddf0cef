import { groupBy, type Millis, type TracedEvent, type Trace } from '@peerlab/engine'
import { fieldsOf, ms, violation, type Violation } from '@peerlab/engine/judging'
import type { WalkProperty } from './evidence.ts'
import type { Options } from './properties.ts'

interface SearchHistory {
  readonly id: string
  readonly timeoutMs: Millis
  /** The command or check that last started the timeout. */
  readonly last: TracedEvent
  /** The first hit, if it arrived in time. */
  readonly hit: TracedEvent | undefined
  /** The start of another search that the node ran at about the same time. */
  readonly overlapping: TracedEvent | undefined
  /** A timer that fired at the node when the search should have timed out. */
  readonly timerOnTime: TracedEvent | undefined
  /** The search's `not-found` reports. */
  readonly reports: Trace['reports']
}

/**
 * Computes the same timeout that the scenario passes to the student's class: the longest possible gap between a
 * walker's checks with the requester.
 */
export const timesOutOnSchedule = timesOut(
  ({ steps, checkEvery, latency }) => (Math.min(steps, checkEvery) + 2) * 1.5 * latency + 1,
)

/** @param timeoutMsOf Computes the search timeout from a run's parameters. */
function timesOut(timeoutMsOf: (options: Options & { readonly latency: number }) => number): WalkProperty {
  return {
    title: 'a search with no hit times out options.patience after its last check',
    check({ run, deliveries, trace }) {
      const timeoutMs = timeoutMsOf(run.parameters as never)
      const deliveriesById = groupBy(deliveries, ({ message }) => message.id)
      for (const { event, message } of deliveries.filter((delivery) => delivery.message.type === 'search')) {
        const { id } = message
        let last = event
        let isFound = false
        for (const received of deliveriesById.get(id)!) {
          if (received.event.node !== event.node || isFound || received.event.time > last.time + timeoutMs) continue
          if (received.message.type === 'check') last = received.event
          isFound = received.message.type === 'hit'
        }
        const due = last.time + timeoutMs
        const reports = trace.reports.filter(
          (report) => report.event === 'not-found' && report.node === event.node && fieldsOf(report.detail).id === id,
        )
        const isRight = isFound ? reports.length === 0 : reports.length === 1 && Math.abs(reports[0]!.time - due) < 0.01
        if (isRight) continue
        const own = deliveries.filter((other) => other.event.node === event.node)
        const hit = isFound
          ? own.find((other) => other.message.type === 'hit' && other.message.id === id)?.event
          : undefined
        const overlapping = own.find(
          (other) =>
            other.message.type === 'search' &&
            other.message.id !== id &&
            Math.abs(other.event.time - last.time) < timeoutMs,
        )?.event
        const timerOnTime = [...trace.events()].find(
          ({ kind, node, time }) => kind === 'timer' && node === event.node && Math.abs(time - due) < 0.01,
        )
        return wrongTimeout({ id, timeoutMs, last, hit, overlapping, timerOnTime, reports })
      }
      return undefined
    },
  }
}

function wrongTimeout({ id, timeoutMs, last, hit, overlapping, timerOnTime, reports }: SearchHistory): Violation {
  const [first, second] = reports
  const due = last.time + timeoutMs
  const should = `Node ${last.node} should give up search ${id} at ${ms(due)}`
  const isChecked = last.kind === 'message'
  const note = `A search times out options.patience (${ms(timeoutMs)}) after ${isChecked ? 'a walker last checked back' : 'it starts'}.`
  if (first === undefined) {
    return violation('search/no-timeout', {
      should,
      but: "it never reported 'not-found' with that id",
      note,
      cause: overlapping && 'Does each search have its own timer?',
      report: 'not-found',
      related: [last.number, overlapping?.number],
      ...(timerOnTime ? { at: timerOnTime.number } : { at: last.number, due, timer: true }),
    })
  }
  if (hit !== undefined && hit.number <= first.cause) {
    return violation('search/timeout-after-hit', {
      should: `Node ${last.node} should end search ${id} when its hit arrives`,
      but: "it later reported the search as 'not-found'",
      cause: "Does a hit cancel the search's timer?",
      at: first.cause,
      report: 'not-found',
      mark: 'already found',
      related: [hit.number],
      method: null,
    })
  }
  if (second !== undefined) {
    return violation('search/timeout-once', {
      should: `Node ${last.node} should report search ${id} as 'not-found' at most once`,
      but: `it did so ${reports.length} times`,
      note,
      at: second.cause,
      report: 'not-found',
      mark: 'reported again',
      related: [first.cause],
    })
  }
  return violation('search/timeout-time', {
    should:
      hit === undefined ? should : `Node ${last.node} should still be waiting when the hit for search ${id} arrives`,
    but: `it reported 'not-found' at ${ms(first.time)}`,
    note,
    at: first.cause,
    report: 'not-found',
    cause: isChecked && first.time < due ? 'Does every check restart the full timeout?' : undefined,
    mark: first.time < due ? 'too early' : 'too late',
    timer: true,
    related: [last.number],
  })
}
