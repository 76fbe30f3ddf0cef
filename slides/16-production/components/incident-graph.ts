/** Reduces a dashboard to what an audience can read: two lines and one number per graph. */
import { findScenario, type Incident, type Tone } from '@peerlab/engine'
import type { Telemetry, TelemetrySeries } from '@peerlab/engine/measures'
import { formatValue, unitLabel } from '../../../recording/telemetry/format.ts'

export interface Graph {
  readonly panel: string
  /** Shows this node's breakdown instead of the fleet's. */
  readonly node?: string
  /** Defaults to the panel's title. */
  readonly title?: string
  /** The line to color. Defaults to the line with the worst value, and any that come close. */
  readonly line?: string
  /** What the lines stand for, in the plural. Defaults to `nodes`. */
  readonly of?: string
  /** True to label the lines with their latest value instead of their worst. */
  readonly showsLatest?: boolean
  readonly hidesOthers?: boolean
  /** The y-axis, from its lowest tick to its highest. */
  readonly ticks?: readonly number[]
  /** Defaults to `bad`, for a symptom. Use `good` for something harmless, and `special` for a cause or a suspect. */
  readonly tone?: Tone
}

/** The damage, which is the picture's largest text. */
export interface Impact {
  readonly text: string
  readonly label: string
}

type Values = TelemetrySeries['values']

/** Lines whose values differ by less than this share are drawn as one. */
const closeShare = 0.2

/**
 * Covers the first `untilMs` of the run. A group of lines is drawn as its worst value in each step. Throws a RangeError
 * if the panel or the node doesn't exist.
 */
export function summarize({ panels, stepMs }: Telemetry, graph: Graph, untilMs: number) {
  const panel = panels.find(({ id }) => id === graph.panel)
  const series = graph.node === undefined ? panel?.series : panel?.byNode?.[graph.node]
  if (panel === undefined || series === undefined) throw new RangeError(`there is no graph ${JSON.stringify(graph)}`)

  const { of = 'nodes', showsLatest } = graph
  const worstOf = panel.legend === 'min' ? Math.min : Math.max
  const worstName = panel.legend === 'min' ? 'lowest' : 'peak'
  const merge = (lines: readonly TelemetrySeries[]) => {
    const values = samplesOf(lines, untilMs / stepMs).map((step) => (step.length === 0 ? null : worstOf(...step)))
    const value = worstOf(...values.filter((each) => each !== null).slice(showsLatest ? -1 : 0))
    return { values, value, text: formatRounded(value, panel.unit) }
  }
  const groupOf = (lines: readonly TelemetrySeries[], name: string) => ({
    ...merge(lines),
    members: lines.map((line) => line.name),
    name,
  })

  const worst = merge(series).value
  const colored = series.filter((line) =>
    graph.line === undefined ? Math.abs(merge([line]).value - worst) <= closeShare * worst : line.name === graph.line,
  )
  const others = graph.hidesOthers ? [] : series.filter((line) => !colored.includes(line))
  const othersName = others.length === 1 ? `${others[0]!.name}: ${merge(others).text}` : `${others.length} other ${of}`
  return {
    panel,
    title: graph.title ?? panel.title,
    statistic: showsLatest ? 'now' : worstName,
    colored: groupOf(colored, colored.length === 1 ? colored[0]!.name : `worst of ${colored.length} ${of}`),
    others: others.length === 0 ? undefined : groupOf(others, othersName),
  }
}

/** Returns whether each node breaks the alert's rule in each step, or null for a step without data. */
export function alertRows(incident: string, telemetry: Telemetry, untilMs: number) {
  const { panel, above = Infinity, below = -Infinity } = alertOf(incident, telemetry)
  return telemetry.nodes.map(({ name }) => ({
    name,
    steps: samplesOf(panel.byNode![name]!, untilMs / telemetry.stepMs).map((step) =>
      step.length === 0 ? null : step.some((value) => value > above || value < below),
    ),
  }))
}

/** Returns the total of the alert's metric if it counts events, or else its peak. */
export function damageOf(incident: string, telemetry: Telemetry): string {
  const { series, unit } = alertOf(incident, telemetry).panel
  const samples = samplesOf(series, Infinity).flat()
  return formatRounded(unit === 'count' ? samples.reduce((a, b) => a + b) : Math.max(...samples), unit)
}

/** Returns SVG paths in which each value spans its step. A step without data leaves a gap. */
export function stepPaths(values: Values, x: (step: number) => number, y: (value: number) => number, baseline: number) {
  let line = ''
  let area = ''
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    line += `${(values[i - 1] ?? null) === null ? 'M' : 'L'}${x(i)} ${y(value)}H${x(i + 1)}`
    area += `M${x(i)} ${baseline}V${y(value)}H${x(i + 1)}V${baseline}z`
  }
  return { line, area }
}

function alertOf(incident: string, { panels }: Telemetry) {
  const { alert } = (findScenario(incident) as Incident).incident
  return { ...alert, panel: panels.find(({ id }) => id === alert.panel)! }
}

function samplesOf(lines: readonly TelemetrySeries[], steps: number): number[][] {
  return lines[0]!.values.slice(0, steps).map((_, step) => lines.flatMap(({ values }) => values[step] ?? []))
}

function formatRounded(value: number, unit: string): string {
  const rounded = unit === 'count' || unit === 'bytes' ? value : Number(value.toPrecision(2))
  const label = unitLabel(unit)
  return formatValue(rounded, unit) + (label.endsWith('/s') ? '/s' : label && ` ${label}`)
}
