import { stepsTo, type Step } from '../measures/why.ts'
import { toLink } from '../scenarios/link.ts'
import type { RunSpec } from '../scenarios/run.ts'
import type { Evidence } from './evidence.ts'
import { asSentence, capitalize } from './format.ts'

/** A question about a run of the student's own code. The answer is computed from that run. */
export interface Question {
  /** A kebab-case ID that's unique within the lab. */
  readonly id: string
  readonly text: string
  /** The options for a multiple-choice question. If they're omitted, the answer is a number. */
  readonly options?: readonly string[]
  /** A number written in digits, or one of the options. */
  readonly answer: string
  /** An explanation of the answer. */
  readonly because: string
  /** A link that replays the run. It's empty if the question describes the whole run itself. */
  readonly replay: string
}

/** A question without its replay link. All questions about the same run share one link. */
export type Asked = Omit<Question, 'replay'>

/**
 * Adds a replay link to each question, and drops undefined entries.
 *
 * @param lab The lab whose code runs in the replay, or undefined if the code only chose the run.
 */
export function aboutRun(
  spec: RunSpec,
  lab: string | undefined,
  questions: readonly (Asked | undefined)[],
): readonly Question[] {
  const replay = toLink(lab === undefined ? spec : { ...spec, lab })
  return questions.filter((question) => question !== undefined).map((question) => ({ ...question, replay }))
}

/** Describes the causal chain of an event in one sentence. */
export function describeCausalChain({ trace }: Evidence, event: number): string {
  return stepsTo(trace, event).map(describeStep).join('; ')
}

function describeStep({ time, node, text }: Step): string {
  return `at ${Number(time.toFixed(1))} ms ${node < 0 ? '' : `node ${node} `}${text}`
}

/** Returns a question's explanation as a complete sentence. */
export function explainAnswer({ because }: Question): string {
  return asSentence(because.replace(/^[a-z']+ /, capitalize))
}

/** Whether a typed answer is correct. It ignores case and surrounding whitespace, and treats `3.0` as `3`. */
export function isRight(question: Question, input: string): boolean {
  return isAnswer(question, input) && parseAnswer(question, input) === parseAnswer(question, question.answer)
}

/** Whether the input is a valid answer: a number, or an option's text or letter. */
export function isAnswer(question: Question, input: string): boolean {
  return parseAnswer(question, input) !== undefined
}

function parseAnswer({ options }: Question, input: string): number | undefined {
  const text = input.trim().toLowerCase()
  if (options === undefined) {
    const number = Number(text.replace(',', '.'))
    return text === '' || Number.isNaN(number) ? undefined : number
  }
  const letter = text.length === 1 ? text.charCodeAt(0) - 'a'.charCodeAt(0) : -1
  const index = letter in options ? letter : options.findIndex((option) => option.toLowerCase() === text)
  return index < 0 ? undefined : index
}
