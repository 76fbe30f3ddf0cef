import { hasCodeBlock } from '../code-spans.ts'
import type { CodeEdit } from './code-edit.ts'

export interface Hint {
  /** What the student reads, including the code and where it goes. Only backticks are markup; see `splitCode`. */
  readonly text: string
  /** Only a task's last hint can be its answer. */
  readonly isAnswer: boolean
  readonly edits: readonly CodeEdit[]
}

/** Returns "hint 1 of 2" or "the answer", so that students know what they're about to reveal. */
export function hintName(hints: readonly Hint[], index: number): string {
  const count = hints.filter(({ isAnswer }) => !isAnswer).length
  return hints[index]?.isAnswer ? 'the answer' : `hint ${index + 1} of ${count}`
}

/** Returns "Hint 1" or "Answer". */
export function hintHeading({ isAnswer }: Hint, index: number): string {
  return isAnswer ? 'Answer' : `Hint ${index + 1}`
}

/** Whether the hint is withheld with the answers. An author may have put code in any hint. */
export function givesAnswer({ isAnswer, text }: Hint): boolean {
  return isAnswer || hasCodeBlock(text)
}
