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
import type { TrialRun } from './trials.ts'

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

/** A file is better only if every difference favors it. Findings don't count, so accepting one changes nothing. */
export function compare(first: Candidate, second: Candidate): Comparison {
  const differ = (scope: string | null, measure: (candidate: Candidate) => Outcome[]): Difference[] => {
    const others = measure(second)
    return measure(first).flatMap(({ side, label, value, margin, text }) => {
      const other = others.find((each) => each.label === label)
      if (other === undefined || other.value === value) return []
      if (Math.abs(other.value - value) <= Math.max(margin, other.margin)) return []
      const favorsFirst = side === 'honest' ? value > other.value : value < other.value
      return {
        side,
        outcome: label,
        scope,
        results: [text, other.text],
        favors: favorsFirst ? first.file : second.file,
      }
    })
  }
  const shared = Object.keys(first.config.rates)
    .filter((name) => Object.hasOwn(second.config.rates, name))
    .map((name) => ({ name }))
  const hasSameTopics = [first, second].every(({ config }) => Object.keys(config.rates).length === shared.length)
  const differences = [
    ...differ(null, ({ config, runs }) => [
      ...globalOutcomes(toModel(config)),
      colocationOutcome(config.colocationWeight),
      ...simulatedOutcomes(runs),
    ]),
    ...describeTopics(shared, ({ name }, label) =>
      differ(label, ({ config }) => topicOutcomes(toModel(config), name)),
    ).flat(),
    ...(hasSameTopics ? [] : differ("each file's worst topic", worstTopicOutcomes)),
  ]
  const favored = new Set(differences.map(({ favors }) => favors))
  if (favored.size > 1) return { verdict: 'trade-off', differences }
  if (first.isIncomplete || second.isIncomplete) return { verdict: 'incomplete', differences }
  return { verdict: favored.size === 0 ? 'same' : 'better', differences }
}

export function betterFile(comparison: Comparison | null): string | null {
  return comparison?.verdict === 'better' ? comparison.differences[0]!.favors : null
}

function worstTopicOutcomes({ config }: Candidate): Outcome[] {
  const model = toModel(config)
  const worst = new Map<string, Outcome>()
  for (const outcome of Object.keys(config.rates).flatMap((name) => topicOutcomes(model, name))) {
    const { value } = worst.get(outcome.label) ?? outcome
    if (outcome.side === 'honest' ? outcome.value <= value : outcome.value >= value) worst.set(outcome.label, outcome)
  }
  return [...worst.values()]
}
