import { availableParallelism } from 'node:os'
import { reportFailure } from '../../shared/contain.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import type { Score, Submission, SubmissionOutcome, Submitted } from '../protocol/submissions.ts'
import type { SubmissionLog, Submitter, Version } from './submission-log.ts'
import { findFileProblem } from './submitted-files.ts'

/** A problem says why this machine can't score the code, in words for the participant. */
export type ScoreResult = { readonly score: Score } | { readonly problem: string }

export type ScoredVersion = Pick<Version, 'lab' | 'files' | 'submittedAt'>

/** Grades untrusted code, so it must use a sandbox, and limit the time. Each start of a server asks for every version. */
export type ScoreSubmission = (version: ScoredVersion, signal: AbortSignal) => Promise<ScoreResult>

/** A job runs at low priority, but needs about 400 MB. */
const maxScoringJobs = Math.min(availableParallelism(), 4)

/** A problem may pass, as when the laptop slept, so we try once more without being asked. */
export const retryDelayMs = 30_000

/** Stores participants' submissions, and scores them in the background. Nothing here reaches another participant. */
export class SessionSubmissions {
  /** Undefined if the server doesn't save submissions, or can't read the saved ones. */
  readonly #log: SubmissionLog | undefined
  readonly #scoreSubmission: ScoreSubmission | undefined
  /** By {@link Version.digest}. A result is undefined while its job is running. */
  readonly #results = new Map<string, ScoreResult | undefined>()
  readonly #retried = new Set<string>()
  /** How long we've spent on each submitter's code, in ms. */
  readonly #scoringMs = new Map<Submitter, number>()
  readonly #ended = new AbortController()
  /** Each submitter gets one job at a time. */
  readonly #beingScored = new Set<Submitter>()

  constructor(log: SubmissionLog | undefined, scoreSubmission: ScoreSubmission | undefined) {
    this.#log = log
    this.#scoreSubmission = scoreSubmission
    this.#startScoring()
  }

  end(): void {
    this.#ended.abort()
  }

  /** Resolves with the version's number only once it's on the disk. A refusal is a {@link RejectedRequestError}. */
  async add(computer: string, lab: string, sent: Submission): Promise<SubmissionOutcome> {
    const submittedAt = new Date().toISOString()
    if (this.#log === undefined) throw new RejectedRequestError("This session can't store submissions.")
    const problem = findFileProblem(lab, sent.files)
    if (problem !== undefined) throw new RejectedRequestError(problem)
    const stored = await this.#log.add({ computer, lab, submittedAt }, sent).catch((error: unknown) => {
      if (error instanceof RejectedRequestError) throw error
      reportFailure('store a submission', error)
      throw new RejectedRequestError("The presenter's computer couldn't store your code, so let the presenter know.")
    })
    if (stored === undefined) return { needsChange: true }
    this.#scoreUnlessScored(stored.digest)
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

  #scoreUnlessScored(digest: string): void {
    if ('problem' in (this.#results.get(digest) ?? {})) this.#results.delete(digest)
    this.#startScoring()
  }

  #startScoring(): void {
    while (this.#scoreSubmission !== undefined && this.#beingScored.size < maxScoringJobs) {
      const next = this.#findNextToScore()
      if (next === undefined || this.#ended.signal.aborted) return
      void this.#score(this.#scoreSubmission, ...next)
    }
  }

  /** Picks the submitter who has used the least time, so that one's slow or many versions wait behind the others'. */
  #findNextToScore(): [Submitter, Version] | undefined {
    const isWaiting = ({ digest }: Version): boolean => !this.#results.has(digest)
    const usedMs = (submitter: Submitter): number => this.#scoringMs.get(submitter) ?? 0
    const [submitter] = (this.#log?.submitters ?? [])
      .filter((each) => !this.#beingScored.has(each) && each.versions.some(isWaiting))
      .sort((a, b) => usedMs(a) - usedMs(b))
    return submitter && [submitter, submitter.versions.findLast(isWaiting)!]
  }

  async #score(scoreSubmission: ScoreSubmission, submitter: Submitter, version: Version): Promise<void> {
    const { digest } = version
    const startedAt = performance.now()
    this.#beingScored.add(submitter)
    this.#results.set(digest, undefined)
    const result = await scoreSubmission(version, this.#ended.signal).catch((error: unknown): ScoreResult => {
      // The message may have a path on this computer, so only the presenter gets it.
      if (!this.#ended.signal.aborted) reportFailure('score a submission', error)
      return { problem: "The presenter's grader failed." }
    })
    this.#results.set(digest, result)
    if ('problem' in result && !this.#retried.has(digest)) {
      this.#retried.add(digest)
      setTimeout(() => this.#scoreUnlessScored(digest), retryDelayMs).unref()
    }
    this.#scoringMs.set(submitter, (this.#scoringMs.get(submitter) ?? 0) + performance.now() - startedAt)
    this.#beingScored.delete(submitter)
    this.#startScoring()
  }
}
