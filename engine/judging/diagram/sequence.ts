/** Builds message sequence diagrams. */
import type { Message } from '../../core/data.ts'
import type { TracedEvent, TracedReport } from '../../core/trace.ts'
import { labelNode } from '../../measures/why.ts'
import type { Finding } from '../contract.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import { nameNode, plural, who } from '../format.ts'
import type { Clues } from '../history/investigate.ts'
import { isRequestTimer } from '../history/timer-log.ts'
import { scriptedNodes } from '../soak/schedule.ts'
import type { Effect } from '../subject/subject.ts'
import type { DiagramEvent, DiagramMessage, DiagramNode, PendingTimer, SequenceFigure } from './failure-diagram.ts'
import { findEffect, type Fault } from './find-fault.ts'
import { labelOf, summaryOf, timerLabel } from './labels.ts'
import { isArrivalOf, isLikeFault, isLost, maxRows, selectRows, type Selection } from './select-rows.ts'
import { labelChange } from './describe-clues.ts'

/** Besides the fault and the packets whose arrival is shown, a row draws at most this many. */
const maxExtraArrows = 2
const maxTimers = 2

/** @param effects What the marked event's handler did, in order. */
export function drawSequence(
  finding: Finding,
  fault: Fault,
  evidence: Evidence,
  clues: Clues,
  effects: readonly Effect[] = [],
): SequenceFigure {
  const selection = selectRows(finding, fault, evidence, clues)
  const { nodeNames: names = [], neglected, due, background = true } = finding.focus ?? {}
  const { nodes, rows, fields } = selection
  const scripted = scriptedNodes(evidence.spec)
  const messages = rows.flatMap((_, index) => arrowsFrom(index, selection, fault, evidence))
  const isArrowMarked = messages.some((message) => message.fault !== undefined)
  const onShownNodes = [...evidence.trace.events()].filter(
    ({ node, kind }) => nodes.includes(node) && !scripted.has(node) && kind !== 'start',
  )
  const events = rows.map((row, index): DiagramEvent => {
    const { number, time, node, kind } = row
    const isMarked = number === fault.event.number
    const drawn = messages.filter(({ sentAt, status }) => sentAt === index && status !== 'missing').length
    // Next to a wrong packet or report, other types of packets are noise.
    const counted = evidence.sentBy(number).filter((packet) => fault.kind === 'event' || isLikeFault(packet, fault))
    const undrawn = isMarked && selection.showsSiblings && background && due === undefined ? counted.length - drawn : 0
    const change = labelClue(number, clues)
    const reports = isMarked && fault.kind === 'report' ? [fault.report] : evidence.reportedBy(number)
    // Next to a wrong packet, a report is only context.
    const reportFields = fields ?? (isMarked && 'packet' in fault ? ['peer'] : undefined)
    const isAboutOtherItem = number === selection.incidentalEvent
    const showsReport =
      number >= fault.event.number ||
      (selection.related.includes(number) && !isAboutOtherItem) ||
      (node === fault.event.node && change === undefined)
    // If a peer's row is only there for the packet that it sent, what prompted that packet doesn't matter.
    const isOnlySender =
      (kind === 'message' || kind === 'timer') &&
      drawn > 0 &&
      node !== fault.event.node &&
      !selection.related.includes(number)
    // A row's text is drawn above its arrows, so it reads as if it came first.
    const order = isMarked && isSentBeforeReports(fault, evidence, effects) ? ' after sending' : ''
    const parts = [
      isOnlySender || isAboutOtherItem || messages.some(({ receivedAt }) => receivedAt === index)
        ? []
        : describeRow(row, fields, names),
      showsReport ? describeReports(reports, reportFields).map((text) => text + order) : [],
      undrawn > 0 ? `sends ${plural(undrawn, drawn > 0 ? 'more packet' : 'packet')}` : [],
    ]
    const mark = fault.kind === 'missing-packet' ? `no ${labelOf(fault.packet.message).label} sent` : fault.mark
    return {
      event: number,
      time,
      node,
      kind: kind === 'restart' ? 'start' : kind === 'crash' || kind === 'control' ? 'action' : kind,
      label: parts.flat().join(', '),
      skipped: onShownNodes.filter((each) => each.number > (rows[index - 1]?.number ?? 0) && each.number < number)
        .length,
      ...(change !== undefined && !isMarked && { change }),
      ...(isMarked && !isArrowMarked && mark !== '' && { fault: mark }),
    }
  })
  const lifelines = nodes.map((node): DiagramNode => {
    const downtime = isPlayed(node, rows, evidence) ? [] : findDowntime(node, rows, evidence)
    return {
      node,
      label: node < 0 ? 'no such node' : node in names ? `${names[node]} (${node})` : who(node),
      ...(node >= 0 && (scripted.has(node) || evidence.labNodes?.has(node) === false) && { isScripted: true }),
      ...(node === neglected?.node && { neglected: neglected.mark }),
      ...(downtime.length > 0 && { downtime }),
    }
  })
  const figure: SequenceFigure = { kind: 'sequence', nodes: lifelines, events, messages }
  const isOverdue = due !== undefined && due > fault.event.time && fault.kind !== 'packet' && fault.kind !== 'report'
  return addTimers(isOverdue ? moveFaultToDeadline(figure, fault.event.node, due) : figure, clues)
}

function isSentBeforeReports(fault: Fault, evidence: Evidence, effects: readonly Effect[]): boolean {
  const send = fault.kind === 'packet' ? findEffect(fault, evidence, effects) : undefined
  return send !== undefined && effects.indexOf(send) < effects.findIndex((effect) => effect.do === 'report')
}

function describeReports(reports: readonly TracedReport[], fields: Selection['fields']): string[] {
  const [first] = reports
  if (first === undefined) return []
  const count = reports.filter(({ event }) => event === first.event).length
  return [
    count > 1
      ? `reports '${first.event}' ${count === 2 ? 'twice' : `${count} times`}`
      : `reports ${summaryOf(first.event, first.detail, fields)}`,
  ]
}

function labelClue(event: number, { change, timer, lostTimer }: Clues): string | undefined {
  if (lostTimer !== undefined)
    return lostTimer.call.event === event
      ? `${lostTimer.isCanceled ? 'cancels' : 'replaces'} ${timerLabel(lostTimer.name)}`
      : undefined
  if (timer !== undefined) return timer.setIn === event ? `sets ${timerLabel(timer.name)}` : undefined
  return change?.call.event === event ? labelChange(change) : undefined
}

/** Returns the periods in which a node was down, as far as they overlap the rows. */
function findDowntime(
  node: number,
  rows: Selection['rows'],
  { trace }: Evidence,
): NonNullable<DiagramNode['downtime']> {
  const own = [...trace.events()].filter((event) => event.node === node && event.number <= rows.at(-1)!.number)
  return own
    .flatMap(({ kind, time }, i) => {
      if (kind !== 'crash') return []
      const restart = own.slice(i).find((event) => event.kind === 'restart')
      return { from: time, ...(restart && { until: restart.time }) }
    })
    .filter(({ until = Infinity }) => until > rows[0]!.time)
}

/** Adds a row for the time at which the missing output was due, so that an earlier handler doesn't get the blame. */
function moveFaultToDeadline(figure: SequenceFigure, node: number, time: number): SequenceFigure {
  const row = figure.events.findLastIndex((event) => event.time <= time) + 1
  const shift = (index: number): number => (index < row ? index : index + 1)
  const fault = figure.events.find((event) => event.fault !== undefined)?.fault
  const deadline: DiagramEvent = { kind: 'deadline', time, node, label: '', skipped: 0, ...(fault && { fault }) }
  const events = figure.events.map(({ fault: _, ...event }): DiagramEvent => event).toSpliced(row, 0, deadline)
  const messages = figure.messages.map((message) => ({
    ...message,
    sentAt: message.status === 'missing' ? row : shift(message.sentAt),
    ...(message.receivedAt !== undefined && { receivedAt: shift(message.receivedAt) }),
  }))
  return { ...figure, events, messages: messages.sort((a, b) => a.sentAt - b.sentAt) }
}

function addTimers(figure: SequenceFigure, { timer, pendingTimers = [] }: Clues): SequenceFigure {
  const { events } = figure
  const lastEvent = Math.max(...events.map(({ event = 0 }) => event))
  const timers = (timer === undefined ? pendingTimers : [timer])
    .filter(({ dueTime, endedIn }) => dueTime > events.at(-1)!.time && endedIn > lastEvent)
    .slice(0, maxTimers)
    .map(({ node, name, dueTime, setIn }): PendingTimer => {
      const setAt = events.findIndex(({ event }) => event === setIn)
      return { node, label: timerLabel(name), dueTime, ...(setAt >= 0 && { setAt }) }
    })
  return timers.length === 0 ? figure : { ...figure, timers }
}

function arrowsFrom(sentAt: number, selection: Selection, fault: Fault, evidence: Evidence): DiagramMessage[] {
  const { nodes, rows, related, fields } = selection
  const { number, node: from, peer } = rows[sentAt]!
  const isMarked = number === fault.event.number
  const arrows: DiagramMessage[] = []
  const packets = evidence.sentBy(number).filter((packet) => packet.from === from && nodes.includes(packet.to))
  const similar = packets.filter((packet) => isLikeFault(packet, fault))
  const hasExtras = isMarked ? selection.showsSiblings : related.includes(number)
  const others = selection.itemReceipts.includes(number) ? packets.filter(({ to }) => to === peer) : packets
  const relevant = hasExtras ? (similar.length > 0 ? similar : others) : []
  const extras = relevant
    .filter((packet) => fault.kind !== 'packet' || packet !== fault.packet)
    .slice(0, maxExtraArrows)
  for (const packet of packets) {
    const { to } = packet
    const isFault = fault.kind === 'packet' && packet === fault.packet
    const receivedAt = rows.findIndex(
      (row, index) => isArrivalOf(packet, row) && arrows.every((arrow) => arrow.receivedAt !== index),
    )
    if (!isFault && receivedAt < 0 && !extras.includes(packet)) continue
    arrows.push({
      from,
      to,
      ...labelPacket(packet, evidence, fields),
      sentAt,
      ...(receivedAt >= 0 && { receivedAt }),
      status: receivedAt < 0 && !isPlayed(to, rows, evidence) && isLost(packet, evidence) ? 'lost' : 'sent',
      ...(isFault && { fault: fault.mark }),
    })
  }
  if (isMarked && fault.kind === 'missing-packet' && fault.packet.to !== undefined) {
    const { to, message } = fault.packet
    arrows.push({ from, to, ...labelOf(message, fields), sentAt, status: 'missing', fault: fault.mark })
  }
  return arrows
}

/** If the search delayed or duplicated a packet, that matters more than its fields. */
function labelPacket(
  { message, to }: SentPacket,
  { run }: Evidence,
  fields: Selection['fields'],
): Pick<DiagramMessage, 'label' | 'detail'> {
  const plain = labelOf(message, fields)
  const hit = run.faults?.hits.find(({ packet }) => packet?.message === message && packet.to === to)
  if (hit?.fault.action === 'delay-packet') return { label: `late ${plain.label}` }
  return hit?.fault.action === 'duplicate-packet' ? { label: `${plain.label} ×2` } : plain
}

/** The simulator treats a scripted peer as down and drops its packets, but the test that plays the peer sees them. */
function isPlayed(peer: number, rows: Selection['rows'], evidence: Evidence): boolean {
  const { trace, spec } = evidence
  const injections = rows.flatMap((row) => {
    if (row.kind === 'control') return row.node === peer ? row : []
    const cause = row.kind === 'message' && row.peer === peer && trace.has(row.cause) && trace.event(row.cause)
    return cause && cause.kind === 'control' ? cause : []
  })
  const speaksWhileDown = findDowntime(peer, rows, evidence).some(({ from, until = Infinity }) =>
    injections.some(({ time }) => time >= from && time < until),
  )
  return speaksWhileDown || scriptedNodes(spec).has(peer)
}

function describeRow(
  { kind, subject, peer }: TracedEvent,
  fields: Selection['fields'],
  names: readonly string[],
): string {
  if (kind === 'message') {
    const { label, detail } = labelOf(subject as Message, fields ?? [])
    return `gets ${label}${detail === undefined ? '' : ` (${detail})`} from ${nameNode(peer, names)}`
  }
  if (kind === 'command') return summaryOf((subject as Message).type, subject, fields)
  if (kind === 'timer') return isRequestTimer(String(subject)) ? 'request times out' : timerLabel(subject)
  return { start: 'starts', restart: 'restarts', crash: 'crashes', control: 'sent by the test' }[kind]
}

/** Draws the steps of a check that drives one node directly, without a simulation. */
export function drawSteps({ why: steps, focus }: Finding): SequenceFigure {
  const { node } = steps.at(-1)!
  const positions = [...steps.keys()]
  const related = positions.filter((i) => focus?.related?.includes(i))
  const shown = [...new Set([...related, ...positions.slice(related.length > 0 ? -1 : -3)])].slice(-maxRows)
  const events = shown.map((position, index): DiagramEvent => {
    const step = steps[position]!
    return {
      time: step.time,
      node,
      kind: 'action',
      label:
        step.node === node || step.node < 0
          ? step.text
          : `${labelNode(step.node, focus?.nodeRoles ?? focus?.nodeNames)} ${step.text}`,
      skipped: position - (shown[index - 1] ?? -1) - 1,
      ...(index === shown.length - 1 && { fault: focus?.mark ?? 'check fails here' }),
    }
  })
  return { kind: 'sequence', nodes: [{ node, label: node < 0 ? 'your code' : who(node) }], events, messages: [] }
}
