import { customTopologyParameters, type Run, type RunSpec } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { columns, formatArgument, formatCount, formatMillis, formatNumber } from '../../shared/format.ts'
import { toCliLink } from '../scenarios/custom-scenario.ts'
import { chartLines, curvePoints, endingAt } from './chart.ts'
import type { TimedRunResult } from './run-result.ts'

interface SummaryOptions {
  readonly until: number | undefined
  readonly topology: string | undefined
  /** The argument for the replay command, if there's a shorter one than the link. */
  readonly name: string | undefined
  /** Whether the run uses a lab that the student hasn't completed. */
  readonly hasOpenTasks?: boolean
}

/** Prints a human-readable summary of a run. */
export function printSummary(
  context: Context,
  run: Run,
  result: TimedRunResult,
  { until, topology, name = formatArgument(toCliLink(replaySpec(run, topology))), hasOpenTasks }: SummaryOptions,
): void {
  const { out } = context
  out.line(`${out.bold(run.scenario.title)}, seed ${run.seed}${formatOverrides(replaySpec(run, topology), topology)}`)
  out.line()
  printMetrics(context, run, result)
  if (hasOpenTasks) printMissedMilestone(context, run, result)
  // When no events remain, the clock skips to the time limit, but the run is already over.
  const end = result.reason === 'idle' ? result.time : run.session.simulation.now
  const chart = chartLines(context, endingAt(run.world.curves(curvePoints), end))
  if (chart.length > 0) out.line()
  for (const line of chart) out.line(line)
  out.line()
  out.line(formatEndLine(run, result))
  out.line(`Fingerprint ${result.fingerprint} (the same for every run with this seed and these parameters)`)
  const options = [
    ...(until === undefined ? [] : [` --until ${until}`]),
    ...(topology === undefined ? [] : [` --topology ${formatArgument(topology)}`]),
  ]
  out.line(`To replay: npx peerlab run ${name}${options.join('')}`)
}

/** Omits the parameters that the topology file determines. */
function replaySpec({ spec }: Run, topology: string | undefined): RunSpec {
  if (topology === undefined) return spec
  const explicit = Object.entries(spec.parameters ?? {}).filter(([name]) => !customTopologyParameters.includes(name))
  return { ...spec, parameters: Object.fromEntries(explicit) }
}

/** Describes how this run differs from the scenario's defaults. */
function formatOverrides(
  { parameters = {}, actions = [], lab, drawing }: RunSpec,
  topology: string | undefined,
): string {
  const changed = Object.entries(parameters).map(
    ([name, value]) => `${name}=${typeof value === 'object' && value !== null ? '(custom)' : String(value)}`,
  )
  const parts = [
    ...(drawing === undefined ? [] : [`a drawing of ${formatCount(drawing.nodes.length, 'nodes')}`]),
    ...changed,
    ...(actions.length === 0 ? [] : [formatCount(actions.length, 'actions')]),
    ...(lab === undefined ? [] : [`your code from lab ${lab}`]),
  ]
  const network = topology === undefined ? '' : `, on the topology in ${topology}`
  return parts.length === 0 ? network : `, with ${parts.join(', ')}${network}`
}

function printMetrics({ out, plain }: Context, { scenario, lab }: Run, { measures }: TimedRunResult): void {
  // We can only observe a lab's nodes through the events that they report.
  const missing = (unit: string): string => (lab !== undefined && unit === 'messages' ? 'not reported' : 'none')
  const rows = scenario.measures.map(({ name, unit, label, expects }) => {
    const value = measures[name] ?? null
    if (value === null && expects !== undefined) return [label, 'no formula applies to this run'] as const
    // A null time means that the milestone wasn't reached. For other metrics, null can also mean "not applicable".
    if (value === null) return [label, unit === 'ms' ? 'not reached' : missing(unit)] as const
    return [label, label === unit ? formatNumber(value) : formatCount(value, unit)] as const
  })
  const lines = plain ? rows.map(([label, value]) => `${label}: ${value}`) : columns(rows)
  for (const line of lines) out.line(line)
}

/** One run can't show whether the scenario or the student's code is the cause, so we name both. */
function printMissedMilestone({ out }: Context, { scenario, lab }: Run, { measures, reason }: TimedRunResult): void {
  const missed = scenario.measures.find(
    ({ name, unit, expects }) => unit === 'ms' && expects === undefined && (measures[name] ?? null) === null,
  )
  if (missed === undefined || reason === 'time') return
  out.line()
  out.line(`Some runs never reach "${missed.label}", even with a complete solution.`)
  out.line(`If you expected a value, see whether any tasks remain: npx peerlab lab check ${lab}`)
}

function formatEndLine(run: Run, { reason, time, events, wallSeconds }: TimedRunResult): string {
  const elapsed = `${formatMillis(time)} of simulated time and ${formatCount(events, 'events')}`
  return `Ended after ${elapsed}: ${formatEndReason(run, reason)}. Took ${formatNumber(wallSeconds)} s of real time.`
}

function formatEndReason({ parameters, session }: Run, reason: TimedRunResult['reason']): string {
  if (reason === 'idle') return 'no events remain'
  if (reason === 'time') return 'the --until limit was reached'
  const { duration } = parameters
  const isTimeUp = typeof duration === 'number' && session.simulation.now >= duration
  return isTimeUp
    ? `the duration of ${formatMillis(duration)} elapsed (change it with --set duration=<ms>)`
    : 'the scenario finished'
}
