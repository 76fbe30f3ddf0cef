import type { LabReport } from '../../grading/report.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { unknownTime } from '../submissions/upload.ts'
import type { ClassSettings } from './class-settings.ts'
import type { CountedWork, StudentInputs } from './counted-work.ts'
import { measureLateness } from './lateness.ts'
import { describePendingDeadline, unidentifiedRemark } from './pending-grades.ts'
import { applyPenalty, meanPenalty } from './points.ts'
import { gradeRemarks } from './remarks.ts'
import { addUp, onScale, type LabGrade, type ManualGrade, type StudentGrade } from './student-grade.ts'

/** The inputs that are the same for every student. */
export interface AssignmentInputs {
  readonly settings: Omit<ClassSettings, 'shard' | 'gradedWith'>
  readonly manualGrades?: readonly ManualGrade[]
  /** The IDs of the students who don't have to submit anything. */
  readonly excused?: readonly string[] | undefined
  /** The IDs of the students who get no grade until a question about the roster is answered. */
  readonly unidentified?: readonly string[]
  readonly report: (submission: string, lab: string) => LabReport | undefined
  /** Returns a lab's maximum points, which we need for students who have no report. */
  readonly findMaxPoints: (lab: string) => number
}

type LabOutcome = Omit<LabGrade, 'lab' | 'max'>

const noGrade: LabOutcome = { points: null, score: null, isGraded: false }

/** Turns the work that counts into one student's grade for one assignment. */
export function gradeStudent(assignment: AssignmentInputs, inputs: StudentInputs): StudentGrade {
  const { settings, report, findMaxPoints, manualGrades = [], excused = [], unidentified = [] } = assignment
  const { student, work, labSubmissions, labTime, lateDays } = inputs
  const submission = countedSubmission(work, labSubmissions)
  const labs = work.map((each) => findReport(each, report))
  const times = work.map(({ labSubmission, isWork }) => (isWork ? labTime(labSubmission!) : unknownTime))
  const lateness = times.map((time) => measureLateness(student, time, settings, lateDays.days))
  const latest = times.reduce((a, b) => ((b.at ?? 0) > (a.at ?? 0) ? b : a), unknownTime)

  const own = manualGrades.filter((grade) => grade.student === student.id)
  const manual = new Map(own.map((grade) => [grade.lab, onScale(grade, findMaxPoints(grade.lab))]))
  const settled = settings.labs.filter((lab) => manual.has(lab))
  const isExcused = excused.includes(student.id) && settled.length === 0 && !work.some(({ isWork }) => isWork)
  const isDecided = isExcused || settled.length === settings.labs.length
  const reasonToWait = unidentified.includes(student.id)
    ? unidentifiedRemark
    : describePendingDeadline(inputs, settings)
  const pending = isDecided ? undefined : reasonToWait

  const spent = lateDays.days === 0 ? {} : { lateDays: lateDays.days }
  const parts = work.map((each, i): LabGrade => {
    const automatic = isExcused || pending ? noGrade : gradeWork(each, labs[i]!, lateness[i]!.penalty)
    const byHand = manual.get(each.lab)
    const outcome = byHand ? { points: byHand.points, score: byHand.points, isGraded: true, byHand } : automatic
    const extra = settings.extraLabs?.includes(each.lab) && { isExtra: true as const }
    return { lab: each.lab, max: findMaxPoints(each.lab), ...extra, ...outcome, ...spent }
  })
  const penalties = parts.map(({ points }, i) => ({ points, penalty: lateness[i]!.penalty }))
  const details = { ...inputs, settings, submission, labs, parts, lateness, pending }
  return {
    student,
    submission,
    sources: labSubmissions.length === 0 ? [] : work.map(({ labSubmission }) => labSubmission?.submission ?? ''),
    labs,
    parts,
    handedIn: latest.at,
    handedInFrom: latest.from,
    late: Math.max(0, ...lateness.map(({ late }) => late)),
    penalty: meanPenalty(penalties.filter((_, i) => work[i]!.isWork)),
    ...addUp(parts),
    isExcused: isExcused ? true : undefined,
    remarks: isExcused ? ['excused'] : gradeRemarks(details),
  }
}

function gradeWork({ isWork }: CountedWork, report: LabReport | null, penalty: number): LabOutcome {
  if (!isWork) return { points: 0, score: 0, isGraded: false }
  if (report === null) return { points: null, score: null, isGraded: true }
  return { points: report.score, score: applyPenalty(report.score, penalty), isGraded: true }
}

function findReport(
  { lab, labSubmission, challengeAttempt }: CountedWork,
  report: AssignmentInputs['report'],
): LabReport | null {
  const own = labSubmission && report(labSubmission.submission, lab)
  if (own === undefined) return null
  const challenge = challengeAttempt && report(challengeAttempt.submission, lab)?.challenge
  return challenge === undefined ? own : { ...own, challenge }
}

/** Returns the newest submission with work, or else the newest one that isn't just the starter code. */
function countedSubmission(work: readonly CountedWork[], labSubmissions: readonly LabSubmission[]): string | null {
  const withWork = work.flatMap(({ labSubmission, isWork }) => (isWork ? uploadName(labSubmission!) : []))
  const others = work.flatMap(({ labSubmission }) =>
    labSubmission && labSubmission.missing !== 'untouched' ? labSubmission.submission : [],
  )
  const counted = withWork.length > 0 ? withWork : others
  return labSubmissions.find(({ submission }) => counted.includes(submission))?.submission ?? null
}
