/** Places a violation at the packet or the report that a check selected, next to the earlier events about its item. */
import type { Message } from '../../core/data.ts'
import type { Pointers } from '../diagram/focus.ts'
import { isSame } from '../diagram/select-rows.ts'
import type { Evidence } from '../evidence.ts'
import { nodeAt, type AnyFields, type Occurrence, type Reported, type Sent } from '../queries.ts'
import type { Violation } from '../violation.ts'
import { isAbout, toStateItem } from './item.ts'

/** @param selected What a query returned. If the check has pointed at something itself, that takes precedence. */
export function atOutput(violation: Violation, selected: Pick<Occurrence, 'event'>, evidence: Evidence): Violation {
  const { at, packet, report, timer, due, figure, measured, why, background = true } = violation
  const hasPlace = [packet, report, timer, due, figure, measured, why].some((each) => each !== undefined)
  if (hasPlace || at !== selected.event.number || !background) return violation
  if (isSent(selected)) return { ...atPacket(selected, evidence), ...violation }
  return isReported(selected) ? { ...atReport(selected, evidence), ...violation } : violation
}

const isSent = (selected: object): selected is Sent => 'to' in selected && 'message' in selected && 'node' in selected

const isReported = (selected: object): selected is Reported => 'name' in selected && 'detail' in selected

function atPacket(packet: Sent<Message>, evidence: Evidence): Pointers {
  const { event, node, to, message } = packet
  const { type, ...item } = message
  const copies = evidence.sent.filter(
    (other) => other.from === node && other.cause < event.number && isSame(other.message, message),
  )
  const copy = copies.findLast((other) => other.to === to) ?? copies.at(-1)
  return {
    packet: { to, message, cause: event.number },
    related: [findLastReceipt(packet, to, item, evidence), copy?.cause],
    about: toStateItem(item, type),
  }
}

function atReport(report: Reported, evidence: Evidence): Pointers {
  const { event, node, name, detail } = report
  const original = evidence
    .reportedBy(event.number)
    .find((each) => each.event === name && (each.detail === detail || Object.keys(detail).length === 0))
  const copy = evidence.trace.reports.find(
    (other) =>
      other.node === node &&
      other.cause < event.number &&
      other.event === name &&
      isSame(other.detail, original?.detail),
  )
  const peerOf = (value: unknown): number => nodeAt(evidence, value)
  const item = Object.fromEntries(Object.entries(detail).filter(([, value]) => peerOf(value) < 0))
  const peer = Object.values(detail)
    .map(peerOf)
    .find((each) => each >= 0)
  const stateItem = toStateItem(item) ?? (peer === undefined ? undefined : { node: peer })
  if (copy !== undefined) return { report: original, mark: 'reported again', related: [copy.cause], forgot: stateItem }
  if (peer === undefined) return { report: original, about: stateItem }
  return { report: original, nodes: [peer], related: [findLastReceipt(report, peer, item, evidence)], about: stateItem }
}

/** Returns the last earlier event in which the node received a message about the item from a peer. */
function findLastReceipt(
  { event, node }: Occurrence,
  peer: number,
  item: AnyFields,
  { trace }: Evidence,
): number | undefined {
  return [...trace.events()].findLast(
    (each) => each.node === node && each.peer === peer && each.number < event.number && isAbout(each.subject, item),
  )?.number
}
