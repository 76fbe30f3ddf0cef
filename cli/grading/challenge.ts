import { challengeIdOf, medalOf, type Medal } from '../../course/labs/challenges.ts'
import { readManifestsFor, type Manifest } from './lab/manifest.ts'
import { passedTasks, whyNotRun, type ChallengeResult, type LabReport } from './report.ts'

/** Returns a lab's challenge, or undefined if it has none. */
export function challengeFor(lab: string): Manifest | undefined {
  return readManifestsFor([challengeIdOf(lab)]).find(({ challengeOf }) => challengeOf === lab)
}

export function medalIn(report: Pick<LabReport, 'tasks'>): Medal | 'none' {
  return medalOf(passedTasks(report))
}

/**
 * Waits for a challenge to be graded, and summarizes it for the parent lab's report. This never rejects, because a
 * challenge that breaks the grader, for example by timing out, must not cost the student their grade for the lab.
 */
export async function challengeResult(lab: string, grading: Promise<LabReport>): Promise<ChallengeResult> {
  try {
    const report = await grading
    const message = report.tasks.find(({ status }) => status !== 'passed')?.message
    const notRun = whyNotRun(report)
    return { lab, medal: medalIn(report), ...(message !== undefined && { message }), ...(notRun && { notRun }) }
  } catch (error) {
    const notRun = error instanceof Error ? error.message : String(error)
    return { lab, medal: 'none', message: `couldn't be graded: ${notRun}`, notRun, isUngraded: true }
  }
}
