import { firstDifference } from '../../core/data.ts'
import type { TracedEvent, TracedReport } from '../../core/trace.ts'
import { unwrap } from '../../measures/why.ts'
import type { Finding } from '../contract.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import { matchesPacket } from '../queries.ts'
import type { Effect } from '../subject/subject.ts'
import type { Focus, PacketPattern } from './focus.ts'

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

/** The marked event, and what its handler did. */
interface Handler {
  readonly event: TracedEvent
  readonly sent: readonly SentPacket[]
  readonly reports: readonly TracedReport[]
}

/**
 * Compares what a finding points at with what the handler really did.
 *
 * @param nearest The event to show if the finding names none.
 */
export function findFault(finding: Finding, evidence: Evidence, nearest: number | undefined): Fault | undefined {
  const { trace, failure } = evidence
  const focus = finding.focus ?? {}
  const crash = finding.kind === 'crashed' ? failure : undefined
  const named = crash?.event ?? toPattern(focus.packet)?.cause ?? finding.event
  const number = [named, nearest].find((each) => each !== undefined && trace.has(each) && trace.event(each).node >= 0)
  if (number === undefined) return undefined
  const event = trace.event(number)
  if (number !== named) return { kind: 'unknown', event, mark: '' }
  if (crash !== undefined)
    return { kind: 'event', event, mark: crash.error.invalid ? 'invalid output' : `throws ${crash.error.name}` }
  const handler = { event, sent: listCandidates(event, focus, evidence), reports: evidence.reportedBy(number) }
  return findWrongOutput(handler, focus) ?? findSubstitute(handler, focus) ?? describeAbsence(event, focus)
}

/** Finds the packet or report that the check points at, if the handler produced it. */
function findWrongOutput({ event, sent, reports }: Handler, focus: Focus): Fault | undefined {
  const pattern = toPattern(focus.packet)
  const packet = pattern && sent.findLast((each) => matchesWrapped(each, pattern))
  if (packet !== undefined) return { kind: 'packet', event, packet, mark: focus.mark ?? 'wrong message' }
  const report = reports.findLast((each) => matchesReport(each, focus.report))
  return report && { kind: 'report', event, report, mark: focus.mark ?? 'wrong report' }
}

/** Finds what the handler did in place of the expected output: it rejected the input, or chose the wrong receiver. */
function findSubstitute({ event, sent, reports }: Handler, focus: Focus): Fault | undefined {
  const pattern = toPattern(focus.packet)
  const name = reportName(focus)
  if (pattern === undefined && name === undefined) return undefined
  const report = reports.find((each) => each.event === 'malformed')
  if (report !== undefined)
    return { kind: 'report', event, report, mark: name === 'malformed' ? 'wrong report' : 'wrongly rejected' }
  const packet = pattern && findMisaddressed(sent, pattern)
  return packet && { kind: 'packet', event, packet, mark: 'wrong receiver', isMisaddressed: true }
}

function describeAbsence(event: TracedEvent, focus: Focus): Fault {
  const packet = toPattern(focus.packet)
  const name = reportName(focus)
  if (packet !== undefined) return { kind: 'missing-packet', event, packet, mark: 'never sent' }
  if (name !== undefined) return { kind: 'missing-report', event, name, mark: `no '${name}' report` }
  return { kind: 'event', event, mark: focus.mark ?? 'check fails here' }
}

/** What the handler sent can't be a packet that was due later. */
function listCandidates(event: TracedEvent, { packet, due = 0 }: Focus, evidence: Evidence): readonly SentPacket[] {
  return due > event.time && toPattern(packet)?.cause === undefined ? [] : evidence.sentBy(event.number)
}

function toPattern(packet: Focus['packet']): PacketPattern | undefined {
  return typeof packet === 'string' ? { message: packet } : packet
}

function reportName({ report }: Focus): string | undefined {
  return typeof report === 'object' ? report.event : report
}

function matchesWrapped(packet: SentPacket, pattern: PacketPattern): boolean {
  return matchesPacket(packet, pattern) || matchesPacket({ ...packet, message: unwrap(packet.message) }, pattern)
}

function matchesReport({ event, detail }: TracedReport, wanted: Focus['report']): boolean {
  if (typeof wanted !== 'object') return event === wanted
  return event === wanted.event && firstDifference(wanted.detail, detail) === undefined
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
