import { countWords } from '../../../shared/count-words.ts'
import { histogram } from '../../../shared/histogram.ts'
import { totalVotes } from '../../../stage/protocol/votes.ts'
import { arrangeOptions, correctAnswerOf, formatAnswer } from '../../../stage/protocol/question-kinds.ts'
import { csvRows } from '../../shared/csv-cells.ts'
import type { SessionRecord, Vote } from './read-session.ts'

export interface Tally {
  readonly answer: string
  /** Includes the raised hands. */
  readonly votes: number
  readonly hands: number
  /** True for the correct option, or for the range that contains the result. */
  readonly isRight: boolean
}

/** Counts the votes. Options keep the slide's order, words are sorted by count, and numbers are grouped into ranges. */
export function tally(vote: Vote): readonly Tally[] {
  const { answers, hands } = vote
  const texts = answers.map(({ answer }) => String(answer))
  if (vote.kind === 'text')
    return countWords(texts).map(({ text, times }) => ({ answer: text, votes: times, hands: 0, isRight: false }))
  if (vote.kind === 'number') {
    const { bins, markAt = -1 } = histogram(texts.map(Number), vote.result)
    return bins.map(({ label, count }, i) => ({
      answer: label,
      votes: count,
      hands: 0,
      isRight: i === Math.floor(markAt),
    }))
  }
  const phones = vote.options.map((_, option) => answers.filter(({ answer }) => answer === option).length)
  const totals = totalVotes(phones, hands)
  return arrangeOptions(vote.options, vote.order).map(({ option, index: i, letter }) => ({
    answer: option === letter ? option : `${letter}  ${option}`,
    votes: totals[i]!,
    hands: hands[i] ?? 0,
    isRight: i === vote.right,
  }))
}

/** Formats the votes as CSV, with one row per participant and question. Each raised hand gets a row too. */
export function votesAsCsv({ votes }: SessionRecord): string {
  const rows = votes.flatMap((vote) => {
    const hands = vote.hands.flatMap((count, answer) =>
      Array.from({ length: count }, () => ({ name: '(raised hand)', answer })),
    )
    return [...vote.answers, ...hands].map(({ name, answer }) => [
      vote.text || vote.title,
      name,
      typeof answer === 'string' ? answer : formatAnswer(vote, answer),
      verdictOn(answer, vote),
    ])
  })
  return csvRows([['question', 'name', 'answer', 'right'], ...rows])
}

function verdictOn(answer: number | string, vote: Vote): string {
  const correct = correctAnswerOf(vote)
  if (correct === undefined) return ''
  return Number(answer) === correct ? 'yes' : 'no'
}
