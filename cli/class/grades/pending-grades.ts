import { fullLine } from '../../../shared/safe-text.ts'
import type { ClassSettings } from './class-settings.ts'
import { studentDeadline, type Student } from '../roster/student.ts'
import type { Owner } from '../submissions/lab-submission.ts'
import type { CountedWork, StudentInputs } from './counted-work.ts'
import type { DeadlineSettings } from './lateness.ts'
import { describeUntimed, timeQuestion, uploadOrderQuestion, statusQuestion } from './unclear-uploads.ts'
import { formatNames } from '../../shared/format-names.ts'

export const unidentifiedRemark = 'no grade yet: the instructor has to confirm a change to the roster or the uploads'

/** Why a student has no grade yet. */
export interface PendingGrade {
  /** The deadline that hasn't passed yet, in ms since 1970. */
  readonly until?: number
  /** Set if the student or a teammate might be a renamed student, which the roster has to settle. */
  readonly isUnidentified?: true
  /** The ambiguity that the instructor must resolve. Has no final period. */
  readonly question?: string
  /** The labs whose work may be in a file that wasn't graded. The question names at most one of them. */
  readonly unclearLabs?: readonly string[]
  readonly timeAdvice?: readonly string[]
}

interface PendingInputs extends StudentInputs {
  readonly settings: DeadlineSettings & Pick<ClassSettings, 'asOf' | 'anyway'>
  /** The labs that have a manual grade, which answers any question about them. */
  readonly settled: readonly string[]
  readonly isUnidentified: boolean
}

/**
 * Returns why a grade is pending, or undefined if the work can be graded or the student definitely submitted nothing.
 */
export function pendingGrade(inputs: PendingInputs): PendingGrade | undefined {
  if (inputs.isUnidentified) return { isUnidentified: true }
  const until = pendingDeadline(inputs)
  if (until !== undefined) return { until }
  const due = inputs.work.filter(({ lab }) => !inputs.settled.includes(lab))
  if (inputs.settings.anyway === true || due.length === 0) return undefined
  const aboutTime = timeQuestion(due, inputs.untimed)
  const question =
    aboutTime ??
    workQuestion(inputs) ??
    missingLabQuestion(due) ??
    uploadOrderQuestion(due, inputs.labSubmissions, inputs.order) ??
    ownershipQuestion(inputs) ??
    statusQuestion(inputs.student, inputs.labSubmissions)
  if (question === undefined) return undefined
  const isUntimed = ({ lab }: CountedWork): boolean => inputs.untimed.some((each) => each.lab === lab)
  const unclearLabs = due.filter((each) => mayBeElsewhere(each) || isUntimed(each)).map(({ lab }) => lab)
  if (aboutTime !== undefined) {
    const advice = inputs.untimed.flatMap((each) => describeUntimed(each, inputs.work, inputs.settings))
    return { question, unclearLabs, timeAdvice: [...new Set(advice)] }
  }
  return unclearLabs.length === 0 ? { question } : { question, unclearLabs }
}

/** Returns the IDs of the students whose identity or work is in question, and of their teammates. */
export function listUnidentified(roster: readonly Student[] | null, disputed: readonly Owner[]): string[] {
  const unclear =
    roster?.filter(({ id, mightBe }) => mightBe !== undefined || disputed.some((owner) => owner.id === id)) ?? []
  const isAffected = (student: Student): boolean =>
    unclear.some((each) => each === student || (each.group !== '' && each.group === student.group))
  return roster?.filter(isAffected).map(({ id }) => id) ?? []
}

/** During an extension, even submitted work gets no grade, because the report would tell the student what to fix. */
function pendingDeadline({ work, student, settings }: PendingInputs): number | undefined {
  const deadline = studentDeadline(student, settings.due, settings.timeZone)
  if (settings.asOf === undefined || deadline === null || deadline <= settings.asOf) return undefined
  return deadline !== settings.due || !hasWork(work) ? deadline : undefined
}

function mayBeElsewhere({ isWork, labSubmission }: CountedWork): boolean {
  return !isWork && (labSubmission?.missing === 'unclear' || labSubmission?.skipped !== undefined)
}

function hasWork(work: readonly CountedWork[]): boolean {
  return work.some(({ isWork }) => isWork)
}

/**
 * Returns a question for the instructor if a submission is ambiguous or has no lab files at all. It's normal for just
 * some of the labs to be missing.
 */
function workQuestion({ work, labSubmissions, settled }: PendingInputs): string | undefined {
  const starters = new Set(
    labSubmissions.flatMap(({ submission, missing }) => (missing === 'untouched' ? submission : [])),
  )
  const withoutFiles = labSubmissions.filter(
    ({ submission, lab, missing }) => missing === 'absent' && !settled.includes(lab) && !starters.has(submission),
  )
  const unclear = work.find(
    ({ lab, labSubmission }) => labSubmission?.missing === 'unclear' && !settled.includes(lab),
  )?.labSubmission
  const labSubmission = unclear ?? (hasWork(work) ? undefined : withoutFiles[0])
  return labSubmission === undefined ? undefined : `${labSubmission.lab}: ${labSubmission.trouble}`
}

/** Asks instead of giving a zero if a lab's file is missing, but the submission has files that we can't account for. */
function missingLabQuestion(work: readonly CountedWork[]): string | undefined {
  for (const { lab, labSubmission } of work) {
    const { missing, trouble, skipped } = labSubmission ?? {}
    if (missing === 'absent' && skipped !== undefined) return `${lab}: ${[trouble, ...skipped].join('; ')}`
  }
  return undefined
}

/**
 * Returns a question for the instructor if the student has no work, but an unmatched or missing submission might be
 * theirs.
 */
function ownershipQuestion({ work, student, labSubmissions, unmatched }: PendingInputs): string | undefined {
  if (hasWork(work)) return undefined
  if (labSubmissions.length === 0 && student.submission !== '') {
    return `the roster lists the submission "${fullLine(student.submission)}", but the download doesn't contain it`
  }
  const possible = unmatched.filter(({ candidates }) => candidates.length === 0 || candidates.includes(student))
  if (possible.length === 0) return undefined
  return `no submission found, but an unmatched one might belong to this student: ${formatNames(possible.map(({ name }) => name))}`
}
