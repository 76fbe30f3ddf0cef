/** Reports each grade that differs from what the last run's files would give in an empty results directory. */
import type { GradeInputs } from '../grades/compute-grades.ts'
import type { CountedWork } from '../grades/counted-work.ts'
import { labCodeHasher } from '../grades/lab-code.ts'
import type { Review } from '../grades/reviews.ts'
import { setTimeOption, uploadId } from '../history/upload-ids.ts'
import { shellQuote } from '../outputs/review-list.ts'
import { uploadName, workKey, type LabSubmission } from '../submissions/lab-submission.ts'
import { isConfirmed, timeOf } from '../submissions/upload.ts'
import type { StoredTerm } from './assignment.ts'
import { withoutHistory } from './build-term.ts'
import { describeTime } from './format-time.ts'
import { describeScore, describeScores, findDifferences, type Difference, type Finding } from './grade-differences.ts'
import { codeReportFinder, gradeAssignments, type GradedAssignment } from './lab-grades.ts'
import type { SettleGrade } from './spend-late-days.ts'

export function compareWithFiles(
  term: StoredTerm,
  graded: readonly GradedAssignment[],
  report: GradeInputs['report'],
  settle?: SettleGrade,
): Finding[] {
  const fresh = withoutHistory(term)
  const reportOn = codeReportFinder(term, report)
  const reports = new Map(fresh.labSubmissions.map((work) => [workKey(work), reportOn(work)]))
  const alone = gradeAssignments(fresh, (submission, lab) => reports.get(workKey({ submission, lab })), settle)
  return findDifferences(graded, alone).flatMap((each) => explain(each, term.settings.timeZone) ?? [])
}

function explain(difference: Difference, timeZone: string | undefined): Finding | undefined {
  const { assignment, student, actual, other } = difference
  const { lab } = actual.grade
  const causes = findCauses(difference)
  if (causes.length === 0) return undefined
  // These students share one line in the run's summary.
  if (other.work.labSubmission === undefined || other.work.labSubmission.missing === 'absent') {
    const remark = "earlier work counts, because the latest download doesn't contain it"
    return assignment.hasDownload ? { student, lab, remark } : undefined
  }
  const unconfirmed = causes.filter((upload) => !isConfirmed(upload))
  const isEarlierWork = unconfirmed.length > 0 || actual.work.upload?.isOverwritten
  // With a newest score, the student already has a remark about the earlier version.
  const needsRemark = isEarlierWork && actual.work.newestScore === undefined
  const remark = `${describeCounted(actual.work, timeZone)}, but the latest files alone would give ${describeScore(other.grade)}`
  return {
    student,
    lab,
    ...(needsRemark && { remark }),
    ...(unconfirmed.length > 0 && { review: toReview(difference, unconfirmed, timeZone) }),
  }
}

function describeCounted({ upload }: CountedWork, timeZone: string | undefined): string {
  if (upload === undefined) return 'an earlier upload counts'
  const { at } = timeOf(upload)
  return at === null ? 'earlier work counts' : `earlier work counts, as submitted at ${describeTime(at, timeZone)}`
}

/** Returns each side's best upload, as it's stored, unless the other side has that code at least as early. */
function findCauses({ actual, other }: Difference): LabSubmission[] {
  const hash = labCodeHasher()
  const findCopy = (upload: LabSubmission, { versions = [] }: CountedWork): LabSubmission | undefined =>
    versions.find((each) => hash(each) === hash(upload))
  const isAhead = (upload: LabSubmission, rival: CountedWork): boolean => {
    const copy = findCopy(upload, rival)
    return copy === undefined || (timeOf(upload).at ?? 0) < (timeOf(copy).at ?? 0)
  }
  const causes: LabSubmission[] = []
  const { upload: stored } = actual.work
  const { upload: listed } = other.work
  if (stored && isAhead(stored, other.work)) causes.push(stored)
  if (listed && isAhead(listed, actual.work)) causes.push(findCopy(listed, actual.work) ?? listed)
  return causes
}

function toReview(difference: Difference, causes: readonly LabSubmission[], timeZone: string | undefined): Review {
  const { assignment, student, actual, other } = difference
  const { grade, work } = actual
  const { lab, versions = [] } = work
  const canReset = versions.length > 0 && versions.every((each) => !each.isOverwritten && !each.hasStaleFiles)
  // Withdrawing one lab keeps the uploads that only have work for the others, and one of those may hold the time.
  const scope = assignment.labs.length > 1 && causes.some(sharesTime) ? assignment.name : lab
  const step = canReset
    ? `grade again with --reset-times ${shellQuote(`${lab}:${student.id}`)}`
    : "as when you graded the wrong code, delete the student's stored uploads with this command, and grade again"
  const reasons = [
    `today's files alone would give ${describeScores(difference)}`,
    ...causes.filter((each) => versions.includes(each)).flatMap((each) => describeCause(each, timeZone)),
    `to count only today's files, ${step}`,
  ]
  const uploadIds = causes.map(uploadId)
  const timeKey = ['files', lab, ...uploadIds, grade.score, other.grade.score].join(' ')
  return { student, lab, grade, reasons, isQuestion: false, timeKey, uploadIds, ...(!canReset && { withdraw: scope }) }
}

/** If the files have a cause's code and time, then the difference is about which upload that time belongs to. */
function sharesTime(cause: LabSubmission): boolean {
  return !cause.isOverwritten && timeOf(cause).at === cause.shownTime?.at
}

function describeCause(upload: LabSubmission, timeZone: string | undefined): string[] {
  const describe = (at: number | null = null): string => (at === null ? 'an unknown time' : describeTime(at, timeZone))
  const listedTime = sharesTime(upload)
    ? 'also give that time to another upload'
    : `say ${describe(upload.shownTime?.at)}`
  const inFiles = upload.isOverwritten ? "don't have that code" : listedTime
  return [
    `"${uploadName(upload)}" is stored as submitted at ${describe(timeOf(upload).at)}, but the files ${inFiles}`,
    `if that's the right code, you can correct or confirm its time: grade again with ${setTimeOption(upload)}`,
  ]
}
