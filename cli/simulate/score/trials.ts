/** Chooses the trials' settings, and runs them in the simulator. */
import { Run, toLink, type Millis } from '@peerlab/engine'
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { ExecutionError } from '../../shared/failure.ts'
import { runInPool } from '../sweep/pool.ts'
import { SweepPlan } from '../sweep/plan.ts'
import type { FinishedRecord } from '../sweep/record.ts'
import {
  deliveryWindows,
  durationOption,
  recommendedDuration,
  shortestCompleteRun,
  trialNames,
  type TrialRun,
  type TrialSettings,
} from './check-trials.ts'
import { abbreviateTopics } from './similar-topics.ts'

export const networkSize = 24
const scenario = 'gossipsub-score'
/** Keeps a run to a few seconds of CPU time. */
const eventBudget = 800_000
const minDuration: Millis = 30_000
/** How far a slow peer misses a deadline. It's more than a message takes to cross the network. */
const lagMargin: Millis = 1000
const maxLag: Millis = 60_000

/** Returns the longest recommended duration, or less if the traffic makes that too slow. */
export function chooseDuration(setups: readonly ScoreSetup[], pause: Millis): Millis {
  const affordable = setups.map(({ rates, router: { d = 6, heartbeatInterval = 1000 } }) => {
    const heartbeats = 1000 / heartbeatInterval
    // Each message reaches a node about D times, and is announced for three heartbeats.
    const eventsPerSecond = Object.values(rates).reduce(
      (sum, rate) => sum + d * (rate + Math.min(heartbeats, 3 * rate)),
      heartbeats + 2,
    )
    return 1000 * Math.floor(eventBudget / networkSize / eventsPerSecond)
  })
  return Math.min(Math.max(...setups.map((setup) => recommendedDuration(setup, pause))), ...affordable)
}

/** Returns a lag that misses every delivery window (P3) or, if there's none, the deadline for an IWANT (P7). */
export function chooseLag(setups: readonly ScoreSetup[]): Millis {
  const windows = setups.flatMap(deliveryWindows)
  const deadlines = windows.length > 0 ? windows : setups.map(({ router }) => router.iwantFollowUpTime ?? 0)
  return Math.min(Math.max(...deadlines) + lagMargin, maxLag)
}

/** Returns whether the automatic duration is long enough to test every setup. */
export function isAffordable(setups: readonly ScoreSetup[], pause: Millis): boolean {
  const duration = chooseDuration(setups, pause)
  return setups.every((setup) => duration >= shortestCompleteRun(setup, pause).duration)
}

/** Returns why the setup can't be simulated, or undefined if it can. */
export function obstacleTo(setup: ScoreSetup, { duration, pause }: TrialSettings): string | undefined {
  if (duration < minDuration)
    return `this much traffic would take too long. To run it anyway, pass ${durationOption(setup, pause)}`
  try {
    new Run({ scenario, seed: 1, parameters: { setup } }).finish({ until: 1 })
    return undefined
  } catch (error) {
    if (error instanceof RangeError) return `in the simulator, ${error.message}`
    throw error
  }
}

/** Runs every trial with every seed, on worker threads. */
export async function runTrials(
  setup: ScoreSetup,
  { seeds, ...times }: TrialSettings,
  jobs: number,
  onRun: () => void,
): Promise<TrialRun[]> {
  const parameters = { size: networkSize, ...times, setup: abbreviateTopics(setup) }
  const plan = new SweepPlan({
    scenario,
    axes: [
      { name: 'trial', values: Object.keys(trialNames) },
      ...Object.entries(parameters).map(([name, value]) => ({ name, values: [value] })),
    ],
    seeds: [{ first: 1, last: seeds }],
    maxEvents: Number.MAX_SAFE_INTEGER,
  })
  const runs: TrialRun[] = []
  await runInPool({
    spec: plan.spec,
    runs: plan.order(),
    jobs,
    signal: new AbortController().signal,
    onResult(result) {
      if (!('line' in result)) throw new ExecutionError('A simulation ran out of memory.', 'Use a shorter --duration.')
      if (result.error !== undefined) throw new ExecutionError(`A simulation failed: ${result.error}`)
      const { measures } = JSON.parse(result.line) as FinishedRecord
      const spec = plan.run(result.run)
      runs[result.run] = { trial: spec.parameters['trial'] as string, seed: spec.seed, measures, link: toLink(spec) }
      onRun()
    },
  })
  return runs
}
