import type { Measure } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { formatCount, formatNumber } from '../../shared/format.ts'
import { formatMeanAndMargin, displayUnitOf } from './format-numbers.ts'
import type { RunGroup } from './statistics.ts'

/** Selects what a table or plot shows. */
export interface ReportLayout {
  /** The grouping parameters. */
  readonly by: readonly string[]
  /** Whether the user chose the order of `by`. */
  readonly isOrdered: boolean
  readonly measures: readonly Measure[]
}

/** `cells` starts with two header rows. Numeric columns are right-aligned. */
interface Column {
  readonly cells: readonly string[]
  readonly isNumber: boolean
}

/** Formats means and confidence intervals as tables that fit the terminal, or as sentences with --plain. */
export function tableLines(context: Context, layout: ReportLayout, groups: readonly RunGroup[]): string[] {
  return context.plain ? asSentences(layout, groups) : asTables(context, layout, groups)
}

/** Returns as many of the leading metrics as fit in one table, and always at least one. */
export function metricsThatFit(
  context: Context,
  { by, measures }: ReportLayout,
  groups: readonly RunGroup[],
): Measure[] {
  if (context.plain) return [...measures]
  const groupWidth = widthOf(groupColumns(by, groups))
  const chosen: Measure[] = []
  let width = groupWidth
  for (const measure of measures) {
    width += widthOf(metricColumns(measure, groups))
    if (chosen.length > 0 && width > context.out.columns) break
    chosen.push(measure)
  }
  return chosen
}

function asTables(context: Context, layout: ReportLayout, groups: readonly RunGroup[]): string[] {
  const lines: string[] = []
  for (let left = layout.measures; left.length > 0;) {
    const part = metricsThatFit(context, { ...layout, measures: left }, groups)
    const columns = [...groupColumns(layout.by, groups), ...part.flatMap((measure) => metricColumns(measure, groups))]
    if (lines.length > 0) lines.push('')
    lines.push(...renderRows(columns).map((row, i) => (i < 2 ? context.out.bold(row) : row)))
    left = left.slice(part.length)
  }
  return lines.filter((row, i) => row !== '' || i > 0)
}

function groupColumns(by: readonly string[], groups: readonly RunGroup[]): Column[] {
  const parameters = by.map((name) => {
    const isNumber = groups.every(({ values }) => typeof values[name] === 'number')
    return { cells: ['', name, ...groups.map(({ values }) => formatParameterValue(values[name]))], isNumber }
  })
  const runs = { cells: ['', 'runs', ...groups.map(({ runs }) => formatNumber(runs))], isNumber: true }
  const failed = { cells: ['', 'failed', ...groups.map(({ failed }) => formatNumber(failed))], isNumber: true }
  return [...parameters, runs, ...(groups.some((group) => group.failed > 0) ? [failed] : [])]
}

function metricColumns(measure: Measure, groups: readonly RunGroup[]): Column[] {
  const { name } = measure
  const display = displayUnitOf(measure)
  const summaries = groups.map(({ measures }) => measures[name]!)
  const parts = summaries.map((summary) => formatMeanAndMargin(summary, display))
  const [left, right] = [0, 1].map((side) => Math.max(...parts.map((part) => part[side]?.length ?? 0))) as [
    number,
    number,
  ]
  const values = parts.map(([mean, margin]) =>
    right === 0 ? mean : mean.padStart(left) + (margin === null ? '' : ` ± ${margin}`).padEnd(right + 3),
  )
  const columns = [{ cells: [name, display.unit, ...values], isNumber: true }]
  if (summaries.every(({ notReached }) => notReached === 0)) return columns
  return [
    ...columns,
    { cells: ['', 'none', ...summaries.map((each) => formatNumber(each.notReached))], isNumber: true },
  ]
}

function renderRows(columns: readonly Column[]): string[] {
  const padded = columns.map(({ cells, isNumber }) => {
    const width = Math.max(...cells.map((cell) => cell.length))
    return cells.map((cell) => (isNumber ? cell.padStart(width) : cell.padEnd(width)))
  })
  return padded[0]!.map((_, row) =>
    padded
      .map((cells) => cells[row])
      .join('  ')
      .trimEnd(),
  )
}

function widthOf(columns: readonly Column[]): number {
  return columns.reduce((sum, { cells }) => sum + Math.max(...cells.map((cell) => cell.length)) + 2, 0)
}

function asSentences({ by, measures }: ReportLayout, groups: readonly RunGroup[]): string[] {
  return groups.flatMap((group) => {
    const condition = by.map((name) => `${name} ${formatParameterValue(group.values[name])}`).join(', ')
    const failed = group.failed === 0 ? '' : ` (${formatNumber(group.failed)} failed)`
    return [
      `${condition === '' ? 'All' : `With ${condition}`}: ${formatCount(group.runs, 'runs')}${failed}.`,
      ...measures.map((measure) => `  ${describeMetric(measure, group)}`),
    ]
  })
}

function describeMetric(measure: Measure, { measures }: RunGroup): string {
  const summary = measures[measure.name]!
  const display = displayUnitOf(measure)
  const [mean, margin] = formatMeanAndMargin(summary, display)
  const unit = display.unit === '' ? '' : ` ${display.unit}`
  const interval = margin === null ? '' : `, plus or minus ${margin}${unit}`
  const nullNote = summary.notReached === 0 ? '' : `; no value in ${formatCount(summary.notReached, 'runs')}`
  const value =
    summary.mean === null ? 'no mean' : `mean ${mean}${unit}${interval}, from ${formatCount(summary.n, 'runs')}`
  return `${measure.name}: ${value}${nullNote}.`
}

export function formatParameterValue(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? 'not set')
}
