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

/** A box, with its line and the columns that it spans. */
interface PlacedBox extends Box {
  readonly line: number
  readonly start: number
  readonly end: number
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

function rowLines({ label, boxes, fault }: BoxRow, minWidth: (index: number) => number, out: Output): string[] {
  const margin = `  ${label}  `
  const room = out.columns - margin.length
  const placed = placeBoxes(boxes.length > 0 ? boxes : [noBoxes], minWidth, room)
  const lines = Map.groupBy(placed, ({ line }) => line)
  const drawn = [...lines.values()].map((lineBoxes) => drawBoxes(lineBoxes, out))
  const marked = fault === undefined ? drawn : addFault(drawn, placed, { fault, room, out })
  return marked.map((line, i) => (i === 0 ? margin : ' '.repeat(margin.length)) + line)
}

/** Wraps between the boxes, never inside one. */
function placeBoxes(boxes: readonly Box[], minWidth: (index: number) => number, room: number): PlacedBox[] {
  let line = 0
  let column = 0
  return boxes.map((box, i) => {
    const text = truncate(box.text, room)
    if (i > 0 && column + text.length > room) {
      line++
      column = 0
    }
    const placed = { ...box, text, line, start: column, end: column + text.length }
    column += Math.max(text.length, minWidth(i)) + 1
    return placed
  })
}

function drawBoxes(boxes: readonly PlacedBox[], out: Output): string {
  return boxes.map((box, i) => ' '.repeat(box.start - (boxes[i - 1]?.end ?? 0)) + emphasize(box, out)).join('')
}

/** Puts a fault's words beside the row, or else under the box that they're about. */
function addFault(
  lines: readonly string[],
  boxes: readonly PlacedBox[],
  { fault, room, out }: { fault: string; room: number; out: Output },
): string[] {
  const words = truncate(fault, room - 2)
  const faulty = boxes.filter(({ emphasis }) => emphasis === 'wrong' || emphasis === 'missing')
  const target = faulty.length === 1 ? faulty[0] : undefined
  const last = boxes.at(-1)!
  const beside = ` ${target ? '←' : '✗'} ${words}`
  // Beside any other box, the words would seem to be about that one.
  const fitsBeside = last.end + beside.length <= room && (target === undefined || target === last)
  if (fitsBeside) return lines.with(-1, lines.at(-1)! + out.orange(beside))
  if (target === undefined) return [...lines, out.orange(`✗ ${words}`)]
  return lines.toSpliced(target.line + 1, 0, out.orange(pointAt(target.start, words, room)))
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

export function rankingLines(figure: RankingFigure, out: Output, maxLines: number): string[] {
  const { rows, cutoff } = figure
  const labels = align(rows.map(({ label }) => label))
  const values = align(rows.map(({ value, valueLabel }) => valueLabel ?? formatNumber(value)))
  const outcomes = rows.map(({ choice, fault }) => [choice, fault && `✗ ${fault}`].filter(Boolean).join(' '))
  const writeRow = (i: number, bar: string): string => `  ${labels[i]}  ${values[i]} ${bar} ${outcomes[i]}`
  const freeColumns = out.columns - Math.max(...rows.map((_, i) => writeRow(i, '').length))
  const barColumns = out.isLive ? Math.max(0, Math.min(maxRankBarColumns, freeColumns)) : 0
  const highest = Math.max(...rows.map(({ value }) => value)) || 1
  const dropped = chooseDroppedRows(figure, maxLines)

  const lines: string[] = []
  for (const [i, row] of rows.entries()) {
    const { value, choice, fault } = row
    const length = Math.max(0, Math.ceil((barColumns * value) / highest))
    const bar = (choice || fault ? '█' : '░').repeat(length).padEnd(barColumns)
    const style = fault ? out.orange : choice ? out.bold : out.dim
    if (!dropped.includes(row)) lines.push(style(truncate(writeRow(i, bar).trimEnd(), out.columns)))
    if (cutoff?.count === i + 1)
      lines.push(out.dim(truncate(`  ${'╌'.repeat(barColumns)} ↑ ${cutoff.label}`, out.columns)))
  }
  return dropped.length === 0 ? lines : [...lines, out.dim(`  ${strings.omitted(dropped.length)}`)]
}

/** Drops rows without a fault from the bottom up, and the chosen ones last. */
function chooseDroppedRows({ rows, cutoff }: RankingFigure, maxLines: number): RankingFigure['rows'] {
  const excess = rows.length + (cutoff ? 1 : 0) - maxLines
  if (excess <= 0) return []
  const sound = rows.filter(({ fault }) => fault === undefined).toReversed()
  const candidates = [...sound.filter(({ choice }) => !choice), ...sound.filter(({ choice }) => choice)]
  // The line that counts the dropped rows takes the place of one more.
  return candidates.slice(0, excess + 1)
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
