/** Draws the figures that are rows of boxes or bars in text. Brackets and marks repeat whatever the colors say. */
import type {
  ByteField,
  BytesFigure,
  Emphasis,
  MeasurementFigure,
  RankingFigure,
  Slot,
  SlotsFigure,
} from '@peerlab/engine/judging'
import { formatMeasurement, formatNumber, strings } from '../../../course/failures/strings.ts'
import type { Output } from '../../shared/output.ts'
import { truncate, wrap } from './terminal-text.ts'

interface Box {
  readonly text: string
  readonly emphasis: Emphasis | 'faint' | undefined
}

interface BoxRow {
  readonly label: string
  readonly boxes: readonly Box[]
  readonly fault: string | undefined
}

const noBoxes: Box = { text: strings.none, emphasis: 'faint' }
const maxLabelColumns = 24
const maxMergedColumns = 36
const maxPaddingColumns = 14
const maxRankBarColumns = 20

/** Cuts and pads the texts to the same width. */
function align(texts: readonly string[]): string[] {
  const cut = texts.map((text) => truncate(text, maxLabelColumns))
  return cut.map((text) => text.padEnd(Math.max(...cut.map(({ length }) => length))))
}

function emphasize({ text, emphasis }: Box, out: Output): string {
  if (emphasis === undefined) return text
  return { subject: out.blue, wrong: out.orange, missing: out.orange, faint: out.dim }[emphasis](text)
}

function createBox(content: string, emphasis: Emphasis | undefined): Box {
  if (emphasis === 'missing') return { text: `(${strings.missing}: ${content})`, emphasis }
  return { text: emphasis === 'wrong' ? `[✗ ${content}]` : `[${content}]`, emphasis }
}

/** Lines up the boxes in columns, so that rows can be compared, unless that takes more lines or leaves wide gaps. */
function tableLines(rows: readonly BoxRow[], out: Output): string[] {
  const labels = align(rows.map(({ label }) => label))
  const draw = (minWidth: (index: number) => number): string[] =>
    rows.flatMap((row, i) => rowLines({ ...row, label: labels[i]! }, minWidth, out))
  // Nothing follows a row's last box, so it doesn't widen its column.
  const inner = rows.map(({ boxes }) => boxes.slice(0, -1).map(({ text }) => text.length))
  const columnWidth = (index: number): number => Math.max(...inner.map((widths) => widths[index] ?? 0))
  const hasWideGap = inner.some((widths) => widths.some((width, i) => columnWidth(i) - width > maxPaddingColumns))
  const aligned = draw(columnWidth)
  const packed = draw(() => 0)
  return hasWideGap || aligned.length > packed.length ? packed : aligned
}

/** Wraps between the boxes, never inside one. */
function rowLines({ label, boxes, fault }: BoxRow, minWidth: (index: number) => number, out: Output): string[] {
  const margin = `  ${label}  `
  const room = out.columns - margin.length
  const lines = ['']
  const faulty: { line: number; column: number; isLast: boolean }[] = []
  let column = 0
  let end = 0
  for (const [i, box] of (boxes.length > 0 ? boxes : [noBoxes]).entries()) {
    const text = truncate(box.text, room)
    if (i > 0 && column + text.length > room) {
      lines.push('')
      column = 0
      end = 0
    }
    lines[lines.length - 1] += ' '.repeat(column - end) + emphasize({ ...box, text }, out)
    if (box.emphasis === 'wrong' || box.emphasis === 'missing')
      faulty.push({ line: lines.length - 1, column, isLast: i === boxes.length - 1 })
    end = column + text.length
    column += Math.max(text.length, minWidth(i)) + 1
  }
  if (fault !== undefined) {
    const words = truncate(fault, room - 2)
    const target = faulty.length === 1 ? faulty[0] : undefined
    const beside = ` ${target ? '←' : '✗'} ${words}`
    // Beside any other box, the words would seem to be about that one.
    if (end + beside.length <= room && (target?.isLast ?? true)) lines[lines.length - 1] += out.orange(beside)
    else if (target) lines.splice(target.line + 1, 0, out.orange(pointAt(target.column, words, room)))
    else lines.push(out.orange(`✗ ${words}`))
  }
  return lines.map((line, i) => (i === 0 ? margin : ' '.repeat(margin.length)) + line)
}

/** Returns a caret in a column, with the words on whichever side has room. */
function pointAt(column: number, words: string, room: number): string {
  const after = `${' '.repeat(column)}^ ${words}`
  if (after.length <= room) return after
  return words.length < column ? `${words} ^`.padStart(column + 1) : `✗ ${words}`
}

/** Turns a run of missing slots into one list, so that it says "missing" only once. */
function mergeMissing(slots: readonly Slot[]): Slot[] {
  const canMerge = (slot?: Slot): boolean =>
    slot?.emphasis === 'missing' && slot.label !== undefined && slot.detail === undefined
  const merged: Slot[] = []
  for (const slot of slots) {
    const previous = merged.at(-1)
    const label = [previous?.label, slot.label].join(', ')
    if (canMerge(previous) && canMerge(slot) && label.length <= maxMergedColumns)
      merged[merged.length - 1] = { ...slot, label }
    else merged.push(slot)
  }
  return merged
}

export function slotLines({ rows }: SlotsFigure, out: Output): string[] {
  const hasLabels = rows.some(({ slots }) => slots.some(({ label }) => label !== undefined))
  const toBox = ({ label, detail, isEmpty, emphasis }: Slot): Box => {
    if (hasLabels) return createBox([label ?? (isEmpty && strings.empty), detail].filter(Boolean).join(', '), emphasis)
    if (emphasis === undefined) return { text: isEmpty ? '·' : '■', emphasis: 'faint' }
    return { text: { subject: '●', wrong: '✗', missing: '○' }[emphasis], emphasis }
  }
  const boxRows = rows.map(({ label, slots, omitted, fault }) => {
    const rest: Box[] = omitted ? [{ text: strings.omitted(omitted), emphasis: 'faint' }] : []
    return { label, boxes: [...(hasLabels ? mergeMissing(slots) : slots).map(toBox), ...rest], fault }
  })
  return tableLines(boxRows, out)
}

export function byteLines({ rows }: BytesFigure, out: Output): string[] {
  const toBox = ({ label, length, content, emphasis }: ByteField): Box =>
    createBox(`${label}, ${length} B${content ? `: ${content}` : ''}`, emphasis)
  const boxRows = rows.map(({ label, fields, fault }) => ({ label, boxes: fields.map(toBox), fault }))
  return tableLines(boxRows, out)
}

/** @param maxLines To fit, rows without a fault are dropped, starting with the last one that wasn't chosen. */
export function rankingLines({ rows, cutoff }: RankingFigure, out: Output, maxLines: number): string[] {
  const labels = align(rows.map(({ label }) => label))
  const highest = Math.max(...rows.map(({ value }) => value)) || 1
  const values = align(rows.map(({ value, valueLabel }) => valueLabel ?? formatNumber(value)))
  const outcomes = rows.map(({ choice, fault }) => [choice, fault && `✗ ${fault}`].filter(Boolean).join(' '))
  const textColumns = Math.max(...outcomes.map((outcome, i) => `  ${labels[i]}  ${values[i]}  ${outcome}`.length))
  const barColumns = out.isLive ? Math.max(0, Math.min(maxRankBarColumns, out.columns - textColumns)) : 0
  const sound = rows.filter(({ fault }) => fault === undefined).toReversed()
  const excess = rows.length + (cutoff ? 1 : 0) - maxLines
  const dropped = sound.toSorted((a, b) => Number(!b.choice) - Number(!a.choice)).slice(0, excess > 0 ? excess + 1 : 0)
  const lines = rows.flatMap((row, i) => {
    const { value, choice, fault } = row
    const bar = (choice || fault ? '█' : '░')
      .repeat(Math.max(0, Math.ceil((barColumns * value) / highest)))
      .padEnd(barColumns)
    const style = fault ? out.orange : choice ? out.bold : out.dim
    const line = style(truncate(`  ${labels[i]}  ${values[i]} ${bar} ${outcomes[i]}`.trimEnd(), out.columns))
    const rule =
      cutoff?.count === i + 1 ? [out.dim(truncate(`  ${'╌'.repeat(barColumns)} ↑ ${cutoff.label}`, out.columns))] : []
    return dropped.includes(row) ? rule : [line, ...rule]
  })
  return dropped.length === 0 ? lines : [...lines, out.dim(`  ${strings.omitted(dropped.length)}`)]
}

export function measurementLines(figure: MeasurementFigure, out: Output): string[] {
  const { value, limit, bound } = figure
  const formatted = formatMeasurement(figure)
  const scale = Math.min(40, out.columns / 3) / (Math.max(value, limit) || 1)
  const bar = (amount: number, block: string): string => block.repeat(Math.max(0, Math.round(amount * scale)))
  return [
    ...wrap(out.orange(`${bar(value, '█')} ${formatted.value}`.trim()), out.columns, `  ${strings.actual.padEnd(10)}`),
    ...wrap(`${bar(limit, '░')} ${formatted.limit}`.trim(), out.columns, `  ${strings.bound[bound].padEnd(10)}`),
  ]
}
