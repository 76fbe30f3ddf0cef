import type { LabReport } from '../../grading/report.ts'
import type { ClassTerms } from './class-terms.ts'
import { studentWithId, type Student } from '../roster/student.ts'
import { platformEntries, type PlatformEntry } from '../roster/lab-columns.ts'
import { uploadName, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import { bestWork, countedWork, newestChallengeAttempt, type CountedWork, type VersionScore } from './counted-work.ts'
import { compareNames, submissionTimes, labTimes, uploadOrder, type UploadOrder } from './upload-times.ts'
import { fixedGrades } from './fixed-grades.ts'
import { labLatenessOf, latenessOf, latePolicyFor } from './lateness.ts'
import type { LabGrade, StudentGrade, ManualGrade } from './student-grade.ts'
import { pendingGrade } from './pending-grades.ts'
import { ownershipOf, type UnmatchedSubmission } from './ownership.ts'
import { gradeRemarks } from './remarks.ts'
import { findReviews, type Review } from './reviews.ts'

export interface ClassGrades {
  /** Every student's grade, in roster order, or in submission order if there's no roster. */
  readonly all: readonly StudentGrade[]
  /** Submissions that we couldn't match to a student with certainty. */
  readonly unmatched: readonly UnmatchedSubmission[]
  /** The submissions that count toward a grade. A group's submission appears only once. */
  readonly counted: readonly string[]
  /** The grades that may be too low, in the order of `all`. */
  readonly reviews: readonly Review[]
}

export interface GradeInputs {
  readonly terms: Omit<ClassTerms, 'shard' | 'judgedBy'>
  readonly labSubmissions: readonly LabSubmission[]
  /** The names of the submissions in all assignments. Without a roster, these are the students. */
  readonly submitters?: readonly string[]
  readonly manualGrades?: readonly ManualGrade[]
  readonly report: (submission: string, lab: string) => LabReport | undefined
  /** Returns a lab's maximum points, which we need for students who have no report. */
  maxPointsOf(lab: string): number
}

const unknownTime: SubmissionTime = { at: null, from: '' }

/** Assigns each submission to its students and computes every student's grade for one assignment. */
export function computeGrades(inputs: GradeInputs): ClassGrades {
  const { terms, submitters = [], report } = inputs
  const versions = Map.groupBy(inputs.labSubmissions, ({ supersededBy }) => supersededBy)
  const labSubmissions = versions.get(undefined) ?? []
  const names = [...new Set(labSubmissions.map(({ submission }) => submission))].sort()
  const students =
    terms.roster ??
    [...new Set([...names, ...submitters])]
      .sort()
      .map((id) => ({ ...studentWithId(id), submission: names.includes(id) ? id : '' }))
  const ownership = ownershipOf(terms, names, students)
  const times = submissionTimes(labSubmissions, ownership)
  const labTime = labTimes(inputs.labSubmissions, ownership)
  const order = uploadOrder(labSubmissions, ownership)
  const entered = terms.sheet === undefined ? undefined : platformEntries(terms.sheet, terms.labs)
  const bySubmission = Map.groupBy(labSubmissions, ({ submission }) => submission)
  const { owned, unmatched } = ownership
  const results = students.map((student) => {
    const timeOf = (name: string): number => times.get(name)?.at ?? 0
    const newest = (owned.get(student.id) ?? []).toSorted(
      (a, b) => order(b, a) || timeOf(b) - timeOf(a) || compareNames(b, a),
    )
    const ownWork = newest.flatMap((name) => bySubmission.get(name)!)
    const earlier = newest
      .flatMap((name) => versions.get(name) ?? [])
      .sort((a, b) => (labTime(b).at ?? 0) - (labTime(a).at ?? 0))
    const assess = (version: LabSubmission): VersionScore => {
      const { late, penalty } = latenessOf(student, labTime(version), terms)
      const points = report(version.submission, version.lab)?.score
      return { score: points === undefined ? undefined : roundToHundredths(points * (1 - penalty)), lateMs: late }
    }
    const work = terms.labs.map((lab) => {
      const latest = countedWork(lab, ownWork, terms.anyway)
      const owners = ownership.owners.get(latest.labSubmission?.submission ?? '') ?? []
      return bestWork(latest, { candidates: [...ownWork, ...earlier], owners, assess })
    })
    const grade = gradeStudent(inputs, {
      student,
      work,
      labSubmissions: ownWork,
      labTime,
      order,
      unmatched,
      entered: entered?.get(student.id) ?? [],
    })
    return {
      grade,
      reviews: findReviews(grade, { work, labSubmissions: [...ownWork, ...earlier], unmatched, report, assess }),
    }
  })
  const all = results.map(({ grade }) => grade)
  const reviews = results.flatMap((result) => result.reviews)
  const counted = new Set(all.flatMap(({ submission }) => submission ?? []))
  return { all, unmatched, reviews, counted: names.filter((name) => counted.has(name)) }
}

/** The inputs to one student's grade. */
interface StudentInputs {
  readonly student: Student
  /** In the order of the class's labs. */
  readonly work: readonly CountedWork[]
  /** The work from every submission that might count, newest first. */
  readonly labSubmissions: readonly LabSubmission[]
  readonly labTime: (labSubmission: LabSubmission) => SubmissionTime
  readonly order: UploadOrder
  readonly unmatched: readonly UnmatchedSubmission[]
  /** The student's existing grades and statuses in the platform's gradebook. */
  readonly entered: readonly PlatformEntry[]
}

function gradeStudent(
  { terms, report, maxPointsOf, manualGrades = [] }: GradeInputs,
  studentInputs: StudentInputs,
): StudentGrade {
  const { student, work, labSubmissions, entered } = studentInputs
  const submission = countedSubmission(work, labSubmissions)
  const labs = work.map(({ lab, labSubmission }) => {
    const own = labSubmission && report(labSubmission.submission, lab)
    if (own === undefined) return null
    // The newest attempt at the challenge may be in a different upload than the lab's work.
    const attempt = newestChallengeAttempt(lab, labSubmissions)
    const challenge = attempt && report(attempt.submission, lab)?.challenge
    return challenge === undefined ? own : { ...own, challenge }
  })
  const lateness = work.map(({ labSubmission, isWork }) =>
    labLatenessOf(latePolicyFor(student, terms), isWork ? studentInputs.labTime(labSubmission!) : unknownTime),
  )
  const time = lateness.reduce((a, { time: b }) => ((b.at ?? 0) > (a.at ?? 0) ? b : a), unknownTime)
  const fixed = fixedGrades({ student, work, manualGrades, entered })
  const isAllFixed = terms.labs.every((lab) => fixed.has(lab))
  const settled = terms.labs.filter((lab) => fixed.get(lab)?.byHand !== undefined)
  const pending = isAllFixed ? undefined : pendingGrade(work, { ...studentInputs, terms, settled })
  const gradeForLab = ({ lab, isWork }: CountedWork, i: number): Omit<LabGrade, 'lab' | 'max'> => {
    if (fixed.has(lab)) return fixed.get(lab)!
    if (pending?.labs.includes(lab) === true) return { points: null, score: null, isGraded: false }
    if (!isWork) return { points: 0, score: 0, isGraded: false }
    const points = labs[i]?.score ?? null
    return {
      points,
      score: points === null ? null : roundToHundredths(points * (1 - lateness[i]!.penalty)),
      isGraded: true,
    }
  }
  const parts = work.map((each, i) => ({ lab: each.lab, max: maxPointsOf(each.lab), ...gradeForLab(each, i) }))
  return {
    student,
    submission,
    sources: labSubmissions.length === 0 ? [] : work.map(({ labSubmission }) => labSubmission?.submission ?? ''),
    labs,
    parts,
    handedIn: time.at,
    handedInFrom: time.from,
    late: Math.max(0, ...lateness.map(({ late }) => late)),
    penalty: meanPenalty(
      parts,
      lateness.map(({ penalty }, i) => (work[i]!.isWork ? penalty : undefined)),
    ),
    ...totalOf(parts),
    max: parts.reduce((sum, { max }) => sum + max, 0),
    ...(pending?.question === undefined ? {} : { question: pending.question }),
    ...(pending?.unclearLabs === undefined ? {} : { unclearLabs: pending.unclearLabs }),
    remarks: gradeRemarks({ terms, labSubmissions, submission, work, labs, parts, lateness, pending }),
  }
}

/** @param penalties one for each lab, undefined for a lab that has no work */
export function meanPenalty(
  parts: readonly Pick<LabGrade, 'points'>[],
  penalties: readonly (number | undefined)[],
): number {
  const withWork = penalties.flatMap((penalty, i) =>
    penalty === undefined ? [] : [{ penalty, points: parts[i]!.points ?? 0 }],
  )
  const highest = Math.max(0, ...withWork.map(({ penalty }) => penalty))
  const total = withWork.reduce((sum, { points }) => sum + points, 0)
  if (total === 0 || withWork.every(({ penalty }) => penalty === highest)) return highest
  return Number((withWork.reduce((sum, { penalty, points }) => sum + penalty * points, 0) / total).toFixed(4))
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

function totalOf(parts: readonly LabGrade[]): Pick<StudentGrade, 'points' | 'score'> {
  if (parts.some(({ points }) => points === null)) return { points: null, score: null }
  const sum = (field: 'points' | 'score'): number => parts.reduce((total, part) => total + part[field]!, 0)
  return { points: sum('points'), score: roundToHundredths(sum('score')) }
}

/** Rounds halves up, as a spreadsheet does, even if floating-point error puts a value such as 1.005 just below one. */
export function roundToHundredths(points: number): number {
  return Math.round(Number((points * 100).toPrecision(12))) / 100
}
