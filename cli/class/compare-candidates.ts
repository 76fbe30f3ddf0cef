import { passedTasks } from '../grading/report.ts'
import type { PublicTests } from '../grading/submission/choose-work.ts'
import { exitCodeOf, StopSignals } from '../shared/batch/stop-signals.ts'
import { runAll, type GradeAllOptions } from './grade-all.ts'
import { gradingDigest, type SubmissionGrader } from './submission-grader.ts'
import type { LabSubmission } from './submissions/lab-submission.ts'

export interface CompareOptions extends Pick<GradeAllOptions, 'createGrader' | 'jobs'> {
  /** The digest of the grader whose results count. */
  readonly grader: string
  /** The stored work, whose test results we reuse. */
  readonly earlier: readonly LabSubmission[]
  /** Called before the first test runs, with the number of lab submissions to decide. */
  readonly onStart?: ((count: number) => void) | undefined
}

/**
 * Decides the lab submissions that are `undecided`, by running the public tests on their candidates in parallel.
 * Returns the replacement for each.
 *
 * @param readAgain reads one of them from the download again, this time with the tests
 */
export async function compareCandidates(
  labSubmissions: readonly LabSubmission[],
  readAgain: (labSubmission: LabSubmission, publicTests: PublicTests) => Promise<LabSubmission>,
  { grader: graderDigest, earlier, onStart, ...options }: CompareOptions,
): Promise<ReadonlyMap<LabSubmission, LabSubmission>> {
  const pending = labSubmissions.filter(({ undecided, challenge }) => (undecided ?? challenge?.undecided) !== undefined)
  const known = new Map(earlier.flatMap(({ publicResults = [] }) => publicResults))
  let testRuns = 0
  const decide = async (grader: SubmissionGrader, work: LabSubmission, signal: AbortSignal): Promise<LabSubmission> => {
    const results = new Map<string, readonly string[]>()
    const decided = await readAgain(work, async (manifest, files) => {
      const labSubmission = { submission: work.submission, lab: manifest.id, files }
      const digest = gradingDigest(labSubmission, manifest, { grader: graderDigest, key: null })
      if (!known.has(digest)) {
        if (testRuns++ === 0) onStart?.(pending.length)
        known.set(digest, passedTasks(await grader.grade({ manifest, labSubmission, signal })))
      }
      results.set(digest, known.get(digest)!)
      return known.get(digest)!
    })
    return { ...decided, publicResults: [...results] }
  }
  const replacements = new Map<LabSubmission, LabSubmission>()
  const stop = new StopSignals()
  await runAll(pending, { ...options, signal: stop.signal }, decide, (work, result) => {
    replacements.set(work, result instanceof Error ? { ...work, undecided: result.message } : result)
  }).finally(() => stop.dispose())
  // Nothing has been written yet, so there's nothing to save or unlock.
  if (stop.reason !== undefined) process.exit(exitCodeOf(stop.reason))
  return replacements
}
