import type { Context } from '../../shared/context.ts'
import { CouldNotRun, exitCodes } from '../../shared/failure.ts'
import { formatArgument, formatCount, formatNumber } from '../../shared/format.ts'
import { knownScenario, ownScenario, typedLink } from '../scenarios/own-scenario.ts'
import { runInPool } from './pool.ts'
import { BatchProgress } from '../../shared/batch/progress.ts'
import { exitCodeOf, StopSignals, type Stop } from '../../shared/batch/stop-signals.ts'
import { formatValue, type AxisValue } from './ranges.ts'
import { readSweep, type Sweep, type SweepRequest } from './read-sweep.ts'
import { hasBit, ResultFile, type Found } from './result-file.ts'
import { isInShard } from '../../shared/batch/shard.ts'
import { Troubles } from './troubles.ts'
import type { WorkerAnswer } from './worker.ts'

/** How a sweep came to its end. */
interface End {
  /** Runs that have their line now. */
  readonly done: number
  readonly failed: Troubles
  /** Runs that this machine could not make; they have no line. */
  readonly lost: Troubles
  readonly stoppedBy: Stop | undefined
}

/** `peerlab sweep`. */
export async function runSweep(context: Context, request: SweepRequest): Promise<void> {
  const sweep = readSweep({ ...request, scenario: await knownScenario(request.scenario) })
  announce(context, sweep)
  if (request.dryRun === true) return
  const stop = new StopSignals()
  const file = ResultFile.lock(sweep.out, () => stop.now('lock'))
  try {
    if (file.lock.remark !== undefined) context.err.line(file.lock.remark)
    const found = await file.find(sweep.plan, sweep.shard, stop.signal)
    sayWhatWasFound(context, file, found)
    file.open(found)
    const end = await makeRuns(context, sweep, file, found, stop)
    file.close()
    report(context, sweep, file, found, end)
  } catch (error) {
    if (error !== stop.signal.reason) throw error
    context.err.line(`Stopped before anything ran; ${file.path} was not changed.`)
    process.exitCode = exitCodeOf(stop.by)
  } finally {
    stop.end()
    file.close()
  }
}

async function makeRuns(
  context: Context,
  sweep: Sweep,
  file: ResultFile,
  found: Found,
  stop: StopSignals,
): Promise<End> {
  const { plan, runs } = sweep
  const { failed } = found
  const lost = new Troubles()
  let done = found.runs
  const state = () => ({ parts: runs, done, before: found.runs, failed: failed.count + lost.count })
  const onAnswer = (answer: WorkerAnswer): void => {
    if ('lost' in answer) return lost.add(plan.run(answer.run), answer.lost)
    file.append(answer.line)
    done++
    if (answer.error !== undefined) failed.add(plan.run(answer.run), answer.error)
  }
  const progress = new BatchProgress(context, 'runs', state)
  const onSilence = (number: number): void => {
    const run = plan.run(number)
    progress.tell(`The run with seed ${run.seed} is stuck. Is there an endless loop in your file?`)
    progress.tell(`Ctrl+C stops the sweep. To see the line: npx peerlab run "${typedLink(run)}"`)
  }
  const jobs = Math.min(sweep.jobs, runs - done)
  try {
    await runInPool({ spec: plan.spec, runs: missing(sweep, found), jobs, onAnswer, onSilence, signal: stop.signal })
  } finally {
    progress.end()
  }
  return { done, failed, lost, stoppedBy: stop.by }
}

function* missing({ plan, shard }: Sweep, { done }: Found): Generator<number> {
  for (const run of plan.order()) if (isInShard(shard, run) && !hasBit(done, run)) yield run
}

/** Said before anything is touched, so that a slip is seen in time. */
function announce({ err }: Context, { plan, shard, runs, out, jobs }: Sweep): void {
  const points = plan.points === 1 ? '' : ` of ${formatNumber(plan.points)} points`
  const seeds = `${formatCount(plan.seeds.count, 'seeds')} (${shortened(plan.seeds.toString())})`
  const part = shard.count === 1 ? '' : `, of which shard ${shard.number}/${shard.count} has ${formatNumber(runs)}`
  err.line(`${plan.scenario.title}: ${formatCount(plan.runs, 'runs')}${points} with ${seeds}${part}.`)
  for (const { name, values } of plan.spec.axes) err.line(`  ${name}: ${listed(values)}`)
  err.line(`Results go to ${out}, ${formatCount(Math.min(jobs, Math.max(1, runs)), 'runs')} at a time.`)
}

/** `1, 2, 3, …, 10 (10 values)` */
function listed(values: readonly AxisValue[]): string {
  const words = values.map(formatValue)
  if (words.length <= 8) return words.join(', ')
  return `${words.slice(0, 4).join(', ')}, …, ${words.at(-1)} (${formatNumber(words.length)} values)`
}

function shortened(text: string): string {
  return text.length <= 40 ? text : `${text.slice(0, 39)}…`
}

function sayWhatWasFound({ err }: Context, file: ResultFile, { runs, torn }: Found): void {
  if (torn > 0) {
    err.line(`The last line of ${file.path} is incomplete: it was removed, and its run is repeated.`)
  }
  if (runs > 0) err.line(`${formatCount(runs, 'runs')} of this sweep ${runs === 1 ? 'is' : 'are'} already there.`)
}

function report(context: Context, sweep: Sweep, file: ResultFile, found: Found, end: End): void {
  const { out, err } = context
  const { done, failed, lost, stoppedBy } = end
  const own = ownScenario(sweep.plan.scenario.id)
  if (stoppedBy === 'lock') {
    throw new CouldNotRun(
      `Another process has taken over ${file.path}, because this one did not respond for a long time.`,
      'Runs already in the file are kept. When the other process has finished, start this sweep again to run the rest.',
    )
  }
  tell(context, failed, 'failed. This is recorded in the file, and they are not tried again')
  tell(context, lost, 'could not run on this machine, and are not in the file')
  if (stoppedBy !== undefined) {
    err.line(`Stopped. ${formatNumber(done)} of ${formatCount(sweep.runs, 'runs')} are in ${file.path}`)
    err.line('To continue, start the same command again: nothing runs twice.')
    process.exitCode = exitCodeOf(stoppedBy)
    return
  }
  const before = found.runs === 0 ? '' : `, ${formatNumber(done - found.runs)} of them new`
  out.line(`${formatCount(done, 'runs')} ${done === 1 ? 'is' : 'are'} in ${file.path}${before}.`)
  const files = [sweep.out, ...(own === undefined ? [] : [own.typed])]
  out.line(`See the results with: npx peerlab sweep merge ${files.map(formatArgument).join(' ')}`)
  if (failed.count > 0) process.exitCode = exitCodes.checksFailed
  if (lost.count > 0) {
    err.line('Start the same command again with fewer --jobs, or on a machine with more memory, to try them again.')
    process.exitCode = exitCodes.couldNotRun
  }
}

/** Runs that had the same trouble are counted together, and one of them is named. */
function tell({ err }: Context, { count, groups }: Troubles, what: string): void {
  if (count === 0) return
  err.line(`${formatCount(count, 'runs')} ${what}:`)
  const shown = [...groups.values()].slice(0, 5)
  for (const { message, run, count: alike } of shown) {
    const more = alike === 1 ? '' : ` (and ${formatNumber(alike - 1)} like it)`
    err.line(`  ${message.split('\n', 1)[0]}${more}`)
    err.line(`    npx peerlab run "${typedLink(run)}"`)
  }
  if (groups.size > shown.length) err.line(`  … and ${formatNumber(groups.size - shown.length)} other reasons.`)
}
