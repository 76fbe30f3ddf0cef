/** What a participant submits for a grade, and the receipts that only they get back. */
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { describeMedal, type Medal } from '../../course/labs/challenges.ts'

/** The limit for a participant's name, and for their ID or email address. */
export const maxIdentityChars = 100

export interface Submission {
  /** Default: the name that this computer submitted under last. Another name is another participant. */
  readonly name?: string | undefined
  /** An ID or an email address, which nobody verifies. Default: the one that this participant gave last. */
  readonly id?: string | undefined
  /** The files of a lab and of its challenge, keyed by lab ID, as in a download. Either one may be missing. */
  readonly files: { readonly [lab: string]: SubmittedFiles }
}

/** The result of the public tests in the presenter's sandbox. */
export interface Score {
  readonly points: number
  readonly maxPoints: number
  readonly tasksPassed: number
  /** Omitted unless the challenge was attempted. */
  readonly medal?: Medal | 'none' | undefined
  /** One line about the first task that didn't pass. It may quote the code, so treat it as plain text. */
  readonly failure?: string | undefined
}

/** Confirms that one version of a lab is on the presenter's disk. It's being scored until it has a score or a problem. */
export interface Receipt {
  /** Starts at 1 for each participant and lab. */
  readonly version: number
  /** When the server first received this code, in ISO 8601 format. */
  readonly submittedAt: string
  readonly score?: Score | undefined
  /** Why the presenter's computer can't score the code, such as a missing compiler. */
  readonly problem?: string | undefined
}

/** One participant's submissions for a lab. */
export interface Submitted {
  readonly name: string
  /** Empty if they gave none. */
  readonly id: string
  /** Oldest first. Empty if they've only submitted other labs. */
  readonly receipts: readonly Receipt[]
}

/** Says where the code goes, and how long it stays. */
export const storageNotice =
  'Your code and name go to the presenter’s computer, and stay there until the presenter deletes them. They never appear on the projector.'

export const unsupportedNotice = "The presenter's version of Peerlab doesn't accept submissions."

/** Returns the version that counts, which is the first with the highest score. */
export function bestReceipt<Scored extends Receipt>(receipts: readonly Scored[]): Scored | undefined {
  const mostPoints = Math.max(...receipts.map(({ score }) => score?.points ?? 0))
  return receipts.find(({ score }) => score?.points === mostPoints)
}

export function describeScore({ points, maxPoints, medal }: Score): string {
  const challenge = medal === undefined ? '' : `, and ${describeMedal(medal)} in the challenge`
  return `${points} of ${maxPoints} points${challenge}`
}

/** Returns a sentence if code that passes this many tasks beats every submitted version, once they all have a score. */
export function describeImprovement(tasksPassed: number, receipts: readonly Receipt[] = []): string | undefined {
  const submitted = Math.max(...receipts.map(({ score }) => score?.tasksPassed ?? Infinity))
  if (receipts.length === 0 || tasksPassed <= submitted) return undefined
  return `Your code passes more tasks than what you’ve submitted (${tasksPassed} instead of ${submitted}).`
}
