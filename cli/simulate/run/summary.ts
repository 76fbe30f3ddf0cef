import type { Run, RunSpec } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { columns, formatArgument, formatCount, formatMillis, formatNumber } from '../../shared/format.ts'
import { typedLink } from '../scenarios/own-scenario.ts'
import { chartLines, curvePoints } from './chart.ts'
import type { Outcome } from './outcome.ts'
import { fromFile } from './topology/from-file.ts'

/**
 * What came out of a run, for people.
 *
 * @param name what the run was asked for by, where that is shorter than its link
 */
export function printSummary(
  context: Context,
  run: Run,
  outcome: Outcome,
  {
    until,
    topology,
    name = `"${typedLink(specOf(run, topology))}"`,
  }: { readonly until: number | undefined; readonly topology: string | undefined; readonly name: string | undefined },
): void {
  const { out } = context
  out.line(`${out.bold(run.scenario.title)}, seed ${run.seed}${peculiarities(specOf(run, topology), topology)}`)
  out.line()
  printMeasures(context, run, outcome)
  const chart = chartLines(context, run.world.curves(curvePoints))
  if (chart.length > 0) out.line()
  for (const line of chart) out.line(line)
  out.line()
  out.line(endOf(run, outcome))
  out.line(`Fingerprint ${outcome.fingerprint}: every run with this seed has the same one.`)
  const options = [
    ...(until === undefined ? [] : [` --until ${until}`]),
    ...(topology === undefined ? [] : [` --topology ${formatArgument(topology)}`]),
  ]
  out.line(`Replay it: npx peerlab run ${name}${options.join('')}`)
}

/** Without what a file has decided. */
function specOf({ spec }: Run, topology: string | undefined): RunSpec {
  if (topology === undefined) return spec
  const typed = Object.entries(spec.parameters ?? {}).filter(([name]) => !fromFile.includes(name))
  return { ...spec, parameters: Object.fromEntries(typed) }
}

/** What makes this run differ from the plain one. */
function peculiarities({ parameters = {}, actions = [], lab }: RunSpec, topology: string | undefined): string {
  const changed = Object.entries(parameters).map(([name, value]) => `${name}=${String(value)}`)
  const parts = [
    ...changed,
    ...(actions.length === 0 ? [] : [formatCount(actions.length, 'actions')]),
    ...(lab === undefined ? [] : [`your file of lab ${lab}`]),
  ]
  const network = topology === undefined ? '' : `, on the network of ${topology}`
  return parts.length === 0 ? network : `, with ${parts.join(', ')}${network}`
}

function printMeasures({ out, plain }: Context, { scenario, lab }: Run, { measures }: Outcome): void {
  // Of a lab's nodes only their reports are known.
  const missing = (unit: string): string => (lab !== undefined && unit === 'messages' ? 'not reported' : 'none')
  const rows = scenario.measures.map(({ name, unit, label }) => {
    const value = measures[name] ?? null
    // A time that is null was not reached; for other measures null may also say that they do not apply.
    if (value === null) return [label, unit === 'ms' ? 'not reached' : missing(unit)] as const
    return [label, label === unit ? formatNumber(value) : formatCount(value, unit)] as const
  })
  const lines = plain ? rows.map(([label, value]) => `${label}: ${value}`) : columns(rows)
  for (const line of lines) out.line(line)
}

function endOf(run: Run, { reason, time, events, wallSeconds }: Outcome): string {
  const amount = `${formatMillis(time)} of virtual time and ${formatCount(events, 'events')}`
  return `Ended after ${amount}: ${inWords(run, reason)}. Took ${formatNumber(wallSeconds)} s of real time.`
}

function inWords({ parameters, session }: Run, reason: Outcome['reason']): string {
  if (reason === 'idle') return 'nothing is left to do'
  if (reason === 'time') return 'the time of --until is reached'
  const { duration } = parameters
  const isTimeUp = typeof duration === 'number' && session.simulation.now >= duration
  return isTimeUp
    ? `its duration of ${formatMillis(duration)} is over (--set duration=<ms> changes it)`
    : 'the scenario has ended'
}
