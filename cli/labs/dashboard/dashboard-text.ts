/** The incident dashboard as lines of text. */
import type { LogLine, Telemetry, TelemetryPanel, TelemetrySeries, TelemetryUnit } from '@peerlab/engine/measures'
import { formatLogTime, formatPeriod, formatTime, formatValue, unitLabel } from '../../../recording/telemetry/format.ts'
import { filterLogs, groupLogs, type LogGroup } from '../../../recording/telemetry/logs.ts'
import { meanOf, outliers, peakOf, selectSeries } from '../../../recording/telemetry/series.ts'
import { printable } from '../../grading/printable.ts'
import { UsageError } from '../../shared/failure.ts'
import { columns, formatCount } from '../../shared/format.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { describePhases, sparkline } from './describe-series.ts'

export interface TextOptions {
  /** Uses words instead of sparklines and tables. */
  readonly plain: boolean
  /** The terminal's width, in characters. */
  readonly width: number
  readonly node?: string | undefined
  /** Prints every sample of the panel with this id, instead of the overview. */
  readonly panel?: string | undefined
  /** Prints every log line that matches this filter, instead of the overview. An empty filter matches all of them. */
  readonly logs?: string | undefined
}

/** The overview lists this many series per panel, and the median of the rest. */
const maxSeries = 8
const minSparklineWidth = 16

/** Throws a usage error if the run has no such node or panel. */
export function dashboardText(telemetry: Telemetry, options: TextOptions): string[] {
  const { node, panel: panelId, logs: query } = options
  requireName(
    'node',
    node,
    telemetry.nodes.map(({ name }) => name),
  )
  requireName(
    'panel',
    panelId,
    telemetry.panels.map(({ id }) => id),
  )
  const panel = telemetry.panels.find(({ id }) => id === panelId)
  const logs = filterLogs(telemetry.logs, { node, query })
  const details = [
    ...(panel === undefined ? [] : [everySample(telemetry, panel, options)]),
    ...(query === undefined ? [] : [[`Logs (${formatCount(logs.length, 'lines')})`, ...logs.map(logLine)]]),
  ]
  const overview = (): string[][] => [
    summary(telemetry),
    ...panelOverviews(telemetry, options),
    [`Logs (${formatCount(logs.length, 'lines')}, similar ones grouped)`, ...groupLogs(logs).map(logGroup)],
  ]
  // Log lines and series names can come from a student's code.
  return (details.length > 0 ? details : overview()).flatMap((section) => [...section, '']).map(printable)
}

function requireName(kind: string, name: string | undefined, names: readonly string[]): void {
  if (name === undefined || names.includes(name)) return
  throw new UsageError(
    `Unknown ${kind} "${name}".${didYouMean(name, names)}`,
    `Available ${kind}s: ${names.join(', ')}`,
  )
}

function summary({ alert, annotations, nodes }: Telemetry): string[] {
  const outcome = alert?.resolvedAt === undefined ? 'is still firing' : `resolved at ${formatTime(alert.resolvedAt)}`
  const namesByDescription = new Map<string, string[]>()
  for (const { name, description = '' } of nodes) namesByDescription.getOrInsert(description, []).push(name)
  return [
    ...(alert === undefined
      ? ['No alert fired in this run.']
      : [`Alert: ${alert.title}`, `  ${alert.summary}`, `  It fired at ${formatTime(alert.firedAt)} and ${outcome}.`]),
    ...(annotations.length > 0 ? ['', 'Events'] : []),
    ...annotations.map(({ time, text }) => `  ${formatTime(time)}: ${text}`),
    '',
    'Nodes',
    ...Array.from(namesByDescription, ([text, names]) => `  ${names.join(', ')}${text === '' ? '' : `: ${text}`}`),
  ]
}

function heading(panel: TelemetryPanel, node: string | undefined): string[] {
  const { id, title, unit, description, threshold } = panel
  const scope = node === undefined ? '' : selectSeries(panel, node).isForNode ? node : 'all nodes'
  return [
    `${[title, unitLabel(unit), scope].filter((part) => part !== '').join(', ')} (--panel ${id})`,
    `  ${description}`,
    ...(threshold === undefined ? [] : [`  Line: ${threshold.label}, at ${formatValue(threshold.value, unit)}`]),
  ]
}

function panelOverviews(telemetry: Telemetry, { node, plain, width }: TextOptions): string[][] {
  const { panels, stepMs } = telemetry
  const seriesByPanel = panels.map((panel) => withMedianOfRest(selectSeries(panel, node).series))
  const tablesFor = (lineWidth: number): string[][] =>
    panels.map(({ unit }, i) => sparklineTable(telemetry, seriesByPanel[i]!, unit, lineWidth))
  // Every panel gets the same time axis, so that the reader can see which one changed first.
  const spareWidth =
    width -
    Math.max(
      ...tablesFor(minSparklineWidth)
        .flat()
        .map((line) => line.length),
    )
  const bodies = plain
    ? panels.map(({ unit }, i) =>
        seriesByPanel[i]!.map(({ name, values }) => `  ${name}: ${describePhases(values, stepMs, unit)}`),
      )
    : tablesFor(minSparklineWidth + Math.max(spareWidth, 0))
  return panels.map((panel, i) => [
    ...heading(panel, node),
    ...(seriesByPanel[i]!.length > 0 ? bodies[i]! : ['  No data']),
  ])
}

function sparklineTable(
  { stepMs, durationMs }: Telemetry,
  series: readonly TelemetrySeries[],
  unit: TelemetryUnit,
  lineWidth: number,
): string[] {
  const top = Math.max(...series.map(({ values }) => peakOf(values)?.value ?? 0))
  const steps = Math.ceil(durationMs / stepMs)
  const tenth = Math.ceil(steps / 10)
  const rows = series.map(({ name, values }) => {
    const peak = peakOf(values)
    const levels = [meanOf(values.slice(0, tenth)), meanOf(values.slice(-tenth)), peak?.value]
    const peakTime = peak === undefined ? '' : formatTime(peak.index * stepMs)
    return [sparkline(values, lineWidth, top), name, ...levels.map((value) => formatValue(value, unit)), peakTime]
  })
  const axis = `0 s${formatTime(durationMs).padStart(Math.min(lineWidth, steps) - 3)}`
  return columns([[axis, '', 'start', 'end', 'max', 'at'], ...rows])
}

function withMedianOfRest(series: readonly TelemetrySeries[]): readonly TelemetrySeries[] {
  const shown = outliers(series, maxSeries)
  const rest = series.filter((each) => !shown.includes(each))
  if (rest.length <= 1) return series
  const values = rest[0]!.values.map((_, i) => {
    const measured = rest.flatMap((each) => each.values[i] ?? []).sort((a, b) => a - b)
    return measured[measured.length >> 1] ?? null
  })
  return [...shown, { name: `median of ${rest.length} more`, values }]
}

function everySample({ stepMs }: Telemetry, panel: TelemetryPanel, { node, plain }: TextOptions): string[] {
  const { series } = selectSeries(panel, node)
  const rows = (series[0]?.values ?? []).map((_, i) => ({
    time: formatPeriod(i * stepMs, (i + 1) * stepMs),
    cells: series.map(({ values }) => (plain && values[i] === null ? 'no data' : formatValue(values[i], panel.unit))),
  }))
  const lines = plain
    ? rows.map(({ time, cells }) => `  ${time}: ${cells.map((cell, i) => `${series[i]!.name} ${cell}`).join(', ')}`)
    : columns([['time', ...series.map(({ name }) => name)], ...rows.map(({ time, cells }) => [time, ...cells])])
  return [...heading(panel, node), ...lines]
}

function logLine({ time, level, node, message }: LogLine): string {
  return `  ${formatLogTime(time).padStart(8)} ${level.padEnd(5)} ${node}: ${message.replaceAll('\n', ' ')}`
}

function logGroup({ first, last, count, nodeCount }: LogGroup): string {
  if (count === 1) return logLine(first)
  const sources = nodeCount > 1 ? ` from ${nodeCount} nodes` : ''
  return `${logLine(first)} (${formatCount(count, 'lines')}${sources}, until ${formatTime(last.time)})`
}
