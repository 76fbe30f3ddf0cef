import type { Curve } from '@peerlab/engine'
import { plot } from 'asciichart'
import type { Context } from '../../shared/context.ts'
import { formatMillis, formatNumber, formatPercent } from '../../shared/format.ts'

export interface Curves {
  readonly measured: Curve
  readonly formula: Curve | null
}

/** Number of samples per curve. It's high because the chart may zoom in on the start of a long run. */
export const curvePoints = 2000
export const chartWidth = 60
const chartHeight = 8
/** Width of the y-axis labels, in columns. */
export const labelWidth = 7
/** With --plain, we describe a curve by its values at this many times. */
const plainSampleCount = 5

/** Symbol sets for drawing a solid and a dotted curve. */
export const solidSymbols = ['┼', '┤', '╶', '╴', '─', '╰', '╭', '╮', '╯', '│']
export const dottedSymbols = solidSymbols.map(() => '·')

/** The y-axis. */
export interface Scale {
  readonly min: number
  readonly max: number
  readonly format: (value: number) => string
}

const percentScale: Scale = { min: 0, max: 1, format: formatPercent }

/** Uses percentages if every value is between 0 and 1. Otherwise, extends that range to fit the values. */
function chooseScale(measured: Curve, background: Curve | null): Scale {
  const values = [measured, ...(background === null ? [] : [background])].flatMap(({ points }) =>
    points.map(([, y]) => y),
  )
  const min = Math.min(0, ...values)
  const max = Math.max(1, ...values)
  return min === 0 && max === 1 ? percentScale : { min, max, format: formatNumber }
}

/**
 * Draws the measured curve over the formula's dotted curve, or describes both with --plain. Empty if there's nothing to
 * plot.
 */
export function chartLines(context: Context, { measured, formula }: Curves): string[] {
  if (formula === null) return renderChart(context, measured, null)
  const { label } = formula
  return renderChart(context, measured, {
    ...formula,
    legendLabel: `formula: ${label}`,
    plainLabel: `formula (${label})`,
  })
}

/** Like {@link chartLines}, but compares against an arbitrary curve instead of a formula. */
export function comparisonChartLines(context: Context, measured: Curve, other: Curve): string[] {
  const { label, points } = other
  return renderChart(
    context,
    measured,
    points.length === 0 ? null : { ...other, legendLabel: label, plainLabel: label },
  )
}

/** Makes the curves stop at the run's end. The measured one keeps its final value, which the summary also shows. */
export function endingAt({ measured, formula }: Curves, end: number): Curves {
  return {
    measured: { ...measured, points: measured.points.map(([x, y]) => [Math.min(x, end), y]) },
    formula: formula && cutOff(formula, end),
  }
}

function cutOff(curve: Curve, end: number): Curve {
  const before = curve.points.filter(([x]) => x < end)
  return before.length === curve.points.length ? curve : { ...curve, points: [...before, [end, valueAt(curve, end)]] }
}

/** The reference curve that's drawn behind the measured one. */
interface BackgroundCurve extends Curve {
  readonly legendLabel: string
  readonly plainLabel: string
}

function renderChart(context: Context, measured: Curve, background: BackgroundCurve | null): string[] {
  const first = measured.points[0]
  const last = measured.points.at(-1)
  if (first === undefined || first[0] === last![0]) return [] // There's no data, or it all has the same timestamp.
  return context.plain ? describeChart(measured, background) : drawChart(context, measured, background)
}

function drawChart({ out }: Context, measured: Curve, background: BackgroundCurve | null): string[] {
  const width = Math.max(20, Math.min(chartWidth, out.columns - labelWidth - 4))
  const times = sampleTimes(measured, background, width)
  const scale = chooseScale(measured, background)
  const rows = plotRows(measured, times, solidSymbols, scale)
  const backgroundRows = background === null ? [] : plotRows(background, times, dottedSymbols, scale)
  const chartRows = rows.map(
    (row, y) => out.dim(row.slice(0, labelWidth + 2)) + overlay(row, backgroundRows[y] ?? '', out.cyan),
  )
  const start = formatMillis(times[0]!)
  const end = formatMillis(times.at(-1)!)
  const legend = [
    `${out.cyan('──')} ${measured.label}`,
    ...(background === null ? [] : [`·· ${background.legendLabel}`]),
  ]
  return [
    ...chartRows,
    out.dim(' '.repeat(labelWidth + 2) + start + end.padStart(width - start.length)),
    ' '.repeat(labelWidth + 2) + legend.join('   '),
  ]
}

/** Plots a curve at the given x values and returns the rows, including the y-axis. Every fourth row is labeled. */
export function plotRows(
  curve: Curve,
  xs: readonly number[],
  symbols: readonly string[],
  { min, max, format: label }: Scale = percentScale,
): string[] {
  const format = (value: number, row: number): string => (row % 4 === 0 ? label(value) : '').padStart(labelWidth)
  const values = xs.map((x) => valueAt(curve, x))
  return plot(values, { min, max, height: chartHeight, offset: 3, format, symbols }).split('\n')
}

/** Composites a foreground row over a background row, omitting the y-axis. */
export function overlay(row: string, backgroundRows: string, paint: (text: string) => string): string {
  const front = row.slice(labelWidth + 2)
  const back = backgroundRows.slice(labelWidth + 2)
  const backgroundAt = (at: number, length: number): string => back.slice(at, at + length).padEnd(length)
  return front
    .padEnd(back.length)
    .replace(/[^ ]+| +/g, (part, at: number) => (part.startsWith(' ') ? backgroundAt(at, part.length) : paint(part)))
    .trimEnd()
}

function describeChart(measured: Curve, background: BackgroundCurve | null): string[] {
  const times = sampleTimes(measured, background, plainSampleCount + 1).slice(1)
  const { format } = chooseScale(measured, background)
  return times.map((x) => {
    const comparison = background === null ? '' : `; ${background.plainLabel} ${format(valueAt(background, x))}`
    return `At ${formatMillis(x)}: ${measured.label} ${format(valueAt(measured, x))}${comparison}.`
  })
}

/**
 * Returns evenly spaced times from the first point until shortly after both curves level off. We cut the tail because
 * the last few nodes can take longer than all the others combined. A flat curve is shown in full.
 */
function sampleTimes(measured: Curve, background: Curve | null, count: number): number[] {
  const curves = background === null ? [measured] : [measured, background]
  const start = Math.min(...curves.map(({ points }) => points[0]![0]))
  const last = Math.max(...curves.map(({ points }) => points.at(-1)![0]))
  const end = Math.min(last, start + 1.5 * (Math.max(...curves.map(settlingTime)) - start))
  return Array.from({ length: count }, (_, i) => (i === count - 1 ? end : start + ((end - start) * i) / (count - 1)))
}

function settlingTime({ points }: Curve): number {
  const values = points.map(([, y]) => y)
  const range = Math.max(...values) - Math.min(...values)
  const final = values.at(-1)!
  const lastUnsettled = values.findLastIndex((y) => Math.abs(y - final) > range / 20)
  return points[lastUnsettled < 0 ? points.length - 1 : Math.min(lastUnsettled + 1, points.length - 1)]![0]
}

/** Interpolates linearly between points and clamps outside their range. */
function valueAt({ points }: Curve, x: number): number {
  const after = points.findIndex(([px]) => px >= x)
  // A curve can end in a step, whose last point is the final value.
  if (x >= points.at(-1)![0]) return points.at(-1)![1]
  const [x1, y1] = points[after]!
  const [x0, y0] = points[Math.max(0, after - 1)]!
  return x1 === x0 ? y1 : y0 + ((y1 - y0) * (x - x0)) / (x1 - x0)
}
