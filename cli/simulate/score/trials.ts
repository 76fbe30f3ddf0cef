import { Run, toLink, type Millis } from '@peerlab/engine'
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { ExecutionError } from '../../shared/failure.ts'
import { formatMillis, formatPercent } from '../../shared/format.ts'
import { runInPool } from '../sweep/pool.ts'
import { SweepPlan } from '../sweep/plan.ts'
import type { FinishedRecord } from '../sweep/record.ts'
import { chargesDeficit, toModel } from './formulas.ts'
import { finding, incomplete, note, type Remark } from './remark.ts'
import { abbreviateTopics } from './similar-topics.ts'
import { formatTime } from './wording.ts'

export const trialNames = {
  steady: 'Steady traffic',
  pause: 'A pause',
  slow: 'Two slow honest peers',
  withhold: 'A peer that withholds a topic',
} as const
export const networkSize = 24
/** The share of honest peers' scores that may be negative at once. */
export const maxNegativeShare = 0.1
const scenario = 'gossipsub-score'
/** Keeps a run to a few seconds of CPU time. */
const eventBudget = 800_000
const minDuration: Millis = 30_000
/** The shortest run that tests P3, as a multiple of its activation time. */
const minActivations = 1.5
/** Leaves time for a prune backoff and an opportunistic graft, which take a minute each by default. */
const settlingTime: Millis = 120_000
/** Leaves time to publish messages after the pause, and to count their deliveries. */
const recoveryTime: Millis = 20_000
/** How far a slow peer misses a deadline. It's more than a message takes to cross the network. */
const lagMargin: Millis = 1000
const maxLag: Millis = 60_000

export interface TrialSettings {
  readonly seeds: number
  readonly duration: Millis
  readonly pause: Millis
  readonly lag: Millis
}

export interface TrialRun {
  readonly trial: string
  readonly seed: number
  readonly measures: FinishedRecord['measures']
  readonly link: string
}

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

export function valuesOf(runs: readonly TrialRun[], trial: string, metric: string): number[] {
  return runs.filter((run) => run.trial === trial).flatMap(({ measures }) => measures[metric] ?? [])
}

/** Returns the run with the lowest delivery or, among equals, the most negative honest scores. */
export function worstRun(runs: readonly TrialRun[]): TrialRun | undefined {
  return runs.toSorted(
    ({ measures: a }, { measures: b }) =>
      (a['delivery'] ?? 1) - (b['delivery'] ?? 1) || b['belowZero']! - a['belowZero']!,
  )[0]
}

export function checkTrials(setup: ScoreSetup, runs: readonly TrialRun[], settings: TrialSettings): Remark[] {
  const remarks: Remark[] = []
  const peak = (trial: string, metric: string): number => Math.max(...valuesOf(runs, trial, metric))
  for (const [trial, name] of Object.entries(trialNames)) {
    const delivery = Math.min(...valuesOf(runs, trial, 'delivery'))
    const negative = peak(trial, 'belowZero')
    const slowNegative = trial === 'slow' ? peak(trial, 'outliersBelowZero') : 0
    if (delivery < 0.99)
      remarks.push(finding(`delivery-${trial}`, `${name}: delivery fell to ${formatPercent(delivery)}.`))
    const problems = [
      negative > maxNegativeShare && `up to ${formatPercent(negative)} of honest peers' scores were negative`,
      slowNegative > 0.25 &&
        `up to ${formatPercent(slowNegative)} of the slow peers' scores were negative, at a lag of ${formatTime(settings.lag)}`,
    ].filter((problem) => problem !== false)
    if (problems.length > 0) remarks.push(finding(`trial-${trial}`, `${name}: ${problems.join(', and ')}.`))
  }
  if (peak('withhold', 'outliersBelowZero') === 0)
    remarks.push(note('withholder-kept', 'No node scored the withholder below 0 before the runs ended.'))
  const window = Math.max(...deliveryWindows(setup))
  if (settings.lag <= window)
    remarks.push(
      note(
        'short-lag',
        `A lag of ${formatTime(settings.lag)} is within the delivery window of ${formatTime(window)},`,
        "so these runs don't show what P3 does to a peer that's always late.",
      ),
    )
  return [...remarks, ...checkDuration(setup, settings)]
}

export function checkDuration(
  setup: ScoreSetup,
  { duration, pause }: Pick<TrialSettings, 'duration' | 'pause'>,
): Remark[] {
  const shortest = shortestCompleteRun(setup, pause)
  const advice = `Pass ${durationOption(setup, pause)}.`
  if (duration < shortest.duration)
    return [incomplete('short-run', `The runs are too short to ${shortest.purpose}.`, advice)]
  const activation = longestActivation(setup)
  if (duration >= 3 * activation) return []
  return [
    note(
      'short-run',
      `P3 only starts after ${formatMillis(activation)}, which is after the pause and the withholding begin.`,
      advice,
    ),
  ]
}

/** Returns the strictest requirement on the length of a run. */
function shortestCompleteRun(setup: ScoreSetup, pause: Millis): { duration: Millis; purpose: string } {
  const activation = longestActivation(setup)
  const { decayInterval } = setup.scoring
  return [
    { duration: settlingTime, purpose: 'let the meshes settle' },
    // The pause starts a third of the way in.
    { duration: 1.5 * (pause + recoveryTime), purpose: 'show what happens after the pause' },
    { duration: minActivations * activation, purpose: `test P3, which starts after ${formatMillis(activation)}` },
    // P1 grows, and P3 is activated, only at a decay.
    {
      duration: activation + 2 * decayInterval,
      purpose: `test scores that decay every ${formatMillis(decayInterval)}`,
    },
  ].sort((a, b) => b.duration - a.duration)[0]!
}

/** Returns the length of a complete run whose first third covers every P3 activation. */
function recommendedDuration(setup: ScoreSetup, pause: Millis): Millis {
  return Math.max(300_000, 3 * longestActivation(setup), Math.ceil(shortestCompleteRun(setup, pause).duration))
}

function durationOption(setup: ScoreSetup, pause: Millis): string {
  return `--duration ${Math.ceil(recommendedDuration(setup, pause) / 60_000)}m`
}

function deliveryWindows(setup: ScoreSetup): Millis[] {
  const topics = toModel(setup).topics.filter((topic) => topic.messages > 0 && chargesDeficit(topic))
  return topics.map((topic) => topic.meshMessageDeliveriesWindow)
}

function longestActivation({ scoring }: ScoreSetup): Millis {
  const topics = Object.values(scoring.topics).filter(chargesDeficit)
  return Math.max(0, ...topics.map((topic) => topic.meshMessageDeliveriesActivation))
}
