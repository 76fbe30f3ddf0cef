/** What a participant submits for a grade, and the receipts that only they get back. */
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { describeMedal, rankMedal, type Medal } from '../../course/labs/challenges.ts'

/** The limit for a participant's name, and for their ID or email address. */
export const maxIdentityChars = 100

/** Why a name or an ID differs from the one that a computer submitted under last. Only the participant knows. */
export const identityChanges = ['correction', 'someone-else'] as const

export type IdentityChange = (typeof identityChanges)[number]

export interface Submission {
  /** Default: the name that this computer submitted under last. */
  readonly name?: string | undefined
  /** An ID or an email address, which nobody verifies. Default: the one that this person gave last. */
  readonly id?: string | undefined
  /** Without this, the server stores nothing if the name or the ID is new to a computer that has submitted before. */
  readonly change?: IdentityChange | undefined
  /** The files of a lab and of its challenge, keyed by lab ID, as in a download. Either one may be missing. */
  readonly files: { readonly [lab: string]: SubmittedFiles }
}

/** Both fields are omitted if the request had no submission. */
export interface SubmissionOutcome {
  /** The version under which the submission is stored. */
  readonly version?: number
  /** True if it wasn't stored, because it needs a {@link Submission.change}. */
  readonly needsChange?: boolean
}

/** The result of the public tests in the presenter's sandbox. */
export interface Score {
  readonly points: number
  readonly maxPoints: number
  readonly tasksPassed: number
  /** Omitted unless the challenge was attempted. */
  readonly medal?: Medal | 'none' | undefined
  /** A sentence about the first task that didn't pass. It may quote the code, so treat it as plain text. */
  readonly failure?: string | undefined
}

/** Confirms that one version of a lab is on the presenter's disk. It's being scored until it has a score or a problem. */
export interface Receipt {
  /** Starts at 1 for each person, computer, and lab. */
  readonly version: number
  /** When the server first received this code, in ISO 8601 format. */
  readonly submittedAt: string
  readonly score?: Score | undefined
  /** Why the presenter's computer can't score the code, such as a missing compiler. */
  readonly problem?: string | undefined
}

/** What the person who last used a computer has submitted from it for a lab. */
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

/** Says what happens to code that has a problem instead of a score. */
export const retryNotice = 'Submit it again to retry. The presenter’s report will try again too.'

/** Returns text such as `Ada Alder (s1001)`. */
export function describePerson({ name, id }: Pick<Submitted, 'name' | 'id'>): string {
  return id === '' ? name : `${name} (${id})`
}

/** Returns a sentence for each earlier or later version that beats this score, in points or with its medal. */
export function describeBetterVersions(score: Score, receipts: readonly Receipt[]): string[] {
  const findBetter = (rank: (score: Score) => number): Receipt | undefined =>
    receipts
      .filter((each) => each.score !== undefined && rank(each.score) > rank(score))
      .sort((a, b) => rank(b.score!) - rank(a.score!))[0]
  const byPoints = findBetter(({ points }) => points)
  const byMedal = findBetter(({ medal }) => rankMedal(medal))
  return [
    ...(byPoints ? [`Version ${byPoints.version} still counts, with ${byPoints.score!.points} points.`] : []),
    ...(byMedal ? [`The ${describeMedal(byMedal.score!.medal!)} of version ${byMedal.version} still counts.`] : []),
  ]
}

export function describeScore({ points, maxPoints, medal }: Score): string {
  const challenge = medal === undefined ? '' : `, and ${describeMedal(medal)} in the challenge`
  return `${points} of ${maxPoints} points${challenge}`
}

/** Returns a sentence if code that passes this many tasks beats every scored version, unless one is still waiting. */
export function describeImprovement(tasksPassed: number, receipts: readonly Receipt[] = []): string | undefined {
  const scorable = receipts.filter(({ problem }) => problem === undefined)
  const submitted = Math.max(...scorable.map(({ score }) => score?.tasksPassed ?? Infinity))
  if (scorable.length === 0 || tasksPassed <= submitted) return undefined
  return `Your code passes more tasks than what you’ve submitted (${tasksPassed} instead of ${submitted}).`
}
