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

function labeledRow(label: string, content: Markup, fault: string | undefined): Markup {
  return html`<div class="ff-row-label">${label}</div>
    ${content}${fault ? html`<div class="ff-row-fault ff-large ff-wrong">${fault}</div>` : null}`
}

export function slotsHtml({ rows }: SlotsFigure): Markup {
  const labels = rows.flatMap(({ slots }) =>
    slots.flatMap(({ label = '', detail = '' }) => [label, ...detail.split(' ')]),
  )
  const longest = Math.max(0, ...labels.map(({ length }) => length))
  const columns = Math.max(1, ...rows.map(({ slots, omitted }) => slots.length + (omitted ? 1 : 0)))
  const slotHeight = rows.length * Math.ceil(columns / 4) > 3 ? 46 : 54
  const sizes = `--label-length: ${longest}; --columns: ${columns}; --slot-height: ${slotHeight}px`
  const drawn = rows.map(({ label, slots, omitted, fault }) => {
    const rest = omitted ? strings.omitted(omitted) : slots.length === 0 ? strings.none : undefined
    const content = html`<div class="ff-slots">
      ${slots.map(slotHtml)}${rest && html`<i class="ff-soft">${rest}</i>`}
    </div>`
    return labeledRow(label, content, fault)
  })
  return html`<div class="ff-rows ${longest === 0 ? 'ff-unlabeled' : ''}" style="${sizes}">${drawn}</div>`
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
