/** Draws the figures that are rows of boxes or bars in text. Brackets and marks repeat whatever the colors say. */
import type {
  BytesFigure,
  Emphasis,
  MeasurementFigure,
  RankingFigure,
  Slot,
  SlotsFigure,
} from '@peerlab/engine/judging'
import { formatMeasurement, formatNumber, strings } from '../../../course/failures/strings.ts'
import type { Output } from '../../shared/output.ts'
import { heightOf, truncate, wrap } from './terminal-text.ts'

const maxLabelColumns = 24
const maxRankBarColumns = 20

/** Cuts and pads the texts to the same width. */
function align(texts: readonly string[]): string[] {
  const cut = texts.map((text) => truncate(text, maxLabelColumns))
  return cut.map((text) => text.padEnd(Math.max(...cut.map(({ length }) => length))))
}

function emphasize(text: string, emphasis: Emphasis | undefined, out: Output): string {
  if (emphasis === undefined) return text
  return emphasis === 'subject' ? out.blue(text) : out.orange(text)
}

function box(content: string, emphasis: Emphasis | undefined, out: Output): string {
  const text = truncate(content, Math.floor(out.columns / 2))
  if (emphasis === 'missing') return out.orange(`(${strings.missing}: ${text})`)
  return emphasize(emphasis === 'wrong' ? `[✗ ${text}]` : `[${text}]`, emphasis, out)
}

/** Wraps between the boxes, never inside one. */
function boxRow(label: string, boxes: readonly string[], fault: string | undefined, out: Output): string[] {
  const margin = `  ${label} `
  const mark = fault === undefined ? [] : [out.orange(truncate(`✗ ${fault}`, out.columns - margin.length - 1))]
  const lines = [margin]
  for (const item of [...(boxes.length > 0 ? boxes : [out.dim(strings.none)]), ...mark]) {
    if (heightOf([`${lines.at(-1)} ${item}`], out.columns) > 1) lines.push(' '.repeat(margin.length))
    lines[lines.length - 1] += ` ${item}`
  }
  return lines
}

export function slotLines({ rows }: SlotsFigure, out: Output): string[] {
  const labels = align(rows.map(({ label }) => label))
  const hasLabels = rows.some(({ slots }) => slots.some(({ label }) => label !== undefined))
  const draw = ({ label, detail, isEmpty, emphasis }: Slot): string => {
    if (hasLabels) return box([label ?? (isEmpty && strings.empty), detail].filter(Boolean).join(', '), emphasis, out)
    if (emphasis === undefined) return out.dim(isEmpty ? '·' : '■')
    return emphasize({ subject: '●', wrong: '◆', missing: '○' }[emphasis], emphasis, out)
  }
  return rows.flatMap(({ slots, omitted, fault }, i) => {
    const rest = omitted ? [out.dim(strings.omitted(omitted))] : []
    return boxRow(labels[i]!, [...slots.map(draw), ...rest], fault, out)
  })
}

export function byteLines({ rows }: BytesFigure, out: Output): string[] {
  const labels = align(rows.map(({ label }) => label))
  return rows.flatMap(({ fields, fault }, i) => {
    const boxes = fields.map(({ label, length, content, emphasis }) =>
      box(`${label} ${length} B${content ? `: ${content}` : ''}`, emphasis, out),
    )
    return boxRow(labels[i]!, boxes, fault, out)
  })
}

/** @param maxLines To fit, rows without a fault are dropped, starting with the last one that wasn't chosen. */
export function rankingLines({ rows, cutoff }: RankingFigure, out: Output, maxLines: number): string[] {
  const labels = align(rows.map(({ label }) => label))
  const highest = Math.max(...rows.map(({ value }) => value)) || 1
  const values = align(rows.map(({ value, valueLabel }) => valueLabel ?? formatNumber(value)))
  const barColumns = out.isLive ? Math.min(maxRankBarColumns, Math.floor(out.columns / 4)) : 0
  const sound = rows.filter(({ fault }) => fault === undefined).toReversed()
  const excess = rows.length + (cutoff ? 1 : 0) - maxLines
  const dropped = sound.toSorted((a, b) => Number(!b.choice) - Number(!a.choice)).slice(0, excess > 0 ? excess + 1 : 0)
  const lines = rows.flatMap((row, i) => {
    const { value, choice, fault } = row
    const bar = (choice || fault ? '█' : '░')
      .repeat(Math.max(0, Math.ceil((barColumns * value) / highest)))
      .padEnd(barColumns)
    const outcome = [choice, fault && `✗ ${fault}`].filter(Boolean).join(' ')
    const style = fault ? out.orange : choice ? out.bold : out.dim
    const line = style(truncate(`  ${labels[i]}  ${values[i]} ${bar} ${outcome}`.trimEnd(), out.columns))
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
