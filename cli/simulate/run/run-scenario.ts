import {
  ProtocolError,
  Run,
  ScenarioProblem,
  Trace,
  type Observer,
  type RunOptions,
  type RunSpec,
  type SubstituteProtocol,
} from '@peerlab/engine'
import { SubjectError } from '@peerlab/engine/judging'
import type { Context } from '../../shared/context.ts'
import { CouldNotRun, exitCodes, Failure, WrongUse } from '../../shared/failure.ts'
import { excerpt, formatMillis, formatNumber } from '../../shared/format.ts'
import { compareRuns, type Comparison, type Difference, type MakeRun } from './compare-runs.ts'
import { finishRun, type Outcome } from './outcome.ts'
import { Progress } from './progress.ts'
import { brokenPromise } from './promise.ts'
import { readMoment, readSpec, readUntil, type SpecRequest } from './read-spec.ts'
import { openRunFiles } from './run-files.ts'
import { printSummary } from './summary.ts'
import {
  beatOfRun,
  knownScenario,
  maxOwnEvents,
  ownScenario,
  placeIn,
  type OwnScenario,
} from '../scenarios/own-scenario.ts'
import { linkOfTask } from './task-run.ts'
import { withLab } from './with-lab.ts'
import { printLeftBehind, printMoment, printWhy, readWhy } from './why.ts'

/** The options of `peerlab run`, as they were typed. */
export interface RunRequest extends SpecRequest {
  readonly until?: string
  readonly check?: boolean
  readonly json?: boolean
  readonly why?: string
  /** Files: a network to run on, and what to write. */
  readonly topology?: string
  readonly trace?: string
  readonly packets?: string
}

/** From this many nodes on, the set-up takes long enough to be told. */
const manyNodes = 50_000

/** `peerlab run`. */
export async function runScenario(context: Context, request: RunRequest): Promise<void> {
  const { check = false, json = false } = request
  const asked = await linkOfTask(request.what)
  const isTask = asked !== request.what
  const what = await knownScenario(asked)
  const read = await withLab(readSpec({ ...request, what }))
  const { spec, adapt } = await networkFor(context, read, request.topology)
  const until = readUntil(request.until)
  const why = readWhy(request.why)
  const moment = json ? undefined : readMoment(what)
  const isTraced = why !== undefined || moment !== undefined
  const progress = new Progress(context, json)
  const trace = new Trace({
    onSampling: () => {
      progress.clear()
      context.err.line('The trace is full: from here on, it only keeps a sample, so steps may be missing below.')
    },
  })
  const substitute = await loadLab(spec)
  const files = openRunFiles(spec.scenario, request)
  try {
    const observe = (): readonly Observer[] => [
      ...(isTraced ? [trace] : []),
      ...(ownScenario(spec.scenario) === undefined ? [] : [beatOfRun]),
      ...files.observers,
    ]
    const run = makeRun(spec, { substitute, observe, adapt }, progress)
    const own = ownScenario(spec.scenario)
    const maxEvents = own === undefined || until !== undefined ? Infinity : maxOwnEvents
    const outcome = finishRun(run, until, () => progress.tick('Running', run), maxEvents)
    if (outcome.reason === 'events') throw notOver(run, own!)
    // The second of the compared runs is of the code that has run already: so it finds what a run leaves behind.
    const fresh = check ? await loadLab(spec) : undefined
    const watched =
      (code: typeof substitute): MakeRun =>
      (observe) =>
        makeRun(spec, { substitute: code, observe, foldPayloads: true, adapt }, progress)
    const comparison = check
      ? compareRuns(watched(fresh), watched(substitute), { until, onSlice: (it) => progress.tick('Checking', it) })
      : undefined
    progress.clear()
    if (json) printJson(context, outcome, comparison)
    else
      printSummary(context, run, outcome, {
        until,
        topology: request.topology,
        name: isTask ? request.what : undefined,
      })
    if (!json && why === undefined) printLeftBehind(context, run)
    if (moment !== undefined) printMoment(context, trace, moment)
    if (!json && why !== undefined) printWhy(context, run, trace, why)
    if (!json && comparison !== undefined) printComparison(context, comparison)
    const broken = brokenPromise(what, outcome)
    if (broken !== undefined) context.err.line(broken)
    if (comparison?.difference || broken !== undefined) process.exitCode = exitCodes.checksFailed
  } catch (error) {
    progress.clear()
    throw explain(error, spec)
  } finally {
    files.close()
  }
}

/** The run on the network of a file, where one is given. */
async function networkFor(
  { err }: Context,
  spec: RunSpec,
  path: string | undefined,
): Promise<{ readonly spec: RunSpec; readonly adapt?: RunOptions['adapt'] }> {
  if (path === undefined) return { spec }
  const { onNetwork, readTopology } = await import('./topology/read-topology.ts')
  const network = readTopology(path)
  err.line(`Read ${path}: ${network.summary}`)
  for (const note of network.notes) err.line(`Note: ${note}`)
  return onNetwork(spec, network)
}

async function loadLab({ lab }: RunSpec): Promise<SubstituteProtocol | undefined> {
  if (lab === undefined) return undefined
  const { loadSubstitute } = await import('../../grading/lab/load-lab.ts')
  try {
    return await loadSubstitute(lab)
  } catch (error) {
    throw new CouldNotRun(
      `The code of lab ${lab} does not load: ${firstLine(error)}`,
      placeOf(error, lab) ?? `It is in labs/${lab}.`,
      error,
    )
  }
}

function makeRun(spec: RunSpec, options: RunOptions, progress: Progress): Run {
  const size = spec.parameters?.['size']
  if (typeof size === 'number' && size >= manyNodes) progress.announce(`Setting up ${formatNumber(size)} nodes …`)
  try {
    return new Run(spec, options)
  } catch (error) {
    // The parameters are right one by one but not together, or an action of a link is not one of the scenario.
    if (!(error instanceof RangeError) || error instanceof ScenarioProblem) throw error
    throw new WrongUse(
      `${spec.scenario} cannot run like this: ${error.message}.`,
      'Change this parameter with --set name=value, or in the link.',
      error,
    )
  }
}

function printJson({ out }: Context, { reason: _, ...printed }: Outcome, comparison: Comparison | undefined): void {
  out.line(JSON.stringify(comparison === undefined ? printed : { ...printed, check: checkOf(comparison) }))
}

function checkOf({ difference }: Comparison) {
  return { passed: difference === null, difference }
}

function printComparison({ out, plain }: Context, { difference, ambientCalls }: Comparison): void {
  out.line()
  if (difference !== null) {
    printDifference(out, difference)
    return
  }
  out.line(`${plain ? 'Check passed:' : out.green('✓')} two more runs had the same events, messages and reports.`)
  for (const { name, instead, event } of ambientCalls) {
    out.line(`Note: ${name} was called in event ${event}. It did not matter here; use ${instead}.`)
  }
}

function printDifference(out: Context['out'], difference: Difference): void {
  const { event, time, node, kind, first, second, likelyCause } = difference
  const place = `event ${event} at ${time} ms${node < 0 ? '' : `, node ${node}`} (${kind})`
  const at = [...first].findIndex((character, i) => character !== second[i])
  out.line(out.red(`Check failed: two runs with the same seed differ first in ${place}.`))
  out.line(`  First run:  ${excerpt(first, at, 160)}`)
  out.line(`  Second run: ${excerpt(second, at, 160)}`)
  out.line(`Likely cause: ${likelyCause}`)
}

function notOver({ session: { simulation } }: Run, { id, typed }: OwnScenario): CouldNotRun {
  const so = `${formatNumber(simulation.events)} events and ${formatMillis(simulation.now)} of virtual time`
  return new CouldNotRun(
    `${id} is not over after ${so}.`,
    `Say in ${typed} when it ends, with isOver or a parameter "duration". Or stop it: --until 10000`,
  )
}

/** What broke a run, for whoever wrote the protocol or has got the link. */
function explain(error: unknown, { scenario, lab, actions = [] }: RunSpec): unknown {
  const own = ownScenario(scenario)
  if (error instanceof ProtocolError) {
    // The class is the engine's business; what was thrown is in the message.
    const message = error.message.replace('SubjectError: ', '').replace(/\.$/, '')
    const place = own === undefined ? placeOf(error.cause, lab) : placeIn(error.cause, own.typed)
    return new CouldNotRun(`${message}.`, place, error)
  }
  if (own !== undefined && !(error instanceof Failure)) {
    const message = error instanceof Error ? error.message : String(error)
    return new CouldNotRun(`${own.typed} breaks while it runs: ${message}`, placeIn(error, own.typed), error)
  }
  if (!(error instanceof RangeError) || actions.length === 0) return error
  return new CouldNotRun(
    `The link does not fit this run: ${error.message}.`,
    'Make a new link with this version of Peerlab.',
    error,
  )
}

/** Where in the protocol's file it broke, as far as that is known. */
function placeOf(cause: unknown, lab: string | undefined): string | undefined {
  const { stack = '' } = cause instanceof SubjectError ? cause.failure : cause instanceof Error ? cause : {}
  const before = lab === undefined ? String.raw`[\\/]protocols[\\/]` : '\\blab:'
  const [, file, line] = new RegExp(`${before}(.+):(\\d+):\\d+\\)?$`, 'm').exec(stack) ?? []
  if (file === undefined) return undefined
  return `It happened in ${lab === undefined ? 'engine/protocols' : `labs/${lab}`}/${file}, line ${line}.`
}

function firstLine(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).split('\n', 1)[0]!
}
