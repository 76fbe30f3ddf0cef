/**
 * Decides which grades the instructor should review: those that depend on an uncertain time, and those below full points
 * whose code never ran, is for another seed than the assigned one, or came with possible work that wasn't graded.
 */
import { describeFailure, whyNotRun, type LabReport } from '../../grading/report.ts'
import { uploadId } from '../history/upload-ids.ts'
import type { Student } from '../roster/student.ts'
import { contentHash, type LabSubmission } from '../submissions/lab-submission.ts'
import type { ClassSettings } from './class-settings.ts'
import { newestChallengeAttempt, type CountedWork, type StudentInputs, type VersionScore } from './counted-work.ts'
import type { LabGrade, StudentGrade } from './student-grade.ts'
import { describeTimeNote, noteKey } from './time-notes.ts'
import { describeUntimed } from './unclear-uploads.ts'

/** A grade that may be wrong. It stands until the instructor changes it. */
export interface Review {
  readonly student: Student
  /** The ID of a lab or a challenge, or the name of an exam or imported assignment. */
  readonly lab: string
  /** Undefined for a challenge, which earns a medal instead of points. */
  readonly grade?: LabGrade
  /** Untrusted text, without final periods. */
  readonly reasons: readonly string[]
  /** Whether the instructor has to say which of a submission's files counts, or when it was submitted. */
  readonly isQuestion: boolean
  /** Set if fixing the submitted files could raise the grade. */
  readonly isAboutFiles?: true
  /** Set if it's about a stored upload or a time. It identifies the review from one run to the next. */
  readonly timeKey?: string
  /** Students with the same `key` can share one entry. If each has a fix of their own, it takes most of the class. */
  readonly shared?: { readonly key: string; readonly hasOwnFix: boolean }
  /** The IDs of the uploads whose stored time it compares with the files. */
  readonly uploadIds?: readonly string[]
  /** Set if it has a `timeKey`, but also has reasons that a manual grade would settle. */
  readonly mayBeTooLow?: boolean
  /** Set if it has no `timeKey`, but today's files would lower it, or move its late days. */
  readonly mayBeTooHigh?: true
  /** Set if it's about answers that an excusal ignores. A manual grade wouldn't count either. */
  readonly isExcused?: true
  /** Set if it asks for an untimed upload's time. */
  readonly needsTime?: true
  /** The ID of the upload to withdraw if it isn't the student's work. */
  readonly withdraw?: string | undefined
  /** How many of its reasons an ordinary resubmission would explain. Default: none. */
  readonly resubmissionExplains?: 'all' | 'some' | undefined
}

/** Its `labSubmissions` include the earlier versions. */
interface ReviewInputs extends StudentInputs {
  readonly report: (submission: string, lab: string) => LabReport | undefined
  readonly settings: Pick<ClassSettings, 'labs' | 'timeZone' | 'anyway' | 'rules'>
  readonly assess: (work: LabSubmission) => VersionScore
}

export function findReviews({ student, parts, labs }: StudentGrade, inputs: ReviewInputs): Review[] {
  return parts
    .flatMap((grade, i) => [
      ...reviewLab(student, grade, inputs.work[i]!, inputs),
      ...reviewTimes(grade, inputs.work[i]!, inputs),
      ...reviewChallenge(student, labs[i], inputs),
    ])
    .filter(({ reasons }) => reasons.length > 0)
}

function reviewLab(student: Student, grade: LabGrade, work: CountedWork, inputs: ReviewInputs): Review[] {
  const { lab, points, max, byHand } = grade
  const counted = work.labSubmission
  const report = counted && inputs.report(counted.submission, lab)
  // An ungraded lab's tasks can be worth no points.
  const isFull = points === max && (report?.tasks.every(({ status }) => status === 'passed') ?? true)
  if (points === null || byHand !== undefined) return []
  const doubts = inputs.untimed
    .filter((each) => each.lab === lab)
    .flatMap((each) => describeUntimed(each, inputs.work, inputs.settings))
  if (doubts.length > 0)
    return [{ student, lab, grade, reasons: [...new Set(doubts)], isQuestion: true, needsTime: true }]
  if (isFull) return []

  const skipped = counted === undefined ? [] : skippedIn(counted)
  const otherWork = [
    ...skipped,
    ...inputs.labSubmissions
      .filter((other) => other.lab === lab && other !== counted)
      .flatMap((other) => describeOtherUpload(other, counted!, grade, inputs)),
    ...inputs.unmatched
      .filter(({ candidates }) => (candidates.length === 0 ? !work.isWork : candidates.includes(student)))
      .map(({ name }) => `the unmatched submission "${name}" might belong to this student`),
  ]
  const isSuspectZero = points === 0 && (student.submission.includes('/') || otherWork.length > 0)
  const failure = work.isWork ? describeRun(report!, isSuspectZero) : isSuspectZero ? counted?.trouble : undefined
  const reasons = [...new Set([...(failure === undefined ? [] : [failure]), ...otherWork])]
  return [{ student, lab, grade, reasons, isQuestion: skipped.length > 0, isAboutFiles: true }]
}

function reviewTimes(
  grade: LabGrade,
  { lab, timeNotes = [], assumptions = [] }: CountedWork,
  { student, settings }: ReviewInputs,
): Review[] {
  if (grade.points === null || grade.byHand !== undefined) return []
  const assumed = assumptions.map(({ kind, key, reasons }): Review => {
    const shared = { key: `${kind} ${settings.labs.join()}`, hasOwnFix: kind !== 'time of day' }
    return { student, lab, grade, reasons, isQuestion: false, timeKey: key, shared, mayBeTooLow: kind === 'version' }
  })
  const noted = timeNotes.map((note) => {
    const reasons = describeTimeNote(note, settings.timeZone)
    const uploadIds = note.kind === 'stale' ? [uploadId(note.work)] : []
    return { student, lab, grade, reasons, isQuestion: false, timeKey: noteKey(note), uploadIds }
  })
  return [...noted, ...assumed]
}

/** @param isSuspectZero whether a zero needs explaining even if the code ran, as when the roster chose the file */
function describeRun(report: LabReport, isSuspectZero: boolean): string | undefined {
  const reason = whyNotRun(report)
  if (reason !== undefined) return `the code didn't load or run: ${reason}`
  const otherSeed = report.tasks.find(({ details }) => details?.rule === 'incident/assigned-seed')
  if (otherSeed !== undefined) return `the diagnosis is for another seed: ${describeFailure(otherSeed)}`
  const failed = report.tasks.find(({ status }) => status !== 'passed')
  return isSuspectZero && failed ? `the code earned no points: ${describeFailure(failed)}` : undefined
}

function skippedIn({ missing, trouble, skipped = [] }: LabSubmission): readonly string[] {
  return missing === 'unclear' ? [trouble ?? "it isn't clear which file to grade", ...skipped] : skipped
}

function describeOtherUpload(
  other: LabSubmission,
  counted: LabSubmission,
  grade: LabGrade,
  inputs: ReviewInputs,
): string[] {
  const report = inputs.report(other.submission, other.lab)
  const earned = other.missing === undefined ? (inputs.assess(other).score ?? 0) : 0
  const earnsMore = earned > grade.score!
  if (other.supersededBy !== undefined && !earnsMore) return []
  const reasons = [...skippedIn(other)]
  if (earnsMore || (other.missing === undefined && contentHash(other) !== contentHash(counted))) {
    const failure = report === undefined ? "the code hasn't been graded" : describeRun(report, false)
    const chooser = counted.owners?.find(({ submission }) => submission !== '')
    const step = chooser ? `. To count the best upload, clear the roster's "submission" cell for ${chooser.id}` : ''
    if (earnsMore) reasons.push(`the code earns ${earned} points${step}`)
    else if (failure !== undefined) reasons.push(failure)
  }
  return reasons.map((reason) => `in the upload "${other.submission}", which doesn't count, ${reason}`)
}

function reviewChallenge(student: Student, report: LabReport | null | undefined, inputs: ReviewInputs): Review[] {
  if (report?.challenge === undefined || report.challenge.medal === 'gold') return []
  const { lab, notRun } = report.challenge
  const skipped = newestChallengeAttempt(report.lab, inputs.labSubmissions)?.challenge?.skipped ?? []
  const reasons = [...(notRun === undefined ? [] : [`the code didn't load or run: ${notRun}`]), ...skipped]
  return [{ student, lab, reasons, isQuestion: false, isAboutFiles: true }]
}
