/** The rules that keep the questions on a sheet from repeating or answering each other. */
import type { Action, ExamQuestion } from './question.ts'

type Subject = Pick<ExamQuestion, 'kind' | 'topic'>

const maxQuestionsPerTopic = 2

export interface OverlapPolicy {
  readonly allowsTopic: (next: Subject, earlier: readonly Subject[]) => boolean
  readonly conflicts: (a: ExamQuestion, b: ExamQuestion) => boolean
}

export const strictPolicy: OverlapPolicy = { allowsTopic: isTopicAvailable, conflicts: overlaps }

/** For code that handles too few topics to fill a sheet, strictest first. */
export const fallbackPolicies: readonly OverlapPolicy[] = [
  { allowsTopic: keepsDiagramsApart, conflicts: overlaps },
  { allowsTopic: keepsDiagramsApart, conflicts: duplicatesOrReveals },
  { allowsTopic: () => true, conflicts: duplicatesOrReveals },
]

export function isTopicAvailable(next: Subject, earlier: readonly Subject[]): boolean {
  const uses = earlier.filter(({ topic }) => topic === next.topic).length
  return uses < maxQuestionsPerTopic && keepsDiagramsApart(next, earlier)
}

/** A `removed-line` diagram shows what the node does, so it needs a topic to itself. */
function keepsDiagramsApart(next: Subject, earlier: readonly Subject[]): boolean {
  return !earlier.some(({ kind, topic }) => topic === next.topic && [kind, next.kind].includes('removed-line'))
}

/** Whether two questions have mostly the same events, or one's diagram shows a step that the other asks about. */
export function overlaps(a: ExamQuestion, b: ExamQuestion): boolean {
  const repeated = a.trace.filter(({ event, from }, i) => event === b.trace[i]?.event && from === b.trace[i].from)
  return repeated.length > Math.min(a.trace.length, b.trace.length) / 2 || reveals(a, b) || reveals(b, a)
}

function duplicatesOrReveals(a: ExamQuestion, b: ExamQuestion): boolean {
  return situationKey(a) === situationKey(b) || reveals(a, b) || reveals(b, a)
}

function situationKey({ given, trace }: ExamQuestion): string {
  return JSON.stringify([given, trace.map(({ from, event }) => [from, event])])
}

/** Checks the wrong options too. Otherwise, a student could rule out any option that appears in a diagram. */
function reveals(diagram: ExamQuestion, question: ExamQuestion): boolean {
  if (diagram.kind !== 'removed-line' || question.kind !== 'next-action') return false
  const offered = question.options.flatMap((option) =>
    question.steps.map((step, i) => reaction(question.trace[step - 1]!.event, option[i]!)),
  )
  return diagram.trace.some(({ event, actions }) => actions.length > 0 && offered.includes(reaction(event, actions)))
}

/** Leaves out the peers, since a student can substitute one name for another. */
function reaction(event: string, actions: readonly Action[]): string {
  return JSON.stringify([event, ...actions.map(({ text }) => text)])
}
