import type { Measure, Scenario } from '@peerlab/engine'
import { ticks } from 'd3-array'
import { formatNumber } from '../../shared/format.ts'
import { isPartial, plotData, type PlotPoint, type PlotData, type Series } from './series.ts'
import { formatSignificant, displayUnitOf, plotName, withUnit } from './format-numbers.ts'
import type { RunGroup } from './statistics.ts'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { element, line, text } from './svg.ts'
import type { ReportLayout } from './table.ts'

/** A colorblind-safe palette based on Okabe and Ito. Series also differ in their markers and dash patterns. */
const colors = ['#0072b2', '#d55e00', '#007a5a', '#b3478a', '#8a6d00', '#3b3b3b']
const dashes = [undefined, '8 4', '2 4', '10 4 2 4']

/** With more series than this, we run out of distinct line styles. */
export const maxSeries = colors.length * dashes.length

const panelWidth = 560
const panelHeight = 300
const margin = { left: 92, top: 62, bottom: 84 }
const legendRowHeight = 22
/** The approximate width of a character, in pixels. */
const charWidth = 8
const minTickGap = 4 * charWidth
const gray = '#555555'

/** The data and scales for one metric's panel. */
interface Panel {
  readonly measure: Measure
  readonly data: PlotData
  readonly top: number
  readonly toX: (x: number) => number
  readonly toY: (y: number) => number
  /** The y-axis tick values, in display units. */
  readonly yTicks: readonly number[]
}

/** Renders a standalone SVG with one panel per metric. It has no scripts, embedded fonts, or external resources. */
export function svgPlot(
  scenario: Scenario,
  layout: ReportLayout,
  groups: readonly RunGroup[],
  notes: string[],
  reference?: Series,
): string {
  const { measures } = layout
  const plots = measures.map((measure) => {
    const data = plotData(layout, groups, measure)!
    return { measure, data: { ...data, series: data.series.concat(reference ?? []) } }
  })
  const labels = plots[0]!.data.series.map(({ label }) => label || 'simulation')
  const legend = labels.length < 2 ? [] : labels
  const height = margin.top + panelHeight + margin.bottom
  const width = margin.left + panelWidth + 30
  const isHollow = plots.some(({ data }) => marksOf(data).some(isPartial))
  const footnotes = [
    groups.every(({ runs }) => runs === 1) ? 'One run per point.' : 'Mean and 95% confidence interval (Student’s t).',
    ...(isHollow ? ['Hollow markers: some runs had no value and are excluded from the mean.'] : []),
    ...notes,
  ]
  const total = plots.length * height + legend.length * legendRowHeight + footnotes.length * 18 + 20
  const panels = plots.map(({ measure, data }, i) => renderPanel(scenario, makePanel(measure, data, i * height)))
  const legendTop = plots.length * height
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${total}" viewBox="0 0 ${width} ${total}" ` +
      `font-family="system-ui, sans-serif" font-size="14" fill="#222222" role="img">`,
    `<title>${escapeMarkup(`${scenario.title}: ${measures.map(({ name }) => name).join(', ')}`)}</title>`,
    element('rect', { width, height: total, fill: '#ffffff' }),
    ...panels,
    ...legend.map((label, i) => legendEntry(label, i, legendTop + i * legendRowHeight)),
    ...footnotes.map((note, i) =>
      text(margin.left, legendTop + legend.length * legendRowHeight + 14 + i * 18, note, {
        'font-size': 12,
        fill: gray,
      }),
    ),
    '</svg>',
    '',
  ].join('\n')
}

function makePanel(measure: Measure, data: PlotData, top: number): Panel {
  const { factor } = displayUnitOf(measure)
  const marks = marksOf(data)
  const xs = marks.map(({ x }) => x)
  const ys = marks.flatMap(({ low, high, mean }) => [low, high, mean].filter((y) => y !== null)).map((y) => y * factor)
  const [yMin, yMax] = yRange(ys)
  const yTicks = ticks(yMin, yMax, 4)
  const xMin = Math.min(...xs)
  const xMax = Math.max(...xs)
  const toX = (x: number): number => margin.left + 24 + ((panelWidth - 48) * (x - xMin)) / (xMax - xMin || 1)
  const toY = (y: number): number =>
    top + margin.top + panelHeight - (panelHeight * (y * factor - yMin)) / (yMax - yMin || 1)
  return { measure, data, top, toX, toY, yTicks }
}

/** Returns the y-axis range, which includes 0 unless the values are clustered far from 0. */
function yRange(values: readonly number[]): [number, number] {
  if (values.length === 0) return [0, 1]
  const min = Math.min(...values)
  const max = Math.max(...values)
  if (min === max) return min === 0 ? [0, 1] : [Math.min(0, min), Math.max(0, max)]
  const isClustered = max - min < 0.25 * Math.max(Math.abs(min), Math.abs(max))
  return isClustered ? [min, max] : [Math.min(0, min), Math.max(0, max)]
}

function renderPanel(scenario: Scenario, panel: Panel): string {
  const { measure, data, top } = panel
  const { name, label } = measure
  const { unit } = displayUnitOf(measure)
  const middle = margin.left + panelWidth / 2
  const bottom = top + margin.top + panelHeight
  const rotated = { transform: `translate(22 ${top + margin.top + panelHeight / 2}) rotate(-90)` }
  return [
    text(margin.left, top + 34, `${scenario.title}: ${name}`, { 'font-size': 17, 'font-weight': 600 }),
    ...(label === name ? [] : [text(margin.left, top + 51, label, { 'font-size': 12, fill: gray })]),
    ...yAxis(panel),
    line([margin.left, bottom], [margin.left + panelWidth, bottom], { stroke: '#222222' }),
    ...xAxis(panel, bottom),
    text(middle, bottom + 66, axisTitle(scenario, data.xParameter), { 'text-anchor': 'middle' }),
    element('g', rotated, text(0, 0, withUnit(name, unit), { 'text-anchor': 'middle' })),
    ...data.series.map(({ points: marks }, i) => renderSeries(panel, marks, i)),
  ].join('\n')
}

function yAxis({ yTicks, measure, toY }: Panel): string[] {
  const { factor } = displayUnitOf(measure)
  return yTicks.flatMap((y) => {
    const at = toY(y / factor)
    return [
      line([margin.left, at], [margin.left + panelWidth, at], { stroke: '#dddddd' }),
      text(margin.left - 10, at + 5, formatSignificant(y), { 'text-anchor': 'end' }),
    ]
  })
}

/** Puts a tick at each value, or at round numbers if they'd collide. Long labels are staggered over two rows. */
function xAxis({ data, toX }: Panel, bottom: number): string[] {
  const marks = new Map(marksOf(data).map(({ x, label }) => [x, label]))
  const xs = [...marks.keys()].sort((a, b) => a - b)
  const fits = !data.isNumeric || (xs.length <= 13 && xs.slice(1).every((x, i) => toX(x) - toX(xs[i]!) >= minTickGap))
  const roundTicks = ticks(xs[0]!, xs.at(-1)!, 5)
  const tickLabels = fits
    ? xs.map((x) => [x, marks.get(x)!] as const)
    : roundTicks.map((x) => [x, formatNumber(x, 6)] as const)
  const maxLabelLength = Math.max(...tickLabels.map(([, label]) => label.length))
  const isCrowded = maxLabelLength * charWidth > (panelWidth - 48) / (tickLabels.length - 1)
  return tickLabels.flatMap(([x, label], i) => {
    const offsetY = isCrowded && i % 2 === 1 ? 18 : 0
    return [
      line([toX(x), bottom], [toX(x), bottom + 6 + offsetY], { stroke: '#222222' }),
      text(toX(x), bottom + 23 + offsetY, label, { 'text-anchor': 'middle' }),
    ]
  })
}

/** Only connects the points if the x-axis is numeric. */
function renderSeries({ data, toX, toY }: Panel, marks: readonly PlotPoint[], seriesIndex: number): string {
  const { color, dash } = styleOf(seriesIndex)
  const withMean = marks.filter(({ mean }) => mean !== null)
  const points = withMean.map(({ x, mean }) => `${toX(x).toFixed(2)},${toY(mean!).toFixed(2)}`).join(' ')
  const stroke = { stroke: color, 'stroke-width': 2 }
  const path = { points, fill: 'none', ...stroke, 'stroke-dasharray': dash }
  return [
    ...(data.isNumeric && withMean.length > 1 ? [element('polyline', path)] : []),
    ...withMean.map((mark) => errorBar(toX(mark.x), mark, toY, color)),
    ...withMean.map((mark) => marker(toX(mark.x), toY(mark.mean!), seriesIndex, isPartial(mark))),
  ].join('\n')
}

function errorBar(x: number, { low, high }: PlotPoint, toY: (y: number) => number, color: string): string {
  if (low === null || high === null) return ''
  const from = toY(low)
  const to = toY(high)
  const path = `M${(x - 5).toFixed(2)} ${from.toFixed(2)}h10m-5 0V${to.toFixed(2)}m-5 0h10`
  return element('path', { d: path, fill: 'none', stroke: color, 'stroke-width': 1.5 })
}

/** Draws a circle, square, triangle, or diamond, depending on the series. */
function marker(x: number, y: number, seriesIndex: number, isHollow: boolean): string {
  const { color } = styleOf(seriesIndex)
  const paint = { fill: isHollow ? '#ffffff' : color, stroke: color, 'stroke-width': 2 }
  const at = `M${x.toFixed(2)} ${y.toFixed(2)}`
  const shapes = [`${at}m-5 -5h10v10h-10z`, `${at}m0 -6l6 11h-12z`, `${at}m0 -6l6 6l-6 6l-6 -6z`]
  const shape = seriesIndex % 4
  if (shape === 0) return element('circle', { cx: x, cy: y, r: 4.5, ...paint })
  return element('path', { d: shapes[shape - 1], ...paint })
}

function legendEntry(label: string, seriesIndex: number, top: number): string {
  const { color, dash } = styleOf(seriesIndex)
  const y = top + 8
  return [
    line([margin.left, y], [margin.left + 40, y], { stroke: color, 'stroke-width': 2, 'stroke-dasharray': dash }),
    marker(margin.left + 20, y, seriesIndex, false),
    text(margin.left + 52, y + 5, label),
  ].join('\n')
}

function styleOf(seriesIndex: number): { readonly color: string; readonly dash: string | undefined } {
  return {
    color: colors[seriesIndex % colors.length]!,
    dash: dashes[Math.floor(seriesIndex / colors.length) % dashes.length],
  }
}

function axisTitle({ parameters }: Scenario, name: string): string {
  const parameter = parameters[name]!
  return withUnit(plotName({ name, label: parameter.label }), 'unit' in parameter ? (parameter.unit ?? '') : '')
}

function marksOf({ series }: PlotData): PlotPoint[] {
  return series.flatMap(({ points: marks }) => marks)
}
