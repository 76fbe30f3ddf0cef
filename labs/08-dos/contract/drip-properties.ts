/** Checks for multipart requests. */
import { groupBy, type Millis, type RequestPart, type TracedEvent } from '@peerlab/engine'
import { ms, names, numberParameter, plural, violation, type Violation } from '@peerlab/engine/judging'
import { requestInReport, requestKey, requestName, server, type DosEvidence, type RequestArrival } from './evidence.ts'
import type { DosProperty } from './properties.ts'

/** Serving a request after its first part would dodge the slow-request attack, but a real server needs all the data. */
export const servesOnlyCompleteRequests: DosProperty = {
  title: 'a multipart request is served only after all of its parts arrive',
  check({ trace, responses }) {
    const partsByRequest = new Map<
      string,
      { readonly parts: Set<number>; readonly of: number; readonly first: number; last: number }
    >()
    const parts = [...trace.events()].filter(({ kind, node, subject }) => {
      return kind === 'message' && node === server && (subject as RequestPart).type === 'part'
    })
    let i = 0
    for (const { time, peer, number } of responses) {
      for (; i < parts.length && parts[i]!.time <= time; i++) {
        const { number: event, peer: sender, subject } = parts[i]!
        const { number: request, part, of } = subject as RequestPart
        const key = `${sender}/${request}`
        const received = partsByRequest.get(key) ?? { parts: new Set<number>(), of, first: event, last: event }
        partsByRequest.set(key, received)
        received.parts.add(part)
        received.last = event
      }
      const received = partsByRequest.get(`${peer}/${number}`)
      if (received === undefined || received.parts.size === received.of) continue
      return violation('dos/wait-for-all-parts', {
        should: `The server should wait for all ${received.of} parts of request ${number}`,
        but: `it responded after only ${received.parts.size} (${names([...received.parts], 'part ')})`,
        cause:
          received.parts.size > 1 && received.parts.has(received.of)
            ? 'Do you ignore a part that skips ahead?'
            : 'Use `line.hold` to reserve a slot until the last part arrives.',
        related: [received.first],
        at: received.last,
        mark: 'served while incomplete',
      })
    }
    return undefined
  },
}

/** Every buffered request must count against the queue, or slow requests could exhaust the server's memory. */
export const reservesQueueSlots: DosProperty = {
  title: 'an incomplete multipart request occupies a queue slot',
  check({ run, arrivals }) {
    const queue = run.parameters['queue'] as number
    const arrival = arrivals.find(({ event, outcome, unfinished }) => {
      return outcome === 'admitted' && unfinished >= queue && (event.subject as RequestPart).type === 'part'
    })
    if (arrival === undefined) return undefined
    return violation('dos/hold-queue-slot', {
      should: `Incomplete requests should fill the queue's ${plural(queue, 'slot')}`,
      but: `the server still admitted ${requestName(arrival)}`,
      related: arrivals
        .slice(0, arrivals.indexOf(arrival))
        .slice(-2)
        .map(({ event }) => event.number),
      cause: 'Do you call `line.hold` for part 1 of every request that you admit?',
      at: arrival.event.number,
      report: 'overload',
    })
  },
}

/** Valid only for a workload that can't fill the queue if the server releases its slots on time. */
export const keepsQueueAvailable: DosProperty = {
  title: 'a multipart request releases its queue slot when it completes or times out',
  check({ arrivals }) {
    const arrival = arrivals.find(({ outcome }) => outcome === 'overload')
    if (arrival === undefined) return undefined
    return violation('dos/release-queue-slot', {
      should: 'Finished and late requests should release their queue slots',
      but: `the queue was full for ${requestName(arrival)}`,
      cause: 'Does every `line.hold` end in `line.serve` or `line.giveUp`?',
      method: null,
      at: arrival.event.number,
      report: 'overload',
      mark: 'queue full',
    })
  },
}

/** Deadlines are cumulative, so a peer that sends its early parts quickly can pause later. */
export const servesTimelyRequests: DosProperty = {
  title: 'a multipart request is served if every part meets its deadline',
  check(evidence) {
    const pace = numberParameter(evidence, 'pace')
    for (const { visit: arrival, parts, strays, response } of multipartRequests(evidence)) {
      const last = parts.at(-1)!
      const { of } = last.subject as RequestPart
      if (response !== undefined || parts.length < of || last.time > evidence.responseCutoff) continue
      if (pace > 0 && lateness(parts, pace) >= 0) continue
      const earlyStrays = strays.filter(({ number }) => number < last.number)
      const stray = earlyStrays.findLast(({ subject }) => (subject as RequestPart).part === 1) ?? earlyStrays[0]
      if (stray !== undefined) return blameStrayPart(arrival, stray)
      const gaveUp = evidence.trace.reports.find(({ event, detail, time }) => {
        return (
          event === 'given-up' &&
          time >= arrival.event.time &&
          requestKey(requestInReport(evidence, detail)) === requestKey(arrival)
        )
      })
      const should = `The server should serve request ${arrival.number}, whose ${plural(of, 'part')} arrived in time`
      const received = parts.filter(({ time }) => time <= (gaveUp?.time ?? Infinity))
      const related = [parts[0]!, ...received.slice(-2)].map(({ number }) => number)
      if (gaveUp === undefined) {
        const isReused = evidence.arrivals.find((each) => requestKey(each) === requestKey(arrival)) !== arrival
        return violation('dos/serve-complete-requests', {
          should,
          but: 'it never responded',
          cause: isReused
            ? 'An earlier request had the same number. Do you forget a request once it ends?'
            : 'Do you store the request at part 1, count each part, and serve it at the last one?',
          at: last.number,
          mark: 'never served',
          related,
        })
      }
      return violation('dos/cumulative-deadline', {
        should,
        but: `it gave up ${ms(gaveUp.time - arrival.event.time)} after part 1`,
        cause:
          pace > 0
            ? `With ${plural(received.length, 'part')} in, the deadline was ${received.length} × ${ms(pace)} after part 1. Does unused time carry over?`
            : 'Does a `pace` of 0 disable your deadline?',
        at: gaveUp.cause,
        report: gaveUp.event,
        mark: 'too early',
        timer: true,
        related,
      })
    }
    return undefined
  },
}

function blameStrayPart({ peer, number, event }: RequestArrival, stray: TracedEvent): Violation {
  const { part, of } = stray.subject as RequestPart
  return violation('dos/ignore-stray-parts', {
    should: `The server should ignore a part ${part} that's out of sequence`,
    but: `it then never served request ${number}`,
    note: `Node ${peer} sent all ${of} parts in time.`,
    related: [event.number],
    cause: part === 1 ? 'Does a repeated part 1 restart the request?' : 'Does such a part change the request?',
    at: stray.number,
    mark: 'out of sequence',
  })
}

/** A server may poll for timeouts, so we only flag parts that are at least one full `pace` late. */
export const dropsLateRequests: DosProperty = {
  title: 'a multipart request is dropped if a part misses its deadline',
  check(evidence) {
    const pace = numberParameter(evidence, 'pace')
    for (const { visit: arrival, parts, response } of multipartRequests(evidence)) {
      if (response === undefined || pace === 0 || lateness(parts, pace) < pace) continue
      const late = parts.findIndex(({ time }, i) => time >= parts[0]!.time + (i + 1) * pace)
      return violation('dos/drop-late-requests', {
        should: `The server should give up when part ${late + 1} misses its deadline`,
        but: `it served request ${arrival.number} anyway`,
        note: `That part was due ${ms(late * pace)} after part 1, and arrived after ${ms(parts[late]!.time - arrival.event.time)}.`,
        timer: true,
        at: parts[late - 1]!.number,
        report: 'given-up',
        due: arrival.event.time + late * pace,
        related: [arrival.event.number],
      })
    }
    return undefined
  },
}

interface MultipartRequest {
  readonly visit: RequestArrival
  /** The parts that arrived in sequence. */
  readonly parts: readonly TracedEvent[]
  /** The duplicate and out-of-order parts. */
  readonly strays: readonly TracedEvent[]
  readonly response: Millis | undefined
}

/**
 * Returns the multipart requests that were admitted. A peer can reuse a request number once that request has finished.
 */
function multipartRequests({ trace, arrivals, responses }: DosEvidence): readonly MultipartRequest[] {
  const all = [...trace.events()].filter(({ kind, node, subject }) => {
    return kind === 'message' && node === server && (subject as RequestPart).type === 'part'
  })
  const partsOf = groupBy(all, ({ peer, subject }) => requestKey({ peer, number: (subject as RequestPart).number }))
  return [...groupBy(arrivals, requestKey)].flatMap(([name, same]) =>
    same.flatMap((arrival, i) => {
      const end = same[i + 1]?.event
      const parts = (partsOf.get(name) ?? []).filter(({ number }) => {
        return number >= arrival.event.number && number < (end?.number ?? Infinity)
      })
      if (arrival.outcome !== 'admitted' || parts.length === 0) return []
      const response = responses.find((each) => {
        return requestKey(each) === name && each.time >= arrival.event.time && each.time < (end?.time ?? Infinity)
      })
      const counted = inOrder(parts)
      const strays = parts.filter((part) => !counted.includes(part))
      return [{ visit: arrival, parts: counted, strays, response: response?.time }]
    }),
  )
}

/** Filters out duplicate and out-of-order parts. */
function inOrder(parts: readonly TracedEvent[]): readonly TracedEvent[] {
  const counted: TracedEvent[] = []
  for (const each of parts) if ((each.subject as RequestPart).part === counted.length + 1) counted.push(each)
  return counted
}

/** Returns the longest time by which any part missed its deadline. The result is negative if every part was on time. */
function lateness(parts: readonly TracedEvent[], pace: Millis): Millis {
  const [first] = parts
  return Math.max(...parts.map(({ time }, i) => (i === 0 ? -Infinity : time - first!.time - i * pace)))
}
