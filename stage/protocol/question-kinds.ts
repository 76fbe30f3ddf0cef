/** The kinds of question that a presenter can put to the audience. To add one, extend the union and follow the type errors. */
import { numberText } from '../../shared/histogram.ts'

export type QuestionKind = ChoiceKind | NumberKind | TextKind

/**
 * The indexes of a question's options, in the order in which to show them. Votes and saved answers hold an option's
 * index, so they keep their meaning when this order changes. Defaults to the order in which the options are written.
 */
export type OptionOrder = readonly number[]

interface ChoiceKind {
  readonly kind: 'choice'
  readonly options: readonly string[]
  readonly order?: OptionOrder | undefined
  /** The zero-based index of the correct option. It's set when the presenter reveals it, which closes voting. */
  readonly right?: number | undefined
}

interface NumberKind {
  readonly kind: 'number'
  /** The unit of the answers, such as `peers`. */
  readonly unit?: string | undefined
  /** The correct number. It's set when the presenter reveals it, which closes voting. */
  readonly result?: number | undefined
}

/** Asks for a word or a short phrase, and has no correct answer. */
interface TextKind {
  readonly kind: 'text'
}

/** A question before it's tied to a slide. */
export type QuestionContent = QuestionKind & {
  /** Shared by all slides that refer to this question. */
  readonly id: string
  readonly text: string
}

/** Voting is open while the question's slide is showing, until the correct answer is revealed. */
export type Question = QuestionContent & {
  readonly slide: number
  /** The slide's title. */
  readonly title: string
}

/** Returns the letter that labels an option on slides and phones. */
export const letterOf = (option: number): string => String.fromCharCode(65 + option)

export const isValidOrder = (order: OptionOrder, options: readonly unknown[]): boolean =>
  order.length === options.length && options.every((_, index) => order.includes(index))

/** Puts options in display order, each with its letter and its original index. Throws if the order is invalid. */
export function arrangeOptions<Option>(
  options: readonly Option[],
  order: OptionOrder = [...options.keys()],
): { option: Option; index: number; letter: string }[] {
  if (!isValidOrder(order, options))
    throw new RangeError(`Invalid order [${order.join(', ')}]. List each index from 0 to ${options.length - 1} once.`)
  return order.map((index, position) => ({ option: options[index]!, index, letter: letterOf(position) }))
}

export const orderOf = (question: QuestionKind): OptionOrder | undefined =>
  question.kind === 'choice' ? question.order : undefined

/** Empty unless it's a multiple-choice question. */
export const optionsOf = (question: QuestionKind): readonly string[] =>
  question.kind === 'choice' ? question.options : []

/** Returns the correct option's index or the correct number, once it's revealed. */
export function correctAnswerOf(question: QuestionKind): number | undefined {
  switch (question.kind) {
    case 'choice':
      return question.right
    case 'number':
      return question.result
    case 'text':
      return undefined
  }
}

/** Returns a copy that reveals this answer, or that hides the answer if it's undefined. */
export function withCorrectAnswer<Q extends QuestionKind>(question: Q, answer: number | undefined): Q {
  switch (question.kind) {
    case 'choice':
      return { ...question, right: answer }
    case 'number':
      return { ...question, result: answer }
    case 'text':
      return question
  }
}

export function formatAnswer(question: QuestionKind, answer: number | string): string {
  switch (question.kind) {
    case 'choice':
      // A saved session may have votes for an option that the author has since removed.
      return question.options[Number(answer)] ?? letterOf(Number(answer))
    case 'number':
      return numberText(Number(answer), question.unit)
    case 'text':
      return String(answer)
  }
}

/** Converts a saved session's question that has an optional `typed` instead of `kind`. Other values pass through. */
export function upgradeQuestion<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || 'kind' in value) return value
  const { typed, options, ...rest } = value as { readonly typed?: unknown; readonly options?: unknown }
  return (typed === undefined ? { ...rest, kind: 'choice', options } : { ...rest, kind: typed }) as Value
}
