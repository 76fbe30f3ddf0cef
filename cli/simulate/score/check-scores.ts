import type { Millis } from '@peerlab/engine'
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { existsSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { parseCount } from '../../shared/batch/parse-count.ts'
import { BatchProgress } from '../../shared/batch/progress.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { checkFileName } from '../../shared/output-file.ts'
import { applyAcceptances, arithmeticIds, simulationIds, type Acceptance } from './accept.ts'
import { checkArithmetic } from './arithmetic.ts'
import { betterFile, compare } from './compare.ts'
import { exampleConfig } from './example.ts'
import { printComparison } from './print-comparison.ts'
import { notModeled, printRemarks, printSummary, printTrials } from './print-report.ts'
import { readConfig, toSetup } from './read-config.ts'
import { incomplete, note, type Remark } from './remark.ts'
import { scaleTraffic } from './scale-traffic.ts'
import { parseDuration } from './section.ts'
import { describeTopics, limitSubnets } from './similar-topics.ts'
import { chooseDuration, chooseLag, isAffordable, obstacleTo, runTrials } from './trials.ts'
import { checkTrials, trialNames, type TrialSettings } from './check-trials.ts'
import { failureExitCode, isIncomplete, type FileReport } from './verdict.ts'

const defaultSubnets = 2

export interface ScoreOptions {
  readonly example?: boolean
  readonly simulation: boolean
  readonly json?: boolean
  readonly seeds?: string
  readonly duration?: string
  readonly pause?: string
  readonly lag?: string
  readonly subnets?: string
  readonly jobs?: string
}

/** Implements `peerlab score`. */
export async function checkScores(context: Context, files: readonly string[], options: ScoreOptions): Promise<void> {
  const { out } = context
  if (options.example) return writeExample(context, files)
  if (files.length === 0)
    throw new UsageError('Missing the file to check.', 'To create one, run: npx peerlab score --example config.json')
  const configs = files.map(readConfig)
  const setups = configs.map(toSetup)
  const jobs = parseCount('--jobs', options.jobs) ?? availableParallelism()
  const { simulated, settings } = planTrials(setups, options)
  const reports = configs.map((config, i): FileReport => ({
    file: files[i]!,
    arithmetic: [...applyAcceptances(checkArithmetic(config), config.acceptances, arithmeticIds), ...config.notes],
    simulation: [],
    runs: [],
  }))
  if (!options.json) for (const { file, arithmetic } of reports) printRemarks(out, `Arithmetic: ${file}`, arithmetic)
  if (options.simulation) {
    for (const [i, report] of reports.entries()) {
      const { acceptances } = configs[i]!
      const omitted = describeOmittedTopics(setups[i]!, simulated[i]!, options)
      const { simulation, runs } = await simulate(context, simulated[i]!, { settings, jobs, acceptances })
      reports[i] = { ...report, simulation: [...omitted, ...simulation], runs }
    }
  }
  process.exitCode = failureExitCode(reports)

  const [first, second] = reports.map((report, i) => ({
    ...report,
    config: configs[i]!,
    isIncomplete: isIncomplete(report),
  }))
  const comparison = first && second ? compare(first, second) : null
  if (options.json)
    return out.line(
      JSON.stringify({ settings, files: reports, better: betterFile(comparison), comparison, notModeled }),
    )
  if (reports.some(({ runs }) => runs.length > 0)) printTrials(out, reports, settings)
  if (options.simulation)
    for (const { file, simulation } of reports) printRemarks(out, `Simulation: ${file}`, simulation)
  printSummary(out, reports)
  if (comparison !== null) printComparison(out, files, comparison)
}

/** Chooses the topics to simulate and the settings, which the files share so that their results are comparable. */
function planTrials(
  setups: readonly ScoreSetup[],
  options: ScoreOptions,
): { simulated: ScoreSetup[]; settings: TrialSettings } {
  const pause = parseTime('--pause', options.pause, '0s', '24h') ?? 60_000
  const subnets =
    parseCount('--subnets', options.subnets) ??
    (isAffordable(setups.map(scaleTraffic), pause) ? Infinity : defaultSubnets)
  const simulated = setups.map((setup) => limitSubnets(setup, subnets))
  const settings: TrialSettings = {
    seeds: parseCount('--seeds', options.seeds) ?? 3,
    duration:
      parseTime('--duration', options.duration, '30s', '24h') ?? chooseDuration(simulated.map(scaleTraffic), pause),
    pause,
    lag: parseTime('--lag', options.lag, '0s', '1m') ?? chooseLag(setups),
  }
  return { simulated, settings }
}

/** Leaving topics out makes the check incomplete, unless the user asked for it. */
function describeOmittedTopics(full: ScoreSetup, simulated: ScoreSetup, { subnets }: ScoreOptions): Remark[] {
  const total = Object.keys(full.rates).length
  const joined = Object.keys(simulated.rates).length
  if (joined === total) return []
  const sentences = [
    `Simulated nodes join ${joined} of the ${total} topics, because the others are similar.`,
    'Only the arithmetic adds up the rewards and penalties of all of them.',
  ]
  if (subnets !== undefined) return [note('subnets', ...sentences)]
  return [
    incomplete(
      'subnets',
      ...sentences,
      `To accept that, pass --subnets ${defaultSubnets}, or the number of similar topics that a real node joins.`,
    ),
  ]
}

async function simulate(
  context: Context,
  original: ScoreSetup,
  { settings, jobs, acceptances }: { settings: TrialSettings; jobs: number; acceptances: readonly Acceptance[] },
): Promise<Pick<FileReport, 'simulation' | 'runs'>> {
  const setup = scaleTraffic(original)
  const obstacle = obstacleTo(setup, settings)
  if (obstacle !== undefined) {
    return { simulation: [incomplete('not-simulated', `Nothing was simulated, because ${obstacle}.`)], runs: [] }
  }
  const state = { parts: Object.keys(trialNames).length * settings.seeds, done: 0, before: 0, failed: 0 }
  const progress = new BatchProgress(context, 'runs', () => state)
  const countRun = (): void => {
    state.done++
  }
  const runs = await runTrials(setup, settings, jobs, countRun).finally(() => progress.end())
  const remarks = checkTrials(setup, runs, settings)
  // A run that's too short can't show that an accepted finding is gone.
  const checkedIds = remarks.some(({ level }) => level === 'incomplete') ? [] : simulationIds
  const simulation = [...describeScaling(original, setup), ...applyAcceptances(remarks, acceptances, checkedIds)]
  return { simulation, runs }
}

function describeScaling(original: ScoreSetup, scaled: ScoreSetup): Remark[] {
  const busy = Object.entries(original.rates)
    .map(([name, rate]) => ({ name, factor: Math.round(rate / scaled.rates[name]!) }))
    .filter(({ factor }) => factor > 1)
  if (busy.length === 0) return []
  const factors = describeTopics(busy, ({ factor }, label) => `${factor} on ${label}`)
  return [note('scaled', `To save time, each simulated message counts as ${factors.join(', ')}.`)]
}

function writeExample({ out }: Context, [file, other]: readonly string[]): void {
  if (file === undefined) return out.write(exampleConfig)
  if (other !== undefined) throw new UsageError('--example writes only one file.', `Remove ${other} from the command.`)
  checkFileName(file, { option: '--example', example: 'config.json' })
  if (existsSync(file)) throw new UsageError(`${file} already exists.`, 'Choose another name for the example.')
  writeFileSync(file, exampleConfig, { flag: 'wx' })
  out.line(`Wrote ${file}. Edit it, and then run: npx peerlab score ${formatArgument(file)}`)
}

function parseTime(option: string, text: string | undefined, min: string, max: string): Millis | undefined {
  if (text === undefined) return undefined
  const time = parseDuration(text)
  if (time >= parseDuration(min) && time <= parseDuration(max)) return time
  throw new UsageError(`Invalid value "${text}" for ${option}.`, `Use a time with its unit, from ${min} to ${max}.`)
}
