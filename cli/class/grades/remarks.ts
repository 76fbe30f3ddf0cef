import { formatCount, formatNumber } from '../../shared/format.ts'
import { fullLine, safeLine } from '../../../shared/safe-text.ts'
import { describeFailure, type LabReport } from '../../grading/report.ts'
import type { ClassSettings } from './class-settings.ts'
import { formatNames } from '../../shared/format-names.ts'
import { codeKey, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { describeTime } from '../term/format-time.ts'
import type { CountedWork, StudentInputs } from './counted-work.ts'
import { describeLatePenalty, type LabLateness } from './lateness.ts'
import { hasTotal, isSkipped, type LabGrade } from './student-grade.ts'

/** The details of one student's grade. `work`, `labs`, `parts`, and `lateness` are in the order of the class's labs. */
export interface GradeDetails extends StudentInputs {
  readonly settings: Pick<ClassSettings, 'labs' | 'timeZone'>
  readonly submission: string | null
  readonly labs: readonly (LabReport | null)[]
  readonly parts: readonly LabGrade[]
  readonly lateness: readonly LabLateness[]
  /** Why there's no grade yet. */
  readonly pending: string | undefined
}

/** Explains anything unexpected about a grade to the student and the instructor. Remarks have no final period. */
export function gradeRemarks(details: GradeDetails): string[] {
  const { settings, work, labs, parts, pending } = details
  return [
    ...(pending === undefined ? [] : [pending]),
    ...(pending === undefined && details.labSubmissions.length === 0 ? ['nothing submitted'] : []),
    ...parts.flatMap(({ lab, byHand }) =>
      byHand === undefined
        ? []
        : [`${lab}: manual grade of ${formatNumber(byHand.points)} points: ${safeLine(byHand.why, 500)}`],
    ),
    ...lateDayRemarks(details),
    ...lateRemarks(details),
    ...work.flatMap((each, i) => versionRemarks(each, parts[i]!)),
    ...parts.flatMap(({ lab, isExtra, isGraded }) =>
      isExtra && isGraded && hasTotal(parts) ? `${lab}: an extra lab, which isn't part of the total` : [],
    ),
    ...work.flatMap(({ labSubmission }, i) =>
      labSubmission === undefined || isSkipped(parts[i]!) ? [] : submissionRemarks(labSubmission, details),
    ),
    ...labs.flatMap((lab, i) => {
      const wasGraded = work[i]!.labSubmission?.trouble === undefined && parts[i]!.byHand === undefined
      return lab !== null && wasGraded ? explainZero(lab) : []
    }),
    ...uncountedRemarks(details),
    ...settings.labs.flatMap((lab, i) => (work[i]!.isWork && labs[i] === null ? [`${lab}: not graded yet`] : [])),
  ]
}

/** Names the submissions that don't count for any lab, unless they only repeat code that does. */
function uncountedRemarks({ labSubmissions, work }: GradeDetails): string[] {
  const counted = work.flatMap(({ labSubmission }) => labSubmission ?? [])
  const hasWork = work.some(({ isWork }) => isWork)
  const sources = counted.filter(({ missing }) => !hasWork || missing !== 'absent')
  const attempts = work.flatMap(({ challengeAttempt }) => challengeAttempt ?? [])
  const countedNames = new Set([...sources, ...attempts].map(uploadName))
  const countedCode = new Set(counted.map(codeKey))
  const names = labSubmissions
    .filter((each) => !countedNames.has(each.submission) && !countedCode.has(codeKey(each)))
    .map(({ submission }) => submission)
  return names.length === 0 ? [] : [`other submissions that don't count: ${formatNames([...new Set(names)])}`]
}

function versionRemarks({ lab, newestScore }: CountedWork, { score, byHand }: LabGrade): string[] {
  if (score === null || byHand !== undefined || newestScore === undefined) return []
  return [`${lab}: an earlier version counts, because the newest one would score ${formatNumber(newestScore)}`]
}

function submissionRemarks(labSubmission: LabSubmission, { submission, labSubmissions }: GradeDetails): string[] {
  const { lab, missing, trouble, remarks = [] } = labSubmission
  const source = uploadName(labSubmission)
  const labsIn = (name: string | null): Set<string> =>
    new Set(labSubmissions.flatMap((each) => (each.submission === name && each.missing === undefined ? each.lab : [])))
  // It's normal to submit each lab separately.
  const isSeparate = missing === undefined && labsIn(source).isDisjointFrom(labsIn(submission))
  return [
    ...(source === submission || submission === null || missing === 'absent' || isSeparate
      ? []
      : [`graded from an earlier submission (${fullLine(source)})`]),
    ...(trouble === undefined ? [] : [trouble]),
    ...remarks,
  ].map((text) => `${lab}: ${text}`)
}

function lateDayRemarks({ settings, lateness, lateDays: { days, remark } }: GradeDetails): string[] {
  const explanation = remark === undefined ? [] : [remark]
  if (days === 0) return explanation
  const deadline = describeTime(lateness[0]!.deadline!, settings.timeZone)
  return [`${formatCount(days, 'late days')} moved the deadline to ${deadline}`, ...explanation]
}

/** Labs with identical lateness share one remark, which names the labs unless it applies to all graded work. */
function lateRemarks({ settings, parts, lateness }: GradeDetails): string[] {
  const graded = parts.flatMap((part, i) =>
    part.byHand === undefined && part.points ? [{ part, labLateness: lateness[i]! }] : [],
  )
  const groups = [...Map.groupBy(graded, ({ labLateness }) => describeLatePenalty(labLateness, 0)).values()]
  return groups.flatMap((group) => {
    const { labLateness } = group[0]!
    const points = group.reduce((sum, { part }) => sum + part.points!, 0)
    const labs = groups.length === 1 ? '' : `${group.map(({ part }) => part.lab).join(', ')}: `
    return labLateness.penalty === 0 ? [] : `${labs}${describeLatePenalty(labLateness, points, settings.timeZone)}`
  })
}

/** If no task passed, reports the first task's failure, because it often explains the other failures too. */
function explainZero({ lab, tasks }: LabReport): string[] {
  const [first] = tasks
  if (first === undefined || tasks.some(({ status }) => status === 'passed')) return []
  const taskPrefix = tasks.every(({ message }) => message === first.message) ? '' : `${first.id}: `
  return [`${lab}: no tasks passed (${taskPrefix}${describeFailure(first)})`]
}
