/** Decides what the simulated runs show, and whether they were long enough to show it. */
import type { Millis } from '@peerlab/engine'
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { formatMillis, formatPercent } from '../../shared/format.ts'
import type { FinishedRecord } from '../sweep/record.ts'
import { chargesDeficit, toModel } from './formulas.ts'
import { finding, incomplete, note, type Remark } from './remark.ts'
import { formatTime } from './wording.ts'

export const trialNames = {
  steady: 'Steady traffic',
  pause: 'A pause',
  slow: 'Two slow honest peers',
  withhold: 'A peer that withholds a topic',
} as const
/** The share of honest peers' scores that may be negative at once. */
export const maxNegativeShare = 0.1
const maxNegativeSlowShare = 0.25
const minDelivery = 0.99
/** The shortest run that tests P3, as a multiple of its activation time. */
const minActivations = 1.5
/** Leaves time for a prune backoff and an opportunistic graft, which take a minute each by default. */
const settlingTime: Millis = 120_000
/** Leaves time to publish messages after the pause, and to count their deliveries. */
const recoveryTime: Millis = 20_000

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

export function metricValues(runs: readonly TrialRun[], trial: string, metric: string): number[] {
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
  for (const [trial, name] of Object.entries(trialNames)) {
    const delivery = Math.min(...metricValues(runs, trial, 'delivery'))
    if (delivery < minDelivery) {
      remarks.push(finding(`delivery-${trial}`, `${name}: delivery fell to ${formatPercent(delivery)}.`))
    }
    const problems = describeNegativeScores(runs, trial, settings.lag)
    if (problems.length > 0) remarks.push(finding(`trial-${trial}`, `${name}: ${problems.join(', and ')}.`))
  }
  if (Math.max(...metricValues(runs, 'withhold', 'outliersBelowZero')) === 0) {
    remarks.push(note('withholder-kept', 'No node scored the withholder below 0 before the runs ended.'))
  }
  return [...remarks, ...checkLag(setup, settings.lag), ...checkDuration(setup, settings)]
}

function describeNegativeScores(runs: readonly TrialRun[], trial: string, lag: Millis): string[] {
  const problems: string[] = []
  const honest = Math.max(...metricValues(runs, trial, 'belowZero'))
  if (honest > maxNegativeShare) problems.push(`up to ${formatPercent(honest)} of honest peers' scores were negative`)
  const outliers = Math.max(...metricValues(runs, trial, 'outliersBelowZero'))
  if (trial === 'slow' && outliers > maxNegativeSlowShare) {
    problems.push(
      `up to ${formatPercent(outliers)} of the slow peers' scores were negative, at a lag of ${formatTime(lag)}`,
    )
  }
  return problems
}

function checkLag(setup: ScoreSetup, lag: Millis): Remark[] {
  const window = Math.max(...deliveryWindows(setup))
  if (lag > window) return []
  return [
    note(
      'short-lag',
      `A lag of ${formatTime(lag)} is within the delivery window of ${formatTime(window)},`,
      "so these runs don't show what P3 does to a peer that's always late.",
    ),
  ]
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
export function shortestCompleteRun(setup: ScoreSetup, pause: Millis): { duration: Millis; purpose: string } {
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
export function recommendedDuration(setup: ScoreSetup, pause: Millis): Millis {
  return Math.max(300_000, 3 * longestActivation(setup), Math.ceil(shortestCompleteRun(setup, pause).duration))
}

export function durationOption(setup: ScoreSetup, pause: Millis): string {
  return `--duration ${Math.ceil(recommendedDuration(setup, pause) / 60_000)}m`
}

export function deliveryWindows(setup: ScoreSetup): Millis[] {
  const topics = toModel(setup).topics.filter((topic) => topic.messages > 0 && chargesDeficit(topic))
  return topics.map((topic) => topic.meshMessageDeliveriesWindow)
}

function longestActivation({ scoring }: ScoreSetup): Millis {
  const topics = Object.values(scoring.topics).filter(chargesDeficit)
  return Math.max(0, ...topics.map((topic) => topic.meshMessageDeliveriesActivation))
}
