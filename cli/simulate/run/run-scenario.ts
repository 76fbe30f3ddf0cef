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
import type { Context } from '../../shared/context.ts'
import { ExecutionError, exitCodes, CliError, UsageError } from '../../shared/failure.ts'
import { checkFileName } from '../../shared/output-file.ts'
import { endSentence, excerpt, formatMillis, formatNumber } from '../../shared/format.ts'
import { compareRuns, type Comparison, type RunDifference, type RunFactory } from './compare-runs.ts'
import { finishRun, type TimedRunResult } from './run-result.ts'
import { LabConsole } from './lab-console.ts'
import { loadLabCode, locateInLab } from './load-lab-code.ts'
import { Progress } from './progress.ts'
import { fingerprintMismatchWarning } from './replay-warnings.ts'
import { readNotes, readSpec, readUntil, type SpecRequest } from './read-spec.ts'
import { openRunFiles } from './run-files.ts'
import { printSummary } from './summary.ts'
import {
  loadScenarioIfNeeded,
  maxCustomScenarioEvents,
  customScenario,
  type CustomScenario,
} from '../scenarios/custom-scenario.ts'
import { notePlaceholder } from '../scenarios/note-placeholder.ts'
import { locateError } from '../../shared/locate-error.ts'
import { resolveTaskLink } from './task-run.ts'
import { hasOpenTasks, resolveLab } from './resolve-lab.ts'
import { printUnreachedNodes, printLinkedEvents, printWhy, readWhy } from './why.ts'

/** The unparsed arguments and options of `peerlab run`. */
export interface RunRequest extends SpecRequest {
  readonly until?: string
  readonly check?: boolean
  readonly json?: boolean
  readonly why?: string
  /** File paths. `topology` is an input, and `trace` and `packets` are outputs. */
  readonly topology?: string
  readonly trace?: string
  readonly packets?: string
}

/** With at least this many nodes, setup is slow enough to need a status message. */
const slowSetupNodeCount = 50_000

/** Implements `peerlab run`. */
export async function runScenario(context: Context, request: RunRequest): Promise<void> {
  const { check = false, json = false } = request
  if (request.trace !== undefined) checkFileName(request.trace, { option: '--trace', example: 'trace.json' })
  if (request.packets !== undefined) checkFileName(request.packets, { option: '--packets', example: 'packets.jsonl' })
  const resolvedTarget = await resolveTaskLink(request.what)
  const isTask = resolvedTarget !== request.what
  const what = await loadScenarioIfNeeded(resolvedTarget)
  const baseSpec = await resolveLab(readSpec({ ...request, what }))
  const { spec, adapt } = await applyTopologyFile(context, baseSpec, request.topology)
  notePlaceholder(context, spec)
  const until = readUntil(request.until)
  const why = readWhy(request.why)
  const notes = json ? {} : readNotes(what)
  const { playhead } = notes
  const isTraced = why !== undefined || playhead !== undefined
  const progress = new Progress(context, json)
  const trace = new Trace({
    onSampling: () => {
      progress.clear()
      context.err.line('The trace is full, so only a sample of later events is kept. Some steps may be missing below.')
    },
  })
  const labConsole = new LabConsole(json ? context.err : context.out, playhead ?? (isTask ? Infinity : undefined))
  const loadCode = (): Promise<SubstituteProtocol | undefined> => loadLabCode(spec, labConsole.add)
  const substitute = await loadCode()
  const files = openRunFiles(spec.scenario, request)
  let startedRun: Run | undefined
  try {
    const observe = (): readonly Observer[] => [...(isTraced ? [trace] : []), ...files.observers]
    const run = makeRun(spec, { substitute, observe, adapt }, progress)
    startedRun = run
    const custom = customScenario(spec.scenario)
    const maxEvents = custom === undefined || until !== undefined ? Infinity : maxCustomScenarioEvents
    const result = finishRun(run, until, () => progress.tick('Running', run), maxEvents)
    labConsole.close()
    if (result.reason === 'events') throw stillRunningError(run, custom!)
    const runFactory =
      (code: typeof substitute): RunFactory =>
      (observe) =>
        makeRun(spec, { substitute: code, observe, foldPayloads: true, adapt }, progress)
    const comparison = check
      ? compareRuns(runFactory(await loadCode()), runFactory(await loadCode()), {
          until,
          onSlice: (checkedRun) => progress.tick('Checking', checkedRun),
        })
      : undefined
    progress.clear()
    if (json) printJson(context, result, comparison)
    else
      printSummary(context, run, result, {
        until,
        topology: request.topology,
        name: isTask ? request.what : undefined,
        hasOpenTasks: await hasOpenTasks(spec),
      })
    if (!json && why === undefined) printUnreachedNodes(context, run)
    printLinkedEvents(context, run, trace, notes)
    labConsole.printExcerpt()
    if (!json && why !== undefined) printWhy(context, run, trace, why)
    if (!json && comparison !== undefined) printComparison(context, comparison)
    const mismatch = fingerprintMismatchWarning(what, result)
    if (mismatch !== undefined) context.err.line(mismatch)
    if (comparison?.difference || mismatch !== undefined) process.exitCode = exitCodes.checksFailed
  } catch (error) {
    progress.clear()
    if (error instanceof ProtocolError && startedRun) printLinkedEvents(context, startedRun, trace, notes)
    labConsole.printExcerpt()
    throw toUserError(error, spec)
  } finally {
    files.close()
  }
}

/** Adapts the run to the topology file, if there is one. */
async function applyTopologyFile(
  { err }: Context,
  spec: RunSpec,
  path: string | undefined,
): Promise<{ readonly spec: RunSpec; readonly adapt?: RunOptions['adapt'] }> {
  if (path === undefined) return { spec }
  const { printNetwork, withFileNetwork, readTopology } = await import('./topology/read-topology.ts')
  const network = readTopology(path)
  printNetwork(err, path, network)
  return withFileNetwork(spec, network)
}

function makeRun(spec: RunSpec, options: RunOptions, progress: Progress): Run {
  const size = spec.parameters?.['size']
  if (typeof size === 'number' && size >= slowSetupNodeCount)
    progress.announce(`Setting up ${formatNumber(size)} nodes…`)
  try {
    return new Run(spec, options)
  } catch (error) {
    // Either the parameters are invalid in combination, or the link has an action that the scenario doesn't support.
    if (!(error instanceof RangeError) || error instanceof ScenarioProblem) throw error
    throw new UsageError(
      `Invalid parameters for "${spec.scenario}": ${error.message.replace(/\.$/, '')}.`,
      'Change the parameter with --set name=value, or edit it in the link.',
      error,
    )
  }
}

function printJson(
  { out }: Context,
  { reason: _, ...printed }: TimedRunResult,
  comparison: Comparison | undefined,
): void {
  out.line(JSON.stringify(comparison === undefined ? printed : { ...printed, check: checkToJson(comparison) }))
}

function checkToJson({ difference }: Comparison) {
  return { passed: difference === null, difference }
}

function printComparison({ out, plain }: Context, { difference, ambientCalls }: Comparison): void {
  out.line()
  if (difference !== null) {
    printDifference(out, difference)
    return
  }
  out.line(`${plain ? 'Check passed:' : out.green('✓')} two more runs had identical events, messages, and reports.`)
  for (const { name, replacement, event } of ambientCalls) {
    out.line(
      `Note: ${name} was called in event ${event}. It didn't affect this run, but you should use ${replacement} instead.`,
    )
  }
}

function printDifference(out: Context['out'], difference: RunDifference): void {
  const { event, time, node, kind, first, second, likelyCause } = difference
  const location = `event ${event} at ${time} ms${node < 0 ? '' : `, node ${node}`} (${kind})`
  const at = [...first].findIndex((character, i) => character !== second[i])
  out.line(out.red(`Check failed: two runs with the same seed diverged in ${location}.`))
  out.line(`  First run:  ${excerpt(first, at, 160)}`)
  out.line(`  Second run: ${excerpt(second, at, 160)}`)
  out.line(`Likely cause: ${likelyCause}`)
}

function stillRunningError({ session: { simulation } }: Run, { id, displayPath }: CustomScenario): ExecutionError {
  const elapsed = `${formatNumber(simulation.events)} events (${formatMillis(simulation.now)} of simulated time)`
  return new ExecutionError(
    `Scenario "${id}" was still running after ${elapsed}.`,
    `Define isOver() or a "duration" parameter in ${displayPath}, or set a time limit with --until 10000.`,
  )
}

/** Converts a run failure into an error for the protocol's author or the link's recipient. */
export function toUserError(error: unknown, { scenario, lab, actions = [] }: RunSpec): unknown {
  const custom = customScenario(scenario)
  if (error instanceof ProtocolError) {
    // The error class is an engine detail, and the message already includes the original error.
    const message = error.message.replace(/Subject(?:Error|Gone): /, '')
    const location =
      (custom && locateError(error.cause, custom.files)) ??
      (lab === undefined ? locateInEngine(error.cause) : locateInLab(error.cause, lab))
    return new ExecutionError(endSentence(message), location, error)
  }
  if (custom !== undefined && !(error instanceof CliError)) {
    const message = error instanceof Error ? error.message : String(error)
    return new ExecutionError(
      `Scenario "${custom.id}" threw an error during the run: ${message}`,
      locateError(error, custom.files),
      error,
    )
  }
  if (!(error instanceof RangeError) || actions.length === 0) return error
  return new ExecutionError(
    `The link's actions aren't valid for this run: ${error.message}.`,
    'Create a new link with this version of Peerlab.',
    error,
  )
}

/** Says where in a built-in protocol an error was thrown, if its stack trace shows that. */
function locateInEngine(error: unknown): string | undefined {
  const { stack = '' } = error instanceof Error ? error : {}
  const [, file, line] = /.*[\\/]protocols[\\/](.+):(\d+):\d+\)?$/m.exec(stack) ?? []
  return file && `The error was thrown in engine/protocols/${file}, line ${line}.`
}
