import type { Manifest } from '../lab/manifest.ts'
import { normalizedTokens } from '../lab/tokens.ts'
import type { Candidate } from './candidates.ts'

/**
 * Whether the candidates may answer one of an incident lab's questions differently. If we graded the best of those, a
 * student could submit every option. A blank answer conflicts with nothing.
 */
export function hasConflictingAnswers(candidates: readonly Candidate[], { exports }: Manifest): boolean {
  if (candidates.length < 2 || !exports.includes('diagnosis')) return false
  const answered = candidates.map(answersIn).filter((answers) => answers?.length !== 0)
  if (answered.includes(undefined)) return answered.length > 1
  const byQuestion = Map.groupBy(
    answered.flatMap((answers) => answers!),
    ({ question }) => question,
  )
  return byQuestion.values().some((answers) => new Set(answers.map(({ value }) => value)).size > 1)
}

interface Answer {
  readonly question: string
  readonly value: string
}

const literalField = /'?\b(\w+)'? : ('[^']*'|\d[\w.]*) /g

/** Returns the answers that aren't blank, or undefined if the code computes them instead of stating them. */
function answersIn({ used }: Candidate): Answer[] | undefined {
  const tokens = used.flatMap((file) => [...normalizedTokens(file.textOrEmpty)])
  if (!tokens.includes('diagnosis')) return []
  const [only, ...others] = tokens.join(' ').matchAll(/export function diagnosis \( \) \{ return \{ ([^{}]*)\} \}/g)
  const fields = only?.[1]
  if (fields === undefined || others.length > 0 || fields.replace(literalField, '') !== '') return undefined
  return [...fields.matchAll(literalField)]
    .map(([, question, value]) => ({ question: question!, value: value! }))
    .filter(({ value }) => value !== "''" && value !== '0')
}
