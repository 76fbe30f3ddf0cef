/** The rules that keep the questions on a sheet from repeating or answering each other. */
import type { Action, ExamQuestion } from './question.ts'

type Subject = Pick<ExamQuestion, 'kind' | 'topic'>

const maxQuestionsPerTopic = 2

/** A `removed-line` diagram shows what the node does, so it needs a topic to itself. */
export function isTopicAvailable(next: Subject, earlier: readonly Subject[]): boolean {
  const sharing = [next, ...earlier.filter(({ topic }) => topic === next.topic)]
  return sharing.length <= (sharing.some(({ kind }) => kind === 'removed-line') ? 1 : maxQuestionsPerTopic)
}

/** Whether two questions have mostly the same events, or one's diagram shows a step that the other asks about. */
export function overlaps(a: ExamQuestion, b: ExamQuestion): boolean {
  const repeated = a.trace.filter(({ event, from }, i) => event === b.trace[i]?.event && from === b.trace[i].from)
  return repeated.length > Math.min(a.trace.length, b.trace.length) / 2 || reveals(a, b) || reveals(b, a)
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
