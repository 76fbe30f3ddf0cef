/** The figures that are rows of boxes or bars. They're plain HTML, so they fit any width. */
import type {
  ByteField,
  BytesFigure,
  MeasurementFigure,
  RankingFigure,
  Slot,
  SlotsFigure,
} from '@peerlab/engine/judging'
import { html, type Markup } from '../../shared/html.ts'
import { formatMeasurement, formatNumber, strings } from './strings.ts'

const percent = (value: number, whole: number): string => `${Math.round((100 * value) / (whole || 1))}%`

/** @param position how far along the row the fault's text goes */
function labeledRow(label: string, content: Markup, fault: string | undefined, position = '0%'): Markup {
  return html`<div class="ff-row-label">${label}</div>
    ${content}${fault ? html`<div class="ff-row-fault ff-large ff-wrong" style="--at: ${position}">${fault}</div>` : null}`
}

/** In characters: the width of the lab's pane, and what a slot's padding and border take. */
const paneLength = 58
const slotPadding = 2
const maxUnbrokenLength = 11
/** A few short slots get type that's this much larger. */
const roomyScale = 1.3

function slotLength({ label = '', detail = '' }: Slot = {}): number {
  const words = `${label} ${detail}`.split(' ')
  return Math.max(Math.min(label.length, maxUnbrokenLength), ...words.map(({ length }) => length))
}

/** Slots have equal widths, unless narrowing the short ones keeps a row from wrapping. */
function arrangeSlots({ rows }: SlotsFigure, columnLengths: readonly number[]): string {
  const longest = Math.max(...columnLengths)
  const isOneRow = rows.length === 1
  const labels = isOneRow ? 'ff-labels-above' : ''
  if (longest === 0) return `ff-unlabeled ${labels}`
  if (columnLengths.length === 1 && rows.length > 2) return 'ff-list'
  const room = paneLength - (isOneRow ? 0 : slotPadding + Math.max(...rows.map(({ label }) => label.length)))
  const evenLength = columnLengths.length * (longest + slotPadding)
  const fittedLength = columnLengths.reduce((sum, length) => sum + length + slotPadding, 0)
  if (evenLength * roomyScale <= room && longest <= maxUnbrokenLength && rows.length <= 2) return `ff-roomy ${labels}`
  if (evenLength <= room) return labels
  if (fittedLength <= room) return `ff-fitted ${labels}`
  return fittedLength <= paneLength && rows.length <= 3 ? 'ff-fitted ff-labels-above' : labels
}

/** Among labeled slots, a dashed or blank box doesn't explain itself. */
function spellOutGaps(figure: SlotsFigure): SlotsFigure {
  if (figure.rows.every(({ slots }) => slots.every(({ label }) => label === undefined))) return figure
  const spellOut = (slot: Slot): Slot => {
    if (slot.emphasis === 'missing') return { detail: strings.missing, ...slot }
    return slot.isEmpty ? { detail: strings.empty, ...slot } : slot
  }
  return { ...figure, rows: figure.rows.map((row) => ({ ...row, slots: row.slots.map(spellOut) })) }
}

export function slotsHtml(original: SlotsFigure): Markup {
  const figure = spellOutGaps(original)
  const { rows } = figure
  const columns = Math.max(1, ...rows.map(({ slots, omitted }) => slots.length + (omitted ? 1 : 0)))
  const lengths = Array.from({ length: columns }, (_, i) =>
    Math.max(0, ...rows.map(({ slots }) => slotLength(slots[i]))),
  )
  const sizes = [
    `--label-length: ${Math.max(...lengths)}`,
    `--columns: ${columns}`,
    `--fitted-columns: ${lengths.map((length) => `${length + slotPadding}fr`).join(' ')}`,
    `--slot-height: ${rows.length * Math.ceil(columns / 4) > 3 ? 46 : 58}px`,
  ]
  const drawn = rows.map(({ label, slots, omitted, fault }) => {
    const rest = omitted ? strings.omitted(omitted) : slots.length === 0 ? strings.none : undefined
    const content = html`<div class="ff-slots">
      ${slots.map(slotHtml)}${rest && html`<i class="ff-soft">${rest}</i>`}
    </div>`
    const wrong = slots.findIndex(({ emphasis }) => emphasis === 'wrong' || emphasis === 'missing')
    return labeledRow(label, content, fault, percent(Math.max(0, wrong), columns - 1))
  })
  return html`<div class="ff-rows ${arrangeSlots(figure, lengths)}" style="${sizes.join('; ')}">${drawn}</div>`
}

function slotHtml({ label, detail, isEmpty, emphasis }: Slot): Markup {
  return html`<div class="ff-box" data-emphasis="${emphasis ?? (isEmpty && 'empty')}">
    <b>${label}</b> <span>${detail}</span>
  </div>`
}

export function bytesHtml({ rows }: BytesFigure): Markup {
  // On a linear scale, a one-byte field would vanish beside a payload.
  const weigh = ({ length }: ByteField): number => Math.round(6 + Math.sqrt(length))
  const totals = rows.map(({ fields }) => fields.reduce((sum, { length }) => sum + length, 0))
  const fieldHtml = (field: ByteField): Markup =>
    html`<div class="ff-box" data-emphasis="${field.emphasis}" style="flex-grow: ${weigh(field)}">
      <b>${field.label}</b> ${field.content && html`<code>${field.content}</code>`}
      <span>${strings.bytes(field.length)}</span>
    </div>`
  const drawn = rows.map(({ label, fields, fault }, i) => {
    const content = fields.length > 0 ? fields.map(fieldHtml) : html`<i class="ff-soft">${strings.none}</i>`
    return labeledRow(
      label,
      html`<div class="ff-fields" style="width: ${percent(totals[i]!, Math.max(...totals))}">${content}</div>`,
      fault,
    )
  })
  return html`<div class="ff-rows ff-bytes">${drawn}</div>`
}

export function rankingHtml({ rows, cutoff }: RankingFigure): Markup {
  const highest = Math.max(...rows.map(({ value }) => value))
  const drawn = rows.map(({ label, value, valueLabel, choice, fault }, i) => {
    const tone = fault ? 'ff-wrong' : choice ? 'ff-ink' : 'ff-soft'
    return html`<div class="ff-rank ${tone}">
        <b>${label}</b>
        <span class="ff-number">${valueLabel ?? formatNumber(value)}</span>
        <div class="ff-bar" style="width: ${percent(value, highest)}"></div>
        <b>${[choice, fault].filter(Boolean).join(', ')}</b>
      </div>
      ${cutoff?.count === i + 1 ? html`<div class="ff-cutoff">↑ ${cutoff.label}</div>` : null}`
  })
  return html`<div class="ff-ranking">${drawn}</div>`
}

/** The shaded range passes. */
export function measurementHtml(figure: MeasurementFigure): Markup {
  const { value, limit, bound } = figure
  const formatted = formatMeasurement(figure)
  const fullWidth = 1.25 * Math.max(value, limit)
  return html`<div
    class="ff-measurement"
    style="--value: ${percent(value, fullWidth)}; --limit: ${percent(limit, fullWidth)}"
  >
    <div class="ff-limit ff-right">${strings.bound[bound]} ${formatted.limit}</div>
    <div class="ff-plot ff-${bound}"><div></div></div>
    <div class="ff-value ff-wrong">${strings.actual} <b>${formatted.value}</b></div>
  </div>`
}
