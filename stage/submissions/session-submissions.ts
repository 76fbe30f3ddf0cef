import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { reportFailure } from '../../shared/contain.ts'
import { RejectedRequestError, toSingleLine } from '../http/parse-request.ts'
import { maxIdentityChars, type Score, type Submission, type Submitted } from '../protocol/submissions.ts'
import type { Store } from '../session/store.ts'
import { SubmissionLog, submissionsFileOf, type Participant, type Version } from './submission-log.ts'
import { findFileProblem } from './submitted-files.ts'

/** A problem says why this machine can't score the code, in words for the participant. */
export type ScoreResult = { readonly score: Score } | { readonly problem: string }

/** Grades untrusted code, so it must use a sandbox, and limit the time. */
export type ScoreSubmission = (version: Pick<Version, 'lab' | 'files'>, signal: AbortSignal) => Promise<ScoreResult>

/** Keyed by {@link Version.digest}. */
export const scoresTable = (store: Store): Map<string, Score> => store.table('scores')

/** A job runs at low priority, but needs about 400 MB. */
const maxScoringJobs = Math.min(availableParallelism(), 4)

/** Stores participants' submissions, and scores them in the background. Nothing here reaches another participant. */
export class SessionSubmissions {
  readonly #store: Store
  readonly #scoreSubmission: ScoreSubmission | undefined
  /** Undefined if the session isn't saved, or if its log can't be read. */
  readonly #log: SubmissionLog | undefined
  /** The digests that this server has started to score, so a failure is only retried after a restart. */
  readonly #attempted = new Set<string>()
  readonly #problems = new Map<string, string>()
  /** How long we've spent on each participant's code, in ms. */
  readonly #scoringMs = new Map<Participant, number>()
  readonly #ended = new AbortController()
  /** Each participant gets one job at a time. */
  readonly #beingScored = new Set<Participant>()

  constructor(store: Store, scoreSubmission: ScoreSubmission | undefined) {
    this.#store = store
    this.#scoreSubmission = scoreSubmission
    try {
      this.#log = store.file === undefined ? undefined : new SubmissionLog(submissionsFileOf(store.file))
    } catch (error) {
      reportFailure("read this session's submissions, so it won't accept more", error)
    }
    this.#startScoring()
  }

  end(): void {
    this.#ended.abort()
  }

  /** Resolves to the version's number once it's on the disk, and otherwise throws a {@link RejectedRequestError}. */
  async add(computer: string, lab: string, submission: Submission, fallbackName = ''): Promise<number> {
    const submittedAt = new Date().toISOString()
    const log = this.#log
    if (log === undefined) throw new RejectedRequestError("This session can't store submissions.")
    const name = parseIdentity('name', submission.name ?? log.find(computer)?.name ?? fallbackName)
    if (name === '') throw new RejectedRequestError('A submission needs your name.')
    const id = parseIdentity('ID', submission.id ?? log.find(computer, name)?.id ?? '')
    const problem = findFileProblem(lab, submission.files)
    if (problem !== undefined) throw new RejectedRequestError(problem)
    try {
      this.#saveSession()
      const { version } = await log.add({ computer, name, id, lab, submittedAt, files: submission.files })
      this.#startScoring()
      return version
    } catch (error) {
      if (error instanceof RejectedRequestError) throw error
      reportFailure('store a submission', error)
      throw new RejectedRequestError("The presenter's computer couldn't store your code, so let the presenter know.")
    }
  }

  /** Returns undefined if the computer has never submitted anything. */
  status(computer: string, lab: string): Submitted | undefined {
    const participant = this.#log?.find(computer)
    if (participant === undefined) return undefined
    const versions = participant.versions.filter((each) => each.lab === lab)
    const receipts = versions.map(({ version, submittedAt, digest }) => ({
      version,
      submittedAt,
      score: scoresTable(this.#store).get(digest),
      problem: this.#problems.get(digest),
    }))
    return { name: participant.name, id: participant.id, receipts }
  }

  countParticipants(lab: string): number {
    return this.#participants().filter(({ versions }) => versions.some((each) => each.lab === lab)).length
  }

  /** A restart and a report find the submissions through the session's file, which only exists once it has a row. */
  #saveSession(): void {
    this.#store.table('last').set('submitter', this.#participants().length)
    if (!existsSync(this.#store.file!)) throw this.#store.flush() ?? new Error("the session's file is missing")
  }

  #participants(): Participant[] {
    return [...(this.#log?.participants.values() ?? [])]
  }

  #startScoring(): void {
    while (this.#scoreSubmission !== undefined && this.#beingScored.size < maxScoringJobs) {
      const next = this.#findNextToScore()
      if (next === undefined || this.#ended.signal.aborted) return
      void this.#score(this.#scoreSubmission, ...next)
    }
  }

  /** Picks the participant who has used the least time, so that one's slow or many versions wait behind the others'. */
  #findNextToScore(): [Participant, Version] | undefined {
    const isWaiting = ({ digest }: Version): boolean =>
      !this.#attempted.has(digest) && !scoresTable(this.#store).has(digest)
    const usedMs = (participant: Participant): number => this.#scoringMs.get(participant) ?? 0
    const [participant] = this.#participants()
      .filter((each) => !this.#beingScored.has(each) && each.versions.some(isWaiting))
      .sort((a, b) => usedMs(a) - usedMs(b))
    return participant && [participant, participant.versions.findLast(isWaiting)!]
  }

  async #score(scoreSubmission: ScoreSubmission, participant: Participant, version: Version): Promise<void> {
    const startedAt = performance.now()
    this.#beingScored.add(participant)
    this.#attempted.add(version.digest)
    const result = await scoreSubmission(version, this.#ended.signal).catch((error: unknown) => ({ error }))
    if (this.#ended.signal.aborted) return
    if ('score' in result) scoresTable(this.#store).set(version.digest, result.score)
    else if ('problem' in result) this.#problems.set(version.digest, result.problem)
    else {
      // The message may have a path on this computer.
      reportFailure('score a submission', result.error)
      this.#problems.set(version.digest, "The presenter's grader failed.")
    }
    this.#scoringMs.set(participant, (this.#scoringMs.get(participant) ?? 0) + performance.now() - startedAt)
    this.#beingScored.delete(participant)
    this.#startScoring()
  }
}

function parseIdentity(field: string, text: string): string {
  const line = toSingleLine(text).normalize()
  if (line.length <= maxIdentityChars) return line
  throw new RejectedRequestError(`Your ${field} has ${line.length} characters, but the limit is ${maxIdentityChars}.`)
}
