/** Chooses the few nodes and events that explain a fault. */
import { firstDifference, type Data } from '../../core/data.ts'
import type { TracedEvent } from '../../core/trace.ts'
import { unwrap } from '../../measures/why.ts'
import type { Finding } from '../contract.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import type { Clues } from '../history/investigate.ts'
import { fieldsOf } from '../queries.ts'
import type { Fault } from './find-fault.ts'
import type { Focus } from './focus.ts'
import { findIdField } from './labels.ts'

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
  /** The rows in which a node received the item that it later forgot. Where it forwarded the item doesn't matter. */
  readonly itemReceipts: readonly number[]
  /** The event that added the failure's item, if its input and reports are about another item. */
  readonly incidentalEvent: number | undefined
  /** The fields at issue, if they're known. */
  readonly fields: readonly string[] | undefined
  /** Whether the marked event's other packets are worth drawing. */
  readonly showsSiblings: boolean
}

export function selectRows(finding: Finding, fault: Fault, evidence: Evidence, clues: Clues): Selection {
  const { change, timer, lostTimer } = clues
  const { trace, sentBy } = evidence
  const { event: marked } = fault
  const { nodes: named = [], neglected, nodeOrder = [], due, background = true } = finding.focus ?? {}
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
  for (const number of [timer?.setIn ?? (lostTimer ?? change)?.call.event, firedEarly, ...related])
    addRow(findEvent(number))
  const isExplained = rows.size > 1 || due !== undefined
  addSender(marked)
  if (background) {
    addRow(findRestart(marked, evidence))
    // If a related event sent something, that's why it matters, and what prompted it doesn't.
    const receipts = related.filter((number) => sentBy(number).every(({ to }) => !nodes.has(to)))
    for (const event of isExplained ? receipts.map(findEvent) : findBackground(finding, fault, evidence)) {
      if (event === undefined || rows.size >= comfortableRows) continue
      addRow(event)
      addSender(event)
    }
    for (const packet of isAboutContents(finding, fault) || due !== undefined ? [] : sentBy(marked.number))
      if (isLikeFault(packet, fault) || (!isExplained && fault.kind !== 'packet' && fault.kind !== 'report'))
        addNode(packet.to)
  }
  const origin = timer === undefined ? findEvent((lostTimer ?? change)?.call.event) : undefined
  // A message about another item can explain why this one was removed or overwritten, but not why it was added.
  const isIncidental = origin !== undefined && change?.kind === 'added' && matchItem(origin, finding.focus) === 'other'
  if (origin !== undefined && nodes.has(origin.peer) && !isIncidental) addSender(origin)
  if (nodes.size === 1) for (const number of related) addNode(sentBy(number)[0]?.to)

  // The handler was right to send it, so its other packets say nothing about what should have followed.
  const isUnansweredPacket = fault.kind === 'packet' && finding.focus?.isStalled === true
  const rank = (node: number): number => {
    if (nodeOrder.includes(node)) return nodeOrder.indexOf(node) - nodeOrder.length
    return node < 0 ? Infinity : node
  }
  return {
    nodes: [...nodes].sort((a, b) => rank(a) - rank(b)),
    rows: [...rows.values()].sort((a, b) => a.number - b.number),
    related: firedEarly === undefined ? related : [...related, firedEarly],
    itemReceipts: [...rows.values()]
      .filter(
        (row) =>
          finding.focus?.forgot !== undefined && row.number < marked.number && matchItem(row, finding.focus) === 'same',
      )
      .map(({ number }) => number),
    incidentalEvent: isIncidental ? origin.number : undefined,
    fields: finding.focus?.fields ?? findComparedField(finding, fault),
    showsSiblings: fault.kind !== 'report' && !isAboutContents(finding, fault) && !isUnansweredPacket,
  }
}

/** Compares the item in a received message with the failure's. Returns undefined unless they're of the same kind. */
function matchItem({ kind, subject }: TracedEvent, focus: Focus = {}): 'same' | 'other' | undefined {
  if (kind !== 'message') return undefined
  const fields = fieldsOf(subject)
  const name = findIdField(fields)
  if (name === undefined) return undefined
  const item = focus.forgot ?? focus.about ?? {}
  const { type } = fields
  const wanted = item[name] ?? (typeof type === 'string' ? item[type] : undefined)
  if (wanted === undefined) return undefined
  return fields[name] === wanted ? 'same' : 'other'
}

function findRestart(marked: TracedEvent, { trace }: Evidence): TracedEvent | undefined {
  return [...trace.events()].findLast(
    ({ kind, node, number }) => kind === 'restart' && node === marked.node && number < marked.number,
  )
}

function findComparedField({ focus }: Finding, fault: Fault): string[] | undefined {
  const name = focus?.comparison?.name
  const output = fault.kind === 'packet' ? unwrap(fault.packet.message) : fault.kind === 'report' && fault.report.detail
  return name !== undefined && name in fieldsOf(output) ? [name] : undefined
}

/** Returns events that give some context when the check names none, most useful first. */
function findBackground(
  { why, kind: outcome, focus }: Finding,
  fault: Fault,
  { trace, reportedBy, labNodes }: Evidence,
): (TracedEvent | undefined)[] {
  const { event: marked } = fault
  // An exception has its own line and message, and the traffic that led up to it adds nothing.
  if (outcome === 'crashed' && marked.kind === 'message') return []
  // Nor does it explain a wrong value.
  if (focus?.comparison !== undefined) return []
  const events = [...trace.events()]
  const chain = trace.chain(marked.number).reverse()
  const { id } = fieldsOf(marked.subject)
  const steps = fault.kind === 'unknown' ? why.slice(-maxRows).reverse() : []
  // If the test spoke for a node, that node never asked for the reply, so its reaction means nothing.
  // Nor does a report that follows a message about no particular item.
  const impersonated = chain[1]?.kind === 'control' ? marked.peer : undefined
  const hasEffect =
    fault.kind === 'packet' &&
    fault.packet.to !== impersonated &&
    findIdField(fieldsOf(fault.packet.message)) !== undefined &&
    labNodes?.has(fault.packet.to) === true
  // A wrong or missing output is a reaction to one input. For a timer, that's the message or command that set it.
  const isReaction = fault.kind !== 'event' && fault.kind !== 'unknown'
  const setter = chain.slice(1, 2).filter(({ kind }) => kind !== 'timer' && kind !== 'start')
  // What came before a timer is usually its own earlier rounds, which explain nothing.
  const firstTimer = chain.findIndex(({ kind }) => kind === 'timer')
  const causes = firstTimer === 0 ? setter : chain.filter((_, i) => !isReaction && (firstTimer < 0 || i <= firstTimer))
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

/** If a packet has a wrong field, it doesn't matter who else got one. */
function isAboutContents({ focus }: Finding, fault: Fault): boolean {
  return fault.kind === 'packet' && focus?.comparison?.name !== undefined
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

export function isLost({ cause, to, message }: SentPacket, { trace }: Evidence): boolean {
  return trace.drops.some((drop) => drop.cause === cause && drop.to === to && isSame(drop.message, message))
}

export function isSame(message: unknown, other: unknown): boolean {
  return firstDifference(message as Data, other as Data) === undefined
}
