/** Lets a check say "on this event, expect this reaction". The failure's message and diagram follow from that. */
import { firstDifference, type Data } from '../core/data.ts'
import type { TracedEvent, TracedReport } from '../core/trace.ts'
import type { PacketPattern, Pointers } from './diagram/focus.ts'
import { labelOf, timerLabel } from './diagram/labels.ts'
import type { Evidence, SentPacket } from './evidence.ts'
import { ms, plural, who } from './format.ts'
import { wrongRejection } from './malformed.ts'
import { fieldsOf, matchesPacket, wrongField } from './queries.ts'
import { show } from './subject/show.ts'
import { addNote, type Violation } from './violation.ts'

/** What a handler must and must not do. Anything that isn't mentioned is allowed. */
export interface Reaction
  extends Pick<Violation, 'rule' | 'note' | 'cause'>, Omit<Pointers, 'packet' | 'report' | 'sentence'> {
  /** A packet to send at least once. */
  readonly sends?: Omit<PacketPattern, 'cause'>
  /** The exact number of packets to send, all of which must match `sends`. Use 0 for silence. */
  readonly packets?: number
  readonly neverSends?: Omit<PacketPattern, 'cause'>
  /** A report with at least these `fields`, or the only report of that name with `exactly` this detail. */
  readonly reports?: { readonly name: string; readonly fields?: object; readonly exactly?: Data }
  readonly neverReports?: string
  /** The handler must report the message as malformed, and do nothing else. */
  readonly rejects?: true
  /** Completes "node 1 should …". By default, it describes the requirement that wasn't met. */
  readonly should?: string
  /** Completes ", because …". */
  readonly because?: string
}

/** What a check concludes from one event: a reaction to verify, a violation that it found itself, or nothing. */
export type Expectation = Reaction | Violation | false | undefined

interface Output {
  readonly sent: readonly SentPacket[]
  readonly reports: readonly TracedReport[]
}

interface Deviation extends Pick<Pointers, 'packet' | 'report' | 'mark' | 'comparison' | 'blamesCaller'> {
  readonly should: string
  readonly did: string
  /** Replaces the rule in the headline if only one field is wrong, because the rest of the rule was followed. */
  readonly correction?: string
}

/** Returns the violation at the event with this number, or undefined if its handler reacted as expected. */
export function checkEvent(evidence: Evidence, at: number, expectation: Expectation): Violation | undefined {
  if (!expectation) return undefined
  if ('happened' in expectation)
    return { ...expectation, at: expectation.rule === undefined ? at : (expectation.at ?? at) }
  const event = evidence.trace.event(at)
  const output = { sent: evidence.sentBy(at), reports: evidence.reportedBy(at) }
  const deviation = expectation.rejects
    ? checkRejection(event, output)
    : (checkReports(expectation, output) ?? checkPackets(expectation, output))
  if (deviation === undefined) return undefined
  const { did, packet, report, comparison } = deviation
  const { should = deviation.should, mark = deviation.mark, because, note, ...facts } = expectation
  const goal = because === undefined ? should : `${should}, because ${because}`
  // If the question is whether the input was valid, the failure has to quote it.
  const quotesInput = expectation.rejects === true || output.reports.some((each) => each.event === 'malformed')
  const input = quotesInput ? `received ${show(event.subject)}` : describeInput(event)
  const isPlainRejection = expectation.rejects && goal === deviation.should
  const namesField = comparison?.name !== undefined && expectation.should?.includes(comparison.name) === true
  const rule = isPlainRejection ? "report this message as 'malformed' and do nothing else" : goal
  const isFalseAlarm = quotesInput && needsValidInput(expectation)
  const found = {
    rule: expectation.rejects && 'input/reject-malformed',
    comparison,
    blamesCaller: deviation.blamesCaller,
    ...facts,
    expected: `node ${event.node} ${goal.startsWith('not ') ? `not to ${goal.slice(4)}` : `to ${goal}`}`,
    happened: `at ${ms(event.time)} node ${event.node} ${input} and ${did}`,
    sentence: isFalseAlarm
      ? { should: `Node ${event.node} should accept this valid message`, but: "it reported it as 'malformed'" }
      : { should: `Node ${event.node} should ${namesField ? rule : (deviation.correction ?? rule)}`, but: `it ${did}` },
    note: quotesInput ? `The message was ${show(event.subject)}.` : undefined,
    at,
    packet,
    report,
    mark,
  }
  return addNote(found, note)
}

function needsValidInput({ sends, reports }: Reaction): boolean {
  return reports?.name !== 'malformed' && (sends ?? reports) !== undefined
}

function checkRejection({ subject }: TracedEvent, output: Output): Deviation | undefined {
  const did = wrongRejection(subject, output)
  if (did === undefined) return undefined
  const should = "call host.report('malformed', { type }) and do nothing else"
  const other = output.reports.find(({ event }) => event !== 'malformed')
  if (other !== undefined) return { should, did, report: other.event }
  return { should, did, packet: output.sent[0], report: 'malformed', mark: output.sent[0] && 'should send nothing' }
}

function checkReports({ reports: wanted, neverReports }: Reaction, { reports }: Output): Deviation | undefined {
  const forbidden = reports.find(({ event }) => event === neverReports)
  if (forbidden !== undefined)
    return { should: `not report '${neverReports}'`, did: describeReport(forbidden), report: forbidden }
  if (wanted === undefined) return undefined
  const { name, fields, exactly } = wanted
  const named = reports.filter(({ event }) => event === name)
  const isMet =
    exactly === undefined
      ? named.some(({ detail }) => wrongField(detail, fields ?? {}) === undefined)
      : named.length === 1 && firstDifference(exactly, named[0]!.detail) === undefined
  if (isMet) return undefined
  const detail = exactly ?? fields
  const made = (named.length > 0 ? named : reports).slice(0, 2).map(describeReport).join(', and ')
  return {
    should: `call host.report('${name}'${detail === undefined ? '' : `, ${show(detail)}`})${exactly === undefined ? '' : ' exactly once'}`,
    did: made === '' ? 'reported nothing' : named.length > 0 ? made : `${made} instead`,
    report: name,
    comparison:
      exactly !== undefined && named.length === 1
        ? { expected: show(exactly), actual: show(named[0]!.detail) }
        : undefined,
    ...(named.length === 1 && correctReport(named[0]!, detail)),
  }
}

/** Narrows a wrong report down to its only wrong field. */
function correctReport({ event, detail }: TracedReport, wanted: unknown): Partial<Deviation> | undefined {
  const actual = fieldsOf(detail)
  const expected = Array.isArray(wanted) ? {} : fieldsOf(wanted)
  const [name, ...others] = Object.keys(expected).filter(
    (field) => firstDifference(expected[field], actual[field]) !== undefined,
  )
  if (name === undefined || others.length > 0) return undefined
  const comparison = { name, expected: show(expected[name]), actual: show(actual[name]) }
  return { correction: `report '${event}' with ${name}: ${comparison.expected}`, mark: `wrong ${name}`, comparison }
}

function checkPackets({ sends, packets, neverSends }: Reaction, { sent, reports }: Output): Deviation | undefined {
  const forbidden = neverSends && sent.find((packet) => matchesPacket(packet, neverSends))
  if (forbidden !== undefined)
    return {
      should: `not send ${describePattern(neverSends!)}`,
      did: describeSend(forbidden),
      packet: forbidden,
      blamesCaller: true,
    }
  if (sends === undefined) {
    if (packets === undefined || sent.length === packets) return undefined
    const should = `send ${packets === 0 ? 'nothing' : plural(packets, 'packet')}`
    return { should, did: describeSends(sent), packet: sent[packets], blamesCaller: true }
  }
  const others = sent.filter((packet) => !matchesPacket(packet, sends))
  const count = sent.length - others.length
  if (packets === undefined ? count > 0 : count === packets && others.length === 0) return undefined
  const should = `send ${describePattern(sends)}${packets === undefined ? '' : ` exactly ${times(packets)}`}`
  if (count > 0 && others.length === 0)
    return { should, did: `sent it ${times(count)}`, packet: sent.at(-1), mark: `${count} instead of ${packets}` }
  const fields = typeof sends.message === 'string' ? { type: sends.message } : sends.message
  const similar = others.find(({ message }) => message.type === fields.type)
  const field = similar && wrongField(similar.message, fields)
  if (similar !== undefined && field !== undefined) {
    const actual = show(fieldsOf(similar.message)[field])
    const did = `${describeSend(similar)} with ${field}: ${actual}`
    const comparison = { name: field, expected: show(fieldsOf(fields)[field]), actual }
    const correction = `send ${fields.type} with ${field}: ${comparison.expected}`
    return { should, did, correction, packet: similar, mark: `wrong ${field}`, comparison }
  }
  if (similar !== undefined) return { should, did: describeSend(similar), packet: similar, mark: 'wrong receiver' }
  if (packets !== undefined && others.length > 0)
    return { should, did: describeSends(sent), packet: others[0], blamesCaller: true }
  const rejection = reports.find(({ event }) => event === 'malformed')
  return { should, did: rejection === undefined ? describeSends(sent) : describeReport(rejection), packet: sends }
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`
}

function describeInput({ kind, peer, subject }: TracedEvent): string {
  if (kind === 'message') return `received ${show(subject)} from ${who(peer)}`
  if (kind === 'command') return `received the command ${show(subject)}`
  return `handled its ${kind === 'timer' ? timerLabel(subject) : kind}`
}

function describePattern({ message, to }: PacketPattern): string {
  return `${typeof message === 'string' ? message : show(message)}${to === undefined ? '' : ` to ${who(to)}`}`
}

function describeSends(sent: readonly SentPacket[]): string {
  const more = sent.length > 2 ? [`sent ${sent.length - 2} more`] : []
  return [...sent.slice(0, 2).map(describeSend), ...more].join(', and ') || 'sent nothing'
}

function describeSend({ message, to }: SentPacket): string {
  return `sent ${labelOf(message).label} to ${who(to)}`
}

function describeReport({ event, detail }: TracedReport): string {
  return `reported '${event}'${detail === undefined ? '' : ` with ${show(detail)}`}`
}
