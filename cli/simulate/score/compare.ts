import { toModel } from './formulas.ts'
import {
  colocationOutcome,
  globalOutcomes,
  simulatedOutcomes,
  topicOutcomes,
  type Outcome,
  type Side,
} from './outcomes.ts'
import type { Config } from './read-config.ts'
import { describeTopics } from './similar-topics.ts'
import type { TrialRun } from './check-trials.ts'

export interface Candidate {
  readonly file: string
  readonly config: Config
  readonly runs: readonly TrialRun[]
  readonly isIncomplete: boolean
}

export interface Difference {
  readonly side: Side
  readonly outcome: string
  /** Describes the topics, unless the outcome covers the whole file. */
  readonly scope: string | null
  /** In the order of the files. */
  readonly results: readonly [string, string]
  readonly favors: string
}

export interface Comparison {
  readonly verdict: 'better' | 'trade-off' | 'same' | 'incomplete'
  readonly differences: readonly Difference[]
}

type Measure = (candidate: Candidate) => Outcome[]

/** A file is better only if every difference favors it. Findings don't count, so accepting one changes nothing. */
export function compare(first: Candidate, second: Candidate): Comparison {
  const differ = (scope: string | null, measure: Measure): Difference[] =>
    findDifferences(first, second, scope, measure)
  const shared = Object.keys(first.config.rates)
    .filter((name) => Object.hasOwn(second.config.rates, name))
    .map((name) => ({ name }))
  const hasSameTopics = [first, second].every(({ config }) => Object.keys(config.rates).length === shared.length)
  const byTopic = describeTopics(shared, ({ name }, label) =>
    differ(label, ({ config }) => topicOutcomes(toModel(config), name)),
  )
  const differences = [...differ(null, fileOutcomes), ...byTopic.flat()]
  if (!hasSameTopics) differences.push(...differ("each file's worst topic", worstTopicOutcomes))

  const favored = new Set(differences.map(({ favors }) => favors))
  if (favored.size > 1) return { verdict: 'trade-off', differences }
  if (first.isIncomplete || second.isIncomplete) return { verdict: 'incomplete', differences }
  return { verdict: favored.size === 0 ? 'same' : 'better', differences }
}

export function betterFile(comparison: Comparison | null): string | null {
  return comparison?.verdict === 'better' ? comparison.differences[0]!.favors : null
}

function findDifferences(first: Candidate, second: Candidate, scope: string | null, measure: Measure): Difference[] {
  const others = measure(second)
  return measure(first).flatMap((outcome) => {
    const other = others.find(({ label }) => label === outcome.label)
    if (other === undefined || isTie(outcome, other)) return []
    return {
      side: outcome.side,
      outcome: outcome.label,
      scope,
      results: [outcome.text, other.text],
      favors: isBetter(outcome, other) ? first.file : second.file,
    }
  })
}

function isTie(a: Outcome, b: Outcome): boolean {
  // Two infinite values are equal, but their difference is NaN.
  return a.value === b.value || Math.abs(a.value - b.value) <= Math.max(a.margin, b.margin)
}

function isBetter(a: Outcome, b: Outcome): boolean {
  return a.side === 'honest' ? a.value > b.value : a.value < b.value
}

function fileOutcomes({ config, runs }: Candidate): Outcome[] {
  return [...globalOutcomes(toModel(config)), colocationOutcome(config.colocationWeight), ...simulatedOutcomes(runs)]
}

function worstTopicOutcomes({ config }: Candidate): Outcome[] {
  const model = toModel(config)
  const worst = new Map<string, Outcome>()
  for (const outcome of Object.keys(config.rates).flatMap((name) => topicOutcomes(model, name))) {
    const previous = worst.get(outcome.label)
    if (previous === undefined || !isBetter(outcome, previous)) worst.set(outcome.label, outcome)
  }
  return [...worst.values()]
}
