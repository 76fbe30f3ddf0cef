import { rankMedal } from '../../../course/labs/challenges.ts'
import type { LabReport } from '../../grading/report.ts'
import type { Student } from '../roster/student.ts'
import {
  contentHash,
  isGradable,
  uploadName,
  type LabSubmission,
  type SubmissionTime,
} from '../submissions/lab-submission.ts'
import { isChosenBy } from '../submissions/match-students.ts'
import type { LateDayUse } from './lateness.ts'
import type { UnmatchedSubmission } from './ownership.ts'
import type { TimeDoubt } from './time-doubts.ts'

/** The lab submission that a student's grade for one lab is based on. */
export interface CountedWork {
  readonly lab: string
  /** Undefined if the student has no submission. */
  readonly labSubmission: LabSubmission | undefined
  /** Whether there's work to grade. This includes work that exceeds a size limit. */
  readonly isWork: boolean
  /** What the newest code would earn after its late penalty, if different code counts instead. */
  readonly newestScore?: number | undefined
  /** The versions that can count. If several have the same code, each stands for the one that was submitted first. */
  readonly versions?: readonly LabSubmission[]
  /** The one of those that counts. */
  readonly upload?: LabSubmission
  readonly timeDoubts?: readonly TimeDoubt[]
  /** The upload whose medal counts, which may differ from the one with the lab's work. */
  readonly challengeAttempt?: LabSubmission | undefined
}

/** The inputs to one student's grade. */
export interface StudentInputs {
  readonly student: Student
  /** In the order of the class's labs. */
  readonly work: readonly CountedWork[]
  /** The work from every submission that might count, newest first. */
  readonly labSubmissions: readonly LabSubmission[]
  readonly labTime: (labSubmission: LabSubmission) => SubmissionTime
  /** The uploads that could raise the grade, depending on their unknown times. */
  readonly untimed: readonly LabSubmission[]
  readonly unmatched: readonly UnmatchedSubmission[]
  readonly lateDays: LateDayUse
}

/**
 * Picks the newest submission that has readable work for the lab, because students often submit each lab separately.
 *
 * @param labSubmissions the student's submissions for all labs, newest first
 */
export function countedWork(lab: string, labSubmissions: readonly LabSubmission[]): CountedWork {
  const forLab = labSubmissions.filter((labSubmission) => labSubmission.lab === lab)
  const found = forLab.filter(({ missing }) => missing === undefined || missing === 'unclear')
  const newest = found.find(({ missing }) => missing === undefined) ?? found[0]
  if (newest === undefined) {
    return { lab, labSubmission: forLab.find(({ missing }) => missing === 'untouched') ?? forLab[0], isWork: false }
  }
  if (newest.missing === 'unclear') return { lab, labSubmission: newest, isWork: false }
  return { lab, labSubmission: found.find(({ trouble }) => trouble === undefined) ?? newest, isWork: true }
}

/** What one version of a student's code earns. */
export interface VersionScore {
  /** The points after the late penalty. Undefined if the code hasn't been graded. */
  readonly score: number | undefined
  readonly lateMs: number
}

interface Versions {
  /** The student's and their group's work on all labs, newest first. */
  readonly candidates: readonly LabSubmission[]
  /** The owners of the newest work, whose roster rows can select an upload or a file in it. */
  readonly owners: readonly Student[]
  readonly assess: (work: LabSubmission) => VersionScore
  /** The lab's points. */
  readonly max: number
}

/**
 * Replaces the newest work with the version that earns the most, so that later work never lowers a grade. A tie goes
 * to the version that is less late, and then to the newer one. An ungraded version wins, which leaves the grade open,
 * unless another has full points.
 */
export function bestWork(newest: CountedWork, { candidates, owners, assess, max }: Versions): CountedWork {
  const { labSubmission: current } = newest
  if (current === undefined || !isGradable(current)) return newest
  const rank = ({ score }: VersionScore): number => score ?? max - 0.001 // Scores are rounded to hundredths.
  const rivals = allowedVersions(current, { candidates, owners })
  const { work } = [current, ...rivals]
    .map((each) => ({ work: each, ...assess(each) }))
    .sort((a, b) => rank(b) - rank(a) || a.lateMs - b.lateMs)[0]!
  if (work === current) return newest
  const newestScore = contentHash(work) === contentHash(current) ? undefined : assess(current).score
  return { ...newest, labSubmission: work, newestScore }
}

/** Returns the versions that can count instead of the newest one. A `submission` cell rules out those it doesn't name. */
export function allowedVersions(
  newest: LabSubmission,
  { candidates, owners }: Pick<Versions, 'candidates' | 'owners'>,
): LabSubmission[] {
  const versions = candidates.filter((each) => each.lab === newest.lab && isGradable(each))
  const choice = owners.find((owner) => isChosenBy(owner, newest.submission))?.submission
  if (choice === undefined) return versions
  const selectsFile = choice.length > `${newest.submission}/`.length
  return versions.filter((work) =>
    selectsFile ? contentHash(work) === contentHash(newest) : uploadName(work) === newest.submission,
  )
}

/** Whether a version would earn more than all the others of its lab, with any number of late days. */
export function couldWin(
  version: LabSubmission,
  others: readonly LabSubmission[],
  assess: (work: LabSubmission, lateDays: number) => VersionScore,
  freeDays = 0,
): boolean {
  const rivals = others.filter((each) => each.lab === version.lab && isGradable(each))
  const budgets = Array.from({ length: freeDays + 1 }, (_, days) => days)
  return budgets.some((days) =>
    rivals.every((each) => (assess(version, days).score ?? 0) > (assess(each, days).score ?? 0)),
  )
}

/**
 * Returns the submission with the best medal in the lab's challenge, and of those, the newest. An upload with only a
 * challenge has no lab files to date it by, so we also look at the challenge's own files.
 *
 * @param labSubmissions the student's submissions for all labs, newest first
 */
export function bestChallengeAttempt(
  lab: string,
  labSubmissions: readonly LabSubmission[],
  report: (submission: string, lab: string) => LabReport | undefined,
): LabSubmission | undefined {
  const rank = ({ submission }: LabSubmission): number => rankMedal(report(submission, lab)?.challenge?.medal)
  const attemptTime = ({ handedInAt, challenge }: LabSubmission): number =>
    Date.parse(handedInAt ?? challenge?.writtenAt ?? '') || 0
  const attempts = labSubmissions.filter((each) => each.lab === lab && each.challenge !== undefined)
  return attempts.sort((a, b) => rank(b) - rank(a) || attemptTime(b) - attemptTime(a))[0]
}
