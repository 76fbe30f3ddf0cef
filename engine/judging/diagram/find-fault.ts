import { firstDifference } from '../../core/data.ts'
import type { TracedEvent, TracedReport } from '../../core/trace.ts'
import type { Finding } from '../contract.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import { matchesPacket } from '../queries.ts'
import type { Effect } from '../subject/subject.ts'
import type { PacketPattern } from './focus.ts'
import { unwrap } from './labels.ts'

/** The one thing that a sequence diagram marks. */
export type Fault = { readonly event: TracedEvent; readonly mark: string } & (
  | { readonly kind: 'packet'; readonly packet: SentPacket; readonly isMisaddressed?: true }
  | { readonly kind: 'missing-packet'; readonly packet: PacketPattern }
  | { readonly kind: 'report'; readonly report: TracedReport }
  | { readonly kind: 'missing-report'; readonly name: string }
  | { readonly kind: 'event' }
  /** The check named no event, so the diagram only shows what led up to this one. */
  | { readonly kind: 'unknown' }
)

/**
 * Compares what a finding points at with what the handler really did.
 *
 * @param nearest The event to show if the finding names none.
 */
export function findFault(finding: Finding, evidence: Evidence, nearest: number | undefined): Fault | undefined {
  const { trace, failure } = evidence
  const { packet, report: wanted, mark, due = 0 } = finding.focus ?? {}
  const name = typeof wanted === 'object' ? wanted.event : wanted
  const pattern = typeof packet === 'string' ? { message: packet } : packet
  const isCrash = finding.kind === 'crashed' && failure !== undefined
  const named = isCrash ? failure.event : (pattern?.cause ?? finding.event)
  const number = [named, nearest].find((each) => each !== undefined && trace.has(each) && trace.event(each).node >= 0)
  if (number === undefined) return undefined
  const event = trace.event(number)
  if (number !== named) return { kind: 'unknown', event, mark: '' }
  if (isCrash)
    return { kind: 'event', event, mark: failure.error.invalid ? 'invalid output' : `throws ${failure.error.name}` }

  // What the handler sent can't be the packet that was due later.
  const candidates = due > event.time && pattern?.cause === undefined ? [] : evidence.sentBy(number)
  const sent =
    pattern &&
    candidates.findLast((each) =>
      [each.message, unwrap(each.message)].some((message) => matchesPacket({ ...each, message }, pattern)),
    )
  if (sent !== undefined) return { kind: 'packet', event, packet: sent, mark: mark ?? 'wrong message' }
  const report = evidence
    .reportedBy(number)
    .findLast(
      (each) =>
        each.event === name &&
        (typeof wanted !== 'object' || firstDifference(wanted.detail, each.detail) === undefined),
    )
  if (report !== undefined) return { kind: 'report', event, report, mark: mark ?? 'wrong report' }
  const rejection = evidence.reportedBy(number).find((each) => each.event === 'malformed')
  if (rejection !== undefined && (pattern ?? name) !== undefined)
    return {
      kind: 'report',
      event,
      report: rejection,
      mark: name === 'malformed' ? 'wrong report' : 'wrongly rejected',
    }
  const misaddressed = pattern && findMisaddressed(candidates, pattern)
  if (misaddressed !== undefined)
    return { kind: 'packet', event, packet: misaddressed, mark: 'wrong receiver', isMisaddressed: true }
  if (pattern !== undefined) return { kind: 'missing-packet', event, packet: pattern, mark: 'never sent' }
  if (name !== undefined) return { kind: 'missing-report', event, name, mark: `no '${name}' report` }
  return { kind: 'event', event, mark: mark ?? 'check fails here' }
}

/** A copy for another peer may be intended, so this only finds a single copy that went to the sender or to nobody. */
function findMisaddressed(sent: readonly SentPacket[], { message }: PacketPattern): SentPacket | undefined {
  const copies = sent.filter((packet) => matchesPacket(packet, { message }))
  return copies.length === 1 ? copies.find(({ from, to }) => to === from || to < 0) : undefined
}

/** Returns the handler's call to the host that produced a wrong packet or report. */
export function findEffect(fault: Fault, evidence: Evidence, effects: readonly Effect[]): Effect | undefined {
  if (fault.kind === 'packet') {
    const { type } = fault.packet.message
    const similar = evidence.sentBy(fault.event.number).filter(({ message }) => message.type === type)
    return effects.filter((each) => each.do === 'send' && each.message.type === type)[similar.indexOf(fault.packet)]
  }
  if (fault.kind !== 'report') return undefined
  const { event } = fault.report
  const similar = evidence.reportedBy(fault.event.number).filter((each) => each.event === event)
  return effects.filter((each) => each.do === 'report' && each.event === event)[similar.indexOf(fault.report)]
}
