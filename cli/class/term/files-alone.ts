/** Reports each grade that differs from what the last run's files would give in an empty results directory. */
import type { GradeInputs } from '../grades/compute-grades.ts'
import type { CountedWork } from '../grades/counted-work.ts'
import { labCodeHasher } from '../grades/lab-code.ts'
import { haveSameProgram } from '../grades/lab-program.ts'
import { setTimeOption, uploadId } from '../history/upload-ids.ts'
import { ask, note, type Message, type Topic } from '../messages/message.ts'
import { quoteStudentId } from '../shell-quote.ts'
import { workKey, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import { hasGivenTime, isConfirmed, isGiven, isTyped, timeOf, unknownTime } from '../submissions/upload.ts'
import type { StoredTerm } from './assignment.ts'
import { withoutHistory } from './build-term.ts'
import { describeTime, markFileDate } from './format-time.ts'
import { describeScore, describeScores, findDifferences, type Difference, type Finding } from './grade-differences.ts'
import { codeReportFinder, gradeAssignments, type GradedAssignment } from './lab-grades.ts'
import type { SettleGrade } from './spend-late-days.ts'

const topic: Topic = {
  kind: 'stored upload',
  text: "The grade depends on a stored upload or time that today's files contradict.",
  fix: 'Correct it as described. If a whole file of times was wrong, grade again with --reset-times <assignment>.',
  keep: 'If the stored upload and its time are right',
}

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
    ...(unconfirmed.length > 0 && { message: toMessage(difference, unconfirmed, timeZone) }),
    mayBeTooLow: (other.grade.score ?? 0) > actual.grade.score!,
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

/** The best upload counts, so a resubmission that earns less is only a note. */
function toMessage(difference: Difference, causes: readonly LabSubmission[], timeZone: string | undefined): Message {
  const { student, actual, other } = difference
  const { lab, versions = [], upload: best } = actual.work

  // An untimed upload isn't among the versions, and is only worth naming if there's no other cause.
  const counted = causes.filter((each) => versions.includes(each))
  const named = counted.length > 0 ? counted : causes
  const overwritten = named.find((each) => each.isOverwritten && findSameProgram(each, other.work) === undefined)
  const about = { student, withdraw: overwritten && { lab, id: uploadId(overwritten) } }
  const scores = `${lab}: today's files alone would give ${describeScores(difference)}`
  if (named.every((each) => each === best && mayBeResubmitted(each))) {
    const details = [scores, ...describeCause(best!, other.work, timeZone)]
    return note('An earlier upload counts, as it does after a resubmission that earns less:', { ...about, details })
  }
  const canReset = versions.length > 0 && versions.every((each) => !each.isOverwritten && !each.hasStaleFiles)
  const details = [scores]
  for (const upload of named) {
    details.push(...describeCause(upload, other.work, timeZone))
    if (!canReset) details.push(`to correct its time, grade again with ${setTimeOption(upload)}`)
  }
  if (canReset) {
    const option = `--reset-times ${quoteStudentId(student.id, `${lab}:`)}`
    details.push(`if the stored time is a mistake, discard it for good: grade again with ${option}`)
  }
  const facts = causes.map((each) => [
    uploadId(each),
    timeOf(each).at,
    isGiven(each.shownTime ?? unknownTime) && each.shownTime!.at,
  ])
  return ask(topic, { ...about, grades: [lab], facts, details })
}

/**
 * A resubmission can't be earlier than the upload that it replaced, and the platform would have given it a new time. File
 * dates are too unreliable to show that.
 */
function mayBeResubmitted(upload: LabSubmission): boolean {
  const { shownTime = unknownTime } = upload
  if (!hasGivenTime(upload) || !isGiven(shownTime)) return true
  return shownTime.at > upload.firstSubmitted.at || (shownTime.at === upload.firstSubmitted.at && isTyped(shownTime))
}

/** An upload counts as overwritten even if only a file beside its code has changed, such as another lab's. */
function findSameProgram(upload: LabSubmission, { versions = [] }: CountedWork): LabSubmission | undefined {
  return versions.findLast((each) => haveSameProgram(each, upload))
}

/** @param listed the work that today's files alone would give */
function describeCause(upload: LabSubmission, listed: CountedWork, timeZone: string | undefined): string[] {
  const describe = (time: SubmissionTime = unknownTime): string =>
    time.at === null ? 'an unknown time' : describeTime(time.at, timeZone) + markFileDate(time)
  const { at } = timeOf(upload)
  const stored = `upload ${uploadId(upload)} is stored as submitted at ${describe(timeOf(upload))}`
  const hasSameTime = at !== null && at === upload.shownTime?.at
  if (!upload.isOverwritten) {
    if (hasSameTime) return [`${stored}, but the files also give that time to another upload`]
    return [`${stored}, but the files say ${describe(upload.shownTime)}`]
  }
  const copy = findSameProgram(upload, listed)
  if (copy !== undefined) {
    return [
      `${stored}, but the files have the same code for this lab at ${describe(timeOf(copy))}`,
      'either that code was submitted twice and the grade is right, or one of the times is wrong',
    ]
  }
  // The code could still be somewhere in the files, as in a copy that we didn't choose.
  return [
    `${stored}, and other work has taken its place in today's files${hasSameTime ? ', which have no newer time' : ''}`,
  ]
}
