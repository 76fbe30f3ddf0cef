/** Draws a message sequence diagram in text. */
import type { DiagramMessage, SequenceFigure } from '@peerlab/engine/judging'
import {
  describeRow,
  isDown,
  isReceiverDown,
  nodeStatus,
  sequenceRows,
  type SequenceRow,
} from '../../../course/failures/sequence-rows.ts'
import { formatTime, strings } from '../../../course/failures/strings.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { truncate, wrap } from './terminal-text.ts'

interface Row {
  readonly lines: readonly string[]
  readonly isFault?: boolean
  /** Set if the row shows the earlier change that led to the fault. */
  readonly isCause?: boolean
  /** Set if the row only counts the events that were left out. */
  readonly isGap?: boolean
}

const width = 80
const timeWidth = 10
const firstLifeline = 12

/**
 * In a narrow or plain terminal, the diagram becomes one sentence per event.
 *
 * @param maxLines The oldest rows are dropped to fit. The result is empty if there's no room for the fault.
 */
export function sequenceLines(figure: SequenceFigure, out: Output, maxLines = Infinity): string[] {
  const isDrawn = out.isLive && out.columns >= width
  const heading = isDrawn ? headingLines(figure, out) : statusSentences(figure, out.columns)
  const rows = isDrawn ? drawnRows(figure, out) : sentenceRows(figure, out.columns)
  const lines = (): string[] => [...heading, ...rows.flatMap((row) => row.lines)]
  while (rows.length > 0 && lines().length > maxLines) {
    // What led to the fault explains more than what followed it.
    const fault = rows.findIndex(({ isFault }) => isFault)
    const gap = rows.findIndex(({ isGap }) => isGap)
    const oldest = rows.findIndex(({ isCause, isFault }) => !isCause && !isFault)
    if (gap >= 0) rows.splice(gap, 1)
    else if (fault >= 0 && fault <= 2 && fault < rows.length - 1) rows.pop()
    else rows.splice(Math.max(0, oldest), 1)
  }
  return rows.length === 0 ? [] : lines()
}

function lifelineColumn({ nodes }: SequenceFigure, node: number): number {
  return firstLifeline + nodes.findIndex((each) => each.node === node) * (nodes.length === 3 ? 21 : 28)
}

function headingLines(figure: SequenceFigure, out: Output): string[] {
  let names = ''
  let statuses = ''
  let statusEnd = 0
  for (const node of figure.nodes) {
    const column = lifelineColumn(figure, node.node) - 2
    names = names.padEnd(column) + truncate(node.isScripted ? `${node.label} (${strings.test})` : node.label, 20)
    const status = truncate(nodeStatus(figure, node) ?? '', 20)
    if (status === '') continue
    statuses += ''.padEnd(column - statusEnd) + (node.neglected ? out.orange(status) : status)
    statusEnd = column + status.length
  }
  return statuses === '' ? [out.bold(names)] : [out.bold(names), statuses]
}

function statusSentences(figure: SequenceFigure, columns: number): string[] {
  return figure.nodes.flatMap((node) => {
    const status = nodeStatus(figure, node)
    return status === undefined ? [] : wrap(printable(`${node.label}: ${status}.`), columns, '  ')
  })
}

function drawnRows(figure: SequenceFigure, out: Output): Row[] {
  return sequenceRows(figure).flatMap((event, index) => drawEvent(figure, event, index, out))
}

function drawEvent(figure: SequenceFigure, event: SequenceRow, index: number, out: Output): Row[] {
  const lifelines = figure.nodes.reduce(
    (line, node) => line.padEnd(lifelineColumn(figure, node.node)) + (isDown(node, event.time) ? '┊' : '│'),
    '',
  )
  const row = (column: number, text: string, fault?: string, time = ''): Row => {
    const room = out.columns - column - 2
    const mark = fault === undefined ? '' : `✗ ${printable(fault)}`
    const parts = wrap([text, mark].filter(Boolean).join(text.length + mark.length < room ? ' ' : '\n'), room)
    const lines = parts.map((part, i) => {
      const drawn = i === 0 ? part : `│ ${part}`
      const left = (i === 0 ? time : '').padStart(timeWidth) + lifelines.slice(timeWidth, column)
      return (
        out.dim(left) +
        (fault === undefined ? drawn : out.orange(drawn)) +
        out.dim(lifelines.slice(column + drawn.length))
      )
    })
    return { lines, isFault: fault !== undefined }
  }
  const { node, kind, label, change, fault, skipped } = event
  const time = formatTime(event.time)
  const sent = figure.messages.filter(({ sentAt }) => sentAt === index)
  const received = figure.messages.find(({ receivedAt }) => receivedAt === index)
  const arrival = received && sent.length === 0 ? `gets ${received.label}` : ''
  const text = [truncate(label || arrival, 60), truncate(change ?? '', 60)].filter(Boolean).join(', ')
  const symbol = change !== undefined ? '■' : kind === 'pending' || kind === 'deadline' ? '◷' : '●'
  const gap = { lines: [out.dim(`${' '.repeat(firstLifeline)}⋮ ${strings.skipped(skipped, index)}`)], isGap: true }
  const own = {
    ...row(lifelineColumn(figure, node), `${symbol} ${text}`.trimEnd(), fault, time),
    isCause: change !== undefined,
  }
  // An event that has nothing to say shares a line with its first message.
  const isSilent = text === '' && fault === undefined && sent.length > 0
  const arrows = sent.map((message, i) => {
    const from = lifelineColumn(figure, message.from)
    const to = lifelineColumn(figure, message.to)
    const fate = message.fault === undefined && isReceiverDown(figure, message) ? ` ${strings.receiverDown}` : ''
    return row(Math.min(from, to), arrow(message, to - from) + fate, message.fault, isSilent && i === 0 ? time : '')
  })
  return [...(skipped > 0 ? [gap] : []), ...(isSilent ? [] : [own]), ...arrows]
}

/** @param distance The number of columns from the sender to the receiver, which is negative toward the left. */
function arrow({ label, detail, status, fault }: DiagramMessage, distance: number): string {
  if (distance === 0) return `${status === 'missing' ? '○' : '├─>'} ${truncate(label, 40)} to itself`
  const length = Math.abs(distance) - 2
  const full = detail === undefined ? label : `${label}, ${detail}`
  const text = ` ${truncate(full.length <= length - 4 ? full : label, length - 2)} `
  const [stroke, rightTail, leftTail] = status === 'missing' ? ['· ', '│', '│'] : fault === undefined ? '─├┤' : '═╞╡'
  const shaft = text.padStart(Math.floor((length + text.length) / 2), stroke).padEnd(length, stroke)
  const head = status === 'lost' ? '×' : distance > 0 ? '>' : '<'
  const end = status === 'missing' ? '○' : '│'
  return distance > 0 ? `${rightTail}${shaft}${head}${end}` : `${end}${head}${shaft}${leftTail}`
}

function sentenceRows(figure: SequenceFigure, columns: number): Row[] {
  return sequenceRows(figure).map((event, index) => {
    const sent = figure.messages.filter(({ sentAt }) => sentAt === index)
    return {
      lines: wrap(printable(describeRow(figure, event, index)), columns, '  '),
      isFault: [event, ...sent].some(({ fault }) => fault !== undefined),
      isCause: event.change !== undefined,
    }
  })
}
