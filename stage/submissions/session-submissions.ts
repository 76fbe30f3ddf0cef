import { challengeIdOf } from '../../course/labs/challenges.ts'
import { reportFailure } from '../../shared/contain.ts'
import { safeLine } from '../../shared/safe-text.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import type { JobContext, JobQueue } from '../labs/job-queue.ts'
import type { Score, Submission, SubmissionOutcome, Submitted } from '../protocol/submissions.ts'
import type { SubmissionLog, Submitter, Version } from './submission-log.ts'

/** A problem says why this machine can't score the code, in words for the participant. */
export type ScoreResult = { readonly score: Score } | { readonly problem: string }

export type ScoredVersion = Pick<Version, 'lab' | 'files' | 'submittedAt'>

/** Grades untrusted code, so it must use a sandbox, and limit the time. Each start of a server asks for every version. */
export type ScoreSubmission = (version: ScoredVersion, context: JobContext) => Promise<ScoreResult>

/** A problem may pass, as when the laptop slept, so we try once more without being asked. */
export const retryDelayMs = 30_000

/** Stores participants' submissions, and scores them in the background. Nothing here reaches another participant. */
export class SessionSubmissions {
  /** Undefined if the server doesn't save submissions, or can't read the saved ones. */
  readonly #log: SubmissionLog | undefined
  readonly #scoreSubmission: ScoreSubmission | undefined
  /** By {@link Version.digest}. A result is undefined until its job ends. */
  readonly #results = new Map<string, ScoreResult | undefined>()
  readonly #retried = new Set<string>()
  readonly #queue: JobQueue

  constructor(log: SubmissionLog | undefined, scoreSubmission: ScoreSubmission | undefined, queue: JobQueue) {
    this.#log = log
    this.#scoreSubmission = scoreSubmission
    this.#queue = queue
    for (const submitter of log?.submitters ?? [])
      for (const version of submitter.versions) void this.#scoreUnlessScored(submitter, version)
  }

  /** Resolves with the version's number only once it's on the disk. A refusal is a {@link RejectedRequestError}. */
  async add(computer: string, lab: string, sent: Submission): Promise<SubmissionOutcome> {
    const submittedAt = new Date().toISOString()
    if (this.#log === undefined) throw new RejectedRequestError("This session can't store submissions.")
    const otherLab = Object.keys(sent.files).find((id) => id !== lab && id !== challengeIdOf(lab))
    if (otherLab !== undefined)
      throw new RejectedRequestError(`A submission for ${lab} can't include "${safeLine(otherLab)}".`)
    const stored = await this.#log.add({ computer, lab, submittedAt }, sent).catch((error: unknown) => {
      if (error instanceof RejectedRequestError) throw error
      reportFailure('store a submission', error)
      throw new RejectedRequestError("The presenter's computer couldn't store your code, so let the presenter know.")
    })
    if (stored === undefined) return { needsChange: true }
    void this.#scoreUnlessScored(this.#log.latestOn(computer), stored)
    return { version: stored.version }
  }

  /** Returns undefined if the computer has never submitted anything. */
  status(computer: string, lab: string): Submitted | undefined {
    const submitter = this.#log?.latestOn(computer)
    if (submitter === undefined) return undefined
    const receipts = submitter.versions
      .filter((each) => each.lab === lab)
      .map(({ version, submittedAt, digest }) => ({ version, submittedAt, ...this.#results.get(digest) }))
    return { name: submitter.name, id: submitter.id, receipts }
  }

  /** One ID counts once, on any number of computers. */
  countParticipants(lab: string): number {
    const submitters = this.#log?.submitters.filter(({ versions }) => versions.some((each) => each.lab === lab))
    return new Set(submitters?.map((each) => each.id.toLowerCase() || each)).size
  }

  async #scoreUnlessScored(owner: Submitter | undefined, version: Version): Promise<void> {
    const { digest } = version
    const score = this.#scoreSubmission
    if (score === undefined || (this.#results.has(digest) && !('problem' in (this.#results.get(digest) ?? {})))) return
    this.#results.set(digest, undefined)
    const job = this.#queue.add({ priority: 'score', owner, isNewestFirst: true }, (context) => score(version, context))
    const result = await job.result.catch((error: unknown): ScoreResult => {
      if (error instanceof RejectedRequestError) return { problem: error.message }
      // The message may have a path on this computer, so only the presenter gets it.
      reportFailure('score a submission', error)
      return { problem: "The presenter's grader failed." }
    })
    this.#results.set(digest, result)
    if ('problem' in result && !this.#retried.has(digest)) {
      this.#retried.add(digest)
      setTimeout(() => void this.#scoreUnlessScored(owner, version), retryDelayMs).unref()
    }
  }
}
