/** Whatever a run has to tell the instructor is a question or a note. "Questions and notes" in the README has the rules. */
import { hash } from 'node:crypto'
import type { Student } from '../roster/student.ts'

/**
 * A note, unless it has a `question`. Messages with the same subject and text are shown as one, with a line for each
 * student. The texts are untrusted. Those about the instructor's files are stored as JSON.
 */
export interface Message {
  /** An assignment or a file. */
  readonly subject?: string | undefined
  readonly text: string
  readonly student?: Pick<Student, 'id' | 'name'> | undefined
  /** What applies only to this student or upload, without final periods. */
  readonly details?: readonly string[] | undefined
  /** An upload to withdraw if it's the wrong file. */
  readonly withdraw?: { readonly lab: string; readonly id: string } | undefined
  readonly question?: Question | undefined
  /** The question that a note would be without `anyway`. */
  readonly skipped?: Question | undefined
}

/** A kind of question, with its answers. */
export interface Topic {
  /** Stored answers depend on it, so it must not change. */
  readonly kind: string
  readonly text: string
  /** How to settle it in the files or on the platform. */
  readonly fix: string
  /** What the answer `keep` does, as in "To count the 0". Absent if nothing is right as it is. */
  readonly keep?: string
  /** Set if the answer `replace` can overwrite the platform's entry with our grade. */
  readonly canReplace?: boolean
  /** The grades that no answer could change, and that we therefore don't ask about. */
  readonly unless?: 'full points' | 'any points' | 'no penalty'
  /** By default, a manual grade or an edit on the platform settles the question, and an excusal makes it moot. */
  readonly ignores?: 'earlier decisions' | 'manual grades' | undefined
}

export interface Question extends Omit<Topic, 'text'> {
  /** The student's labs, exams, and other grades that stay empty until it's answered. */
  readonly grades: readonly string[]
  /** A digest. An answer only holds for these facts. */
  readonly facts: string
  /** A digest. If it's set, `keep` holds for all of the student's grades, even later ones, as long as it stays the same. */
  readonly lastingFacts?: string
}

export interface Case extends Omit<Message, 'text' | 'question'> {
  /** Default: none. */
  readonly grades?: readonly string[]
  /** Anything that JSON can hold. */
  readonly facts: unknown
  readonly lastingFacts?: unknown
}

export function note(text: string, about: Omit<Message, 'text' | 'question'> = {}): Message {
  const { student } = about
  return { ...about, text, student: student && { id: student.id, name: student.name } }
}

export function ask({ text, ...topic }: Topic, { grades = [], facts, lastingFacts, ...about }: Case): Message {
  const lasting = lastingFacts !== undefined && { lastingFacts: digest([topic.kind, lastingFacts]) }
  return { ...note(text, about), question: { ...topic, grades, facts: digest([topic.kind, facts]), ...lasting } }
}

/** Turns a question that the instructor has skipped with `anyway` into a note. */
export function skip({ question, text, ...about }: Message): Message {
  return note(`Not asking, because of "anyway": ${text}`, { ...about, skipped: question })
}

export function withSubject(subject: string | undefined, messages: readonly Message[]): Message[] {
  return messages.map((message) => ({ ...message, subject }))
}

export function isQuestion(message: Message): message is Message & { readonly question: Question } {
  return message.question !== undefined
}

/** Returns the messages that are shown as one, in the order in which they first appear. */
export function groupMessages(messages: readonly Message[]): Message[][] {
  const distinct = new Map(messages.map((message) => [JSON.stringify(message), message]))
  const keyOf = ({ subject, text, question }: Message): string => JSON.stringify([subject, text, question?.kind])
  return [...Map.groupBy(distinct.values(), keyOf).values()]
}

export function digest(value: unknown): string {
  return hash('sha256', JSON.stringify(value)).slice(0, 16)
}
