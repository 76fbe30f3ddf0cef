/// <reference types="vite/client" />
import type { Prediction } from '../../../ui/votes/prediction.ts'
import type { QuizQuestion } from '../../../ui/votes/quiz-question.ts'
import { isRevealed } from './progress.ts'

const quizzes = import.meta.glob<{ readonly [name: string]: unknown }>('../../../slides/*/quiz.ts', { eager: true })
const predictions = import.meta.glob<{ readonly [name: string]: unknown }>('../../../slides/*/predictions.ts', {
  eager: true,
})

/** The correct options, by storage key: a quiz question's text, or a prediction's ID. */
const quizAnswers = new Map(
  Object.values(quizzes)
    .flatMap((module) => Object.values(module).flat())
    .filter(isQuestion<QuizQuestion>)
    .map(({ question, options }) => [question, options.findIndex(({ right }) => right)]),
)
const predictionAnswers = new Map(
  Object.values(predictions)
    .flatMap((module) => Object.values(module))
    .filter(isQuestion<Prediction>)
    .map(({ id, answer }) => [id, answer]),
)

/** Returns undefined for a prediction whose result is still hidden, or a question that the course no longer has. */
export function isRight(question: string, option: number): boolean | undefined {
  const right = isRevealed(question) ? predictionAnswers.get(question) : quizAnswers.get(question)
  return right === undefined ? undefined : right === option
}

/** These files may export helpers as well. */
function isQuestion<T>(value: unknown): value is T {
  return value instanceof Object && 'options' in value && Array.isArray(value.options)
}
