/** Charts a level over time, with the events that changed it in rows below. */
import type { LevelFigure } from '@peerlab/engine/judging'
import { html, type Markup } from '../../shared/html.ts'
import { levelScales } from './level-scale.ts'
import { along, around, headlineChar, placeLabels, textChar, type LabelRequest, type Point } from './place-labels.ts'
import { faultMark, labelSvg } from './sequence-svg.ts'
import { formatNumber, formatTime, strings } from './strings.ts'

const plotTop = 48
const plotBottom = 170
const rightMargin = 16
const trackHeight = 26

export function levelSvg(figure: LevelFigure, width: number): Markup {
  const { points, fault, thresholds = [], tracks = [] } = figure
  const { times, values } = levelScales(figure)
  const marginTexts = [
    ...[values.min, values.max, fault.value].map((value) => formatNumber(value)),
    ...tracks.map(({ label }) => label),
  ]
  const marginRight = Math.ceil(textChar.width * Math.max(...marginTexts.map(({ length }) => length))) + 4
  const left = marginRight + 14
  const right = width - rightMargin
  const toX = (time: number): number => Math.round(left + times.share(time) * (right - left))
  const toY = (value: number): number => Math.round(plotBottom - values.share(value) * (plotBottom - plotTop))
  const marginText = (text: string, y: number): Markup =>
    html`<text class="ff-soft" x="${marginRight}" y="${y + 5}" text-anchor="end">${text}</text>`

  const curve = points.map(({ time, value }) => ({ x: toX(time), y: toY(value) }))
  const path = curve.map(({ x, y }) => `${x} ${y}`).join('L')
  const faultAt = { x: toX(fault.time), y: toY(fault.value) }
  const axisY = plotBottom + tracks.length * trackHeight + 14
  // An extreme that's level with the fault would look like the fault's value.
  const extremes = [values.max, values.min].filter((value) => Math.abs(toY(value) - faultAt.y) >= textChar.height)
  const ticks = [...thresholds.map(({ value }) => value), 0, fault.value, ...extremes].filter((value, i, all) =>
    all.slice(0, i).every((other) => Math.abs(toY(other) - toY(value)) >= textChar.height - 3),
  )
  const thresholdLabels = thresholds.map(({ value, label }): LabelRequest => {
    const anchors = along({ x: left, y: toY(value) + 4 }, { x: right, y: toY(value) + 4 }, 8)
    const ambiguous = thresholds
      .filter((other) => other.value !== value)
      .map((other) => ({
        x: left,
        y: toY(other.value) - textChar.height / 2,
        width: right - left,
        height: textChar.height,
      }))
    const text = ticks.includes(value) ? label : `${label} (${formatNumber(value)})`
    return { headline: undefined, texts: [text], tone: 'soft', anchors, isBeside: false, ambiguous }
  })
  const obstacles = [around(faultAt, 12), ...pointsOn(curve).map((point) => around(point, 4))]
  const frame = { x: left, y: plotTop - 22, width: right - left, height: plotBottom - plotTop + 22 + textChar.height }
  const trackRows = tracks.map((track, i) => {
    const y = plotBottom + (i + 1) * trackHeight
    const dots = track.times.map(
      (time) =>
        html`<circle
          class="ff-dot ${time === fault.time ? 'ff-wrong' : 'ff-right'}"
          cx="${toX(time)}"
          cy="${y}"
          r="6"
        />`,
    )
    return html`${marginText(track.label, y)}${dots.length > 0 ? dots : html`<text class="ff-skipped ff-soft" x="${left}" y="${y + 5}">${strings.none}</text>`}`
  })
  const halfLabelWidth = Math.min(width, fault.label.length * headlineChar.width) / 2
  const isAtRightEdge = faultAt.x + halfLabelWidth > width

  return html`<svg width="${width}" viewBox="0 0 ${width} ${axisY + 24}">
    <path class="ff-area" d="M${path}V${toY(0)}H${curve[0]!.x}z" />
    <path class="ff-axis" d="M${left} ${toY(0)}H${right}" />
    ${thresholds.map(({ value }) => html`<path class="ff-threshold" d="M${left} ${toY(value)}H${right}" />`)}
    ${ticks.map((value) => marginText(formatNumber(value), toY(value)))}
    <path class="ff-pointer" d="M${faultAt.x} 26V${axisY}" />
    <path class="ff-curve" d="M${path}" />
    ${trackRows}
    <g transform="translate(${faultAt.x} ${faultAt.y})">${faultMark}</g>
    ${placeLabels(thresholdLabels, frame, obstacles).map(labelSvg)}
    <text
      class="ff-large ff-wrong"
      x="${isAtRightEdge ? width : Math.max(faultAt.x, halfLabelWidth)}"
      y="18"
      text-anchor="${isAtRightEdge ? 'end' : 'middle'}"
    >
      ${fault.label}
    </text>
    <text class="ff-soft" x="${left}" y="${axisY + 18}">${formatTime(times.min)}</text>
    <text class="ff-soft" x="${width}" y="${axisY + 18}" text-anchor="end">${formatTime(times.max)}</text>
  </svg>`
}

function pointsOn(curve: readonly Point[]): Point[] {
  const spacing = 10
  return curve.slice(1).flatMap((end, i) => {
    const start = curve[i]!
    return along(start, end, 1 + Math.floor(Math.hypot(end.x - start.x, end.y - start.y) / spacing))
  })
}
