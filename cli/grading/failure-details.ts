import { formatExplanation, type Explanation, type Finding } from '@peerlab/engine/judging'
import { printable } from './printable.ts'

/** The facts behind a failed check's `message`. Any text may quote student code. */
export interface FailureDetails {
  /** The broken rule's ID. An author's plain-text finding has none. */
  readonly rule?: string | undefined
  /** The type of the exception that the code threw, such as `ReferenceError`. */
  readonly errorName?: string | undefined
  readonly thrown?: Finding['thrown']
  readonly explanation: Explanation
}

/** A task that didn't pass. There are no details if no check finished, as after a timeout. */
export interface TaskFailureText {
  readonly message?: string
  readonly details?: FailureDetails
}

/** Returns the message without some of its fields, such as commands that don't apply where it's shown. */
export function messageWithout(
  { message = '', details }: TaskFailureText,
  omitted: readonly (keyof Explanation)[],
): string {
  return details === undefined ? message : printable(formatExplanation(details.explanation, omitted))
}

/** Returns the details of a task in a class's stored report. The class state may have only the message. */
export function readStoredDetails({ message = '', details }: TaskFailureText): FailureDetails {
  if (details !== undefined) return details
  const [, property] = /^property +(.+)/.exec(message) ?? []
  const [, happened] = /^happened +(.+)/m.exec(message) ?? []
  const [, errorName] = /\bthrew (\w+): /.exec(happened ?? '') ?? []
  return { errorName, explanation: { property, happened } }
}
