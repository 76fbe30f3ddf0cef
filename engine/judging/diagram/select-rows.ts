/** Chooses the few nodes and events that explain a fault. */
import { firstDifference, type Data } from '../../core/data.ts'
import type { TracedEvent } from '../../core/trace.ts'
import type { Finding } from '../contract.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import type { Clues } from '../history/investigate.ts'
import { fieldsOf } from '../queries.ts'
import type { Fault } from './find-fault.ts'
import { unwrap } from './labels.ts'

const maxNodes = 3
export const maxRows = 8

/** Background events stop being added at this many rows, so that they don't bury the fault. */
const comfortableRows = 4

export interface Selection {
  readonly nodes: readonly number[]
  /** Oldest first. An action that injected a message has the apparent sender as its `node`. */
  readonly rows: readonly TracedEvent[]
  /** The events that the check named. Their packets are drawn even if no row shows them arriving. */
  readonly related: readonly number[]
}

export function selectRows(finding: Finding, fault: Fault, evidence: Evidence, { change, timer }: Clues): Selection {
  const { trace, sentBy } = evidence
  const { event: marked } = fault
  const { nodes: named = [], neglected, nodeOrder = [], due } = finding.focus ?? {}
  const related = (finding.focus?.related ?? []).filter((number) => number !== undefined)
  const rowLimit = due === undefined ? maxRows : maxRows - 1

  const nodes = new Set<number>()
  const rows = new Map<number, TracedEvent>()
  const addNode = (node: number | undefined): void => {
    if (node !== undefined && nodes.size < maxNodes) nodes.add(node)
  }
  const addRow = (event: TracedEvent | undefined): void => {
    if (event === undefined || event.node < 0 || rows.size >= rowLimit) return
    addNode(event.node)
    if (nodes.has(event.node)) rows.set(event.number, event)
  }
  const findEvent = (number = 0): TracedEvent | undefined =>
    number > 0 && trace.has(number) ? trace.event(number) : undefined
  const addSender = ({ kind, cause, peer, number }: TracedEvent): void => {
    const sending = kind === 'message' && rows.has(number) ? findEvent(cause) : undefined
    addRow(sending && { ...sending, node: peer })
  }

  addRow(marked)
  for (const node of ['packet' in fault ? fault.packet.to : undefined, neglected?.node, ...named]) addNode(node)
  const firedEarly = due !== undefined && timer !== undefined && timer.dueTime <= due ? timer.endedIn : undefined
  for (const number of [timer?.setIn ?? change?.call.event, firedEarly, ...related]) addRow(findEvent(number))
  const isExplained = rows.size > 1
  addSender(marked)
  addRow(
    [...trace.events()].findLast(
      ({ kind, node, number }) => kind === 'restart' && node === marked.node && number < marked.number,
    ),
  )
  // If a related event sent something, that's why it matters, and what prompted it doesn't.
  const receipts = related.filter((number) => sentBy(number).every(({ to }) => !nodes.has(to)))
  for (const event of isExplained ? receipts.map(findEvent) : findBackground(finding, fault, evidence)) {
    if (event === undefined || rows.size >= comfortableRows) continue
    addRow(event)
    addSender(event)
  }
  for (const packet of sentBy(marked.number))
    if (isLikeFault(packet, fault) || (!isExplained && fault.kind !== 'packet' && fault.kind !== 'report'))
      addNode(packet.to)

  const rank = (node: number): number => {
    if (nodeOrder.includes(node)) return nodeOrder.indexOf(node) - nodeOrder.length
    return node < 0 ? Infinity : node
  }
  return {
    nodes: [...nodes].sort((a, b) => rank(a) - rank(b)),
    rows: [...rows.values()].sort((a, b) => a.number - b.number),
    related: firedEarly === undefined ? related : [...related, firedEarly],
  }
}

/** Returns events that give some context when the check names none, most useful first. */
function findBackground(
  { why }: Finding,
  fault: Fault,
  { trace, reportedBy, labNodes }: Evidence,
): (TracedEvent | undefined)[] {
  const { event: marked } = fault
  const events = [...trace.events()]
  const chain = trace.chain(marked.number).reverse()
  const { id } = fieldsOf(marked.subject)
  const steps = fault.kind === 'unknown' ? why.slice(-maxRows).reverse() : []
  const hasEffect = fault.kind === 'packet' && labNodes?.has(fault.packet.to) === true
  // What came before a timer is usually its own earlier rounds, which explain nothing.
  const firstTimer = chain.findIndex(({ kind }) => kind === 'timer')
  const causes = chain.filter(
    ({ kind }, i) => firstTimer < 0 || i <= firstTimer || (i === 1 && kind !== 'timer' && kind !== 'start'),
  )
  return [
    hasEffect
      ? events.find((event) => isArrivalOf(fault.packet, event) && reportedBy(event.number).length > 0)
      : undefined,
    ...steps.map((step) => events.find(({ node, time }) => node === step.node && time === step.time)),
    id === undefined
      ? undefined
      : events.find(({ node, subject }) => node === marked.node && fieldsOf(subject)['id'] === id),
    ...causes,
  ]
}

/** Whether a packet has the same type as the wrong or missing one. */
export function isLikeFault({ message }: SentPacket, fault: Fault): boolean {
  if (!('packet' in fault)) return false
  const wanted = fault.packet.message
  return unwrap(message).type === (typeof wanted === 'string' ? wanted : unwrap(wanted).type)
}

export function isArrivalOf({ cause, to, message }: SentPacket, event: TracedEvent): boolean {
  return event.kind === 'message' && event.cause === cause && event.node === to && isSame(event.subject, message)
}

export function isSame(message: unknown, other: unknown): boolean {
  return firstDifference(message as Data, other as Data) === undefined
}
