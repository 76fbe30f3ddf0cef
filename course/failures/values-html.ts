/** Shows expected and actual values: on their own, as the results of calls, or bit by bit. */
import type { BitRows, CallsFigure, Comparison, DiagramCall } from '@peerlab/engine/judging'
import { html, type Markup } from '../../shared/html.ts'
import { findDifferences, type Span } from './differences.ts'
import { strings } from './strings.ts'

/** Longer results are easier to compare one above the other than in narrow columns. */
const maxColumnLength = 14

export function comparisonHtml(comparison: Comparison): Markup {
  return html`<div class="ff-comparison">
    ${comparison.name && html`<b>${comparison.name}</b>`}${valuesHtml(comparison)}
  </div>`
}

function valuesHtml(comparison: Comparison): Markup {
  const { expected, actual } = findDifferences(comparison)
  const { labels = strings } = comparison
  return html`<dl>
    <dt>${labels.expected}</dt>
    <dd>${spansHtml(expected, 'right')}</dd>
    <dt>${labels.actual}</dt>
    <dd>${spansHtml(actual, 'wrong')}</dd>
  </dl>`
}

function spansHtml(spans: readonly Span[], tone: 'right' | 'wrong'): Markup {
  const parts = spans.map(({ text, isDifferent }) =>
    isDifferent ? html`<mark class="ff-${tone}">${text}</mark>` : html`${text}`,
  )
  return html`<code>${parts}</code>`
}

export function callsHtml({ calls, bits }: CallsFigure): Markup {
  const failed = calls.at(-1)!
  const isStacked = calls.length === 1 || Math.max(failed.expected.length, failed.actual.length) > maxColumnLength
  return html`${bits && bitsSvg(bits)}${isStacked ? calls.map(stackedCallHtml) : callTableHtml(calls)}`
}

function statusHtml({ passed }: DiagramCall): Markup {
  return passed
    ? html`<b class="ff-right" role="img" aria-label="${strings.passed}">✓</b>`
    : html`<b class="ff-wrong" role="img" aria-label="${strings.failed}">✗</b>`
}

function stackedCallHtml(call: DiagramCall): Markup {
  if (call.passed)
    return html`<div class="ff-passed-call">${statusHtml(call)} <code>${call.call} → ${call.actual}</code></div>`
  return html`<div class="ff-comparison">
    <div class="ff-failed-call">${statusHtml(call)} <code class="ff-bold">${keepObjectsWhole(call.call)}</code></div>
    ${valuesHtml(call)}
  </div>`
}

/** Lets long source code wrap between its object literals, instead of inside them. */
function keepObjectsWhole(code: string): Markup[] {
  return code
    .split(/(\[?\{[^{}]*\}[\]),]*)/)
    .map((part, i) => (i % 2 === 0 ? html`${part}` : html`<span class="ff-clause">${part}</span>`))
}

function callTableHtml(calls: readonly DiagramCall[]): Markup {
  const rows = calls.map(
    (call) =>
      html`<tr class="${call.passed ? '' : 'ff-failed'}">
        <td>${statusHtml(call)}</td>
        <td><code>${call.call}</code></td>
        <td><code>${call.expected}</code></td>
        <td class="${call.passed ? 'ff-right' : 'ff-wrong'}"><code>${call.actual}</code></td>
      </tr>`,
  )
  return html`<table class="ff-calls">
    <thead>
      <tr>
        <td></td>
        <th>${strings.call}</th>
        <th>${strings.expected}</th>
        <th>${strings.actual}</th>
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`
}

const bitWidth = 26
const bitRowHeight = 36
const bitsTop = 28
const bitsLeft = 84
const byteGap = 10
const bitX = (bit: number): number => bitsLeft + bit * bitWidth + byteGap * Math.floor(bit / 8)

/** Lines up IDs in binary, and marks the first bit in which they differ. */
function bitsSvg({ rows, offset, firstDifference }: BitRows): Markup {
  const { length } = rows[0]!.bits
  const shared = firstDifference === undefined ? length : firstDifference - offset
  const height = rows.length * bitRowHeight + 12
  const byteNames = Array.from(
    { length: Math.ceil(length / 8) },
    (_, i) => html`<text class="ff-soft" x="${bitX(8 * i + 4)}" y="16">${strings.byte(offset / 8 + i)}</text>`,
  )
  const bitSvg = (bit: string, position: number): Markup => {
    const tone = position < shared ? 'ff-right' : position === shared ? 'ff-bold' : 'ff-soft'
    return html`<text class="ff-bit ${tone}" x="${bitX(position) + bitWidth / 2}">${bit}</text>`
  }
  const drawn = rows.map(
    ({ label, bits }, i) =>
      html`<g transform="translate(0 ${bitsTop + 31 + i * bitRowHeight})">
        <text class="ff-bold" x="${bitsLeft - 12}" text-anchor="end">${label}</text>${bits.split('').map(bitSvg)}</g
      >`,
  )
  const prefix = html`<rect
    class="ff-area"
    x="${bitsLeft}"
    y="${bitsTop}"
    width="${bitX(shared - 1) + bitWidth - bitsLeft}"
    height="${height}"
    rx="8"
  />`
  const difference = html`<g transform="translate(${bitX(shared)} ${bitsTop})">
    <rect class="ff-outline" width="${bitWidth}" height="${height}" rx="8" />
    <path class="ff-outline" d="M${bitWidth / 2} ${height}v40" />
    <text x="${shared > 12 ? -30 : bitWidth / 2}" y="${height + 58}">${strings.firstDifference}</text>
    <text class="ff-large ff-right" x="${shared < 3 ? 104 : -78}" y="${height + 28}"
      >${strings.sharedBits(offset + shared)}</text
    ></g
  >`
  return html`<svg width="560" viewBox="0 0 520 ${bitsTop + height + 66}" text-anchor="middle">
    ${byteNames} ${shared > 0 ? prefix : null} ${drawn} ${firstDifference === undefined ? null : difference}
  </svg>`
}
