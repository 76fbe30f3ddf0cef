import type { Curve, Measure } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { formatNames } from '../../shared/format-names.ts'
import { chartWidth, dottedSymbols, labelWidth, solidSymbols, overlay, plotRows, type Scale } from '../run/chart.ts'
import { formatSignificant, displayUnitOf, plotName, withUnit } from './format-numbers.ts'
import { isPartial, type PlotPoint, type PlotData, type Series } from './series.ts'

/** Any more charts would scroll the table off the screen. */
const maxCharts = 3

/** Draws each series' mean between dotted confidence bounds. Returns no lines if nothing can be plotted. */
export function terminalPlot(context: Context, measure: Measure, data: PlotData): string[] {
  const drawable = data.isNumeric ? data.series.filter(({ points: marks }) => withMean(marks).length > 1) : []
  const all = drawable.flatMap(({ points: marks }) => withMean(marks))
  if (all.length === 0) return []
  const scale = chooseScale(measure, all)
  const shown = drawable.slice(0, maxCharts)
  const lines = shown.flatMap((series) => [...renderChart(context, measure, data.xParameter, series, scale), ''])
  const omitted = drawable.length - shown.length
  return omitted === 0
    ? lines.slice(0, -1)
    : [...lines, `${omitted} more series not shown. Use --plot FILE.svg to draw them all.`]
}

function renderChart(
  { out }: Context,
  measure: Measure,
  xParameter: string,
  { label, points: marks }: Series,
  scale: Scale,
): string[] {
  const points = withMean(marks)
  const first = points[0]!
  const last = points.at(-1)!
  const width = Math.max(20, Math.min(chartWidth, out.columns - labelWidth - 4))
  const xs = Array.from({ length: width }, (_, i) => first.x + ((last.x - first.x) * i) / (width - 1))
  const rows = (y: (mark: PlotPoint) => number, symbols: readonly string[]): string[] => {
    const curve: Curve = { label: '', points: points.map((mark) => [mark.x, y(mark)] as const) }
    return plotRows(curve, xs, symbols, scale)
  }
  const mean = rows((mark) => mark.mean!, solidSymbols)
  const low = rows((mark) => mark.low ?? mark.mean!, dottedSymbols)
  const high = rows((mark) => mark.high ?? mark.mean!, dottedSymbols)
  const indent = ' '.repeat(labelWidth + 2)
  const chartRows = mean.map((row, i) => {
    const background = indent + overlay(low[i]!, high[i]!, (text) => text)
    return out.dim(row.slice(0, labelWidth + 2)) + overlay(row, background, out.cyan)
  })
  const { unit } = displayUnitOf(measure)
  const title = `${withUnit(plotName(measure), unit)}${label === '' ? '' : `, ${label}`}`
  const partial = marks.filter(isPartial).map((mark) => mark.label)
  return [
    out.bold(title),
    ...chartRows,
    out.dim(indent + first.label + `${xParameter} ${last.label}`.padStart(width - first.label.length)),
    `${indent}${out.cyan('──')} mean${points.some((mark) => mark.low !== null) ? '   ·· 95% confidence interval' : ''}`,
    ...(partial.length === 0 ? [] : [`${indent}Excludes runs with no value at ${xParameter} ${formatNames(partial)}`]),
  ]
}

function withMean(marks: readonly PlotPoint[]): PlotPoint[] {
  return marks.filter(({ mean }) => mean !== null)
}

function chooseScale(measure: Measure, marks: readonly PlotPoint[]): Scale {
  const { factor } = displayUnitOf(measure)
  const min = Math.min(...marks.map(({ low, mean }) => low ?? mean!))
  const max = Math.max(...marks.map(({ high, mean }) => high ?? mean!))
  // Give a flat line a nonzero y range.
  const padding = min === max ? Math.max(Math.abs(max), 1) / 2 : 0
  return { min: min - padding, max: max + padding, format: (value) => formatSignificant(value * factor) }
}
