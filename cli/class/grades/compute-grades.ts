import { platformEntries, type ExportRecord } from '../history/platform-grades.ts'
import type { PlatformDoubt } from '../outputs/platform-doubts.ts'
import { studentWithId, type Student } from '../roster/student.ts'
import { isGradable, uploadName, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import { findAssumptions } from './assumed-times.ts'
import type { Doubt } from './class-settings.ts'
import {
  allowedVersions,
  bestWork,
  couldWin,
  countedWork,
  type CountedWork,
  type VersionScore,
} from './counted-work.ts'
import { gradeStudent, type AssignmentInputs } from './grade-student.ts'
import { measureLateness, type LabLateness, type LateDayUse } from './lateness.ts'
import { findOwnership, type UnmatchedSubmission } from './ownership.ts'
import { applyPenalty } from './points.ts'
import { findReviews, type Review } from './reviews.ts'
import type { StudentGrade } from './student-grade.ts'
import { findTimeNotes, reliesOnFileDates } from './time-notes.ts'
import { labTimes, newestFirst, uploadOrder } from './upload-times.ts'

export interface ClassGrades {
  /** Every student's grade, in roster order, or in submission order if there's no roster. */
  readonly all: readonly StudentGrade[]
  /** Submissions that we couldn't match to a student with certainty. */
  readonly unmatched: readonly UnmatchedSubmission[]
  /** The grades that may be too low, in the order of `all`. */
  readonly reviews: readonly Review[]
  /** The reviews of uploads and times that still apply, but were listed before the latest lab was graded. */
  readonly earlierReviews?: readonly Review[]
  /** The entries on the platform that the instructor should review. */
  readonly platformDoubts?: readonly PlatformDoubt[]
  readonly doubts?: readonly Doubt[]
  /** What the grades are based on, by student ID. Only a single assignment's grades have it. */
  readonly work?: ReadonlyMap<string, readonly CountedWork[]>
}

export interface GradeInputs extends AssignmentInputs {
  readonly labSubmissions: readonly LabSubmission[]
  /** The names of the submissions in all assignments. Without a roster, these are the students. */
  readonly submitters?: readonly string[]
  /** What we've written to the platform, by student ID. */
  readonly exports?: ReadonlyMap<string, ExportRecord>
}

/** Assigns each submission to its students and computes every student's grade for one assignment. */
export function computeGrades(
  inputs: GradeInputs,
  findLateDays?: (student: Student) => LateDayUse | undefined,
): ClassGrades {
  const { students, unmatched, grade } = createGrader(inputs)
  const results = students.map((student) => grade(student, findLateDays?.(student) ?? { days: 0 }))
  const all = results.map((result) => result.grade)
  const work = new Map(results.map((result) => [result.grade.student.id, result.work]))
  return { all, unmatched, work, reviews: results.flatMap((result) => result.findReviews()) }
}

/**
 * Returns a function that lists a student's grades with no late days, with one, and so on. The list ends at `maxDays`,
 * or once none of their versions has a penalty.
 */
export function gradesByLateDays(inputs: GradeInputs, maxDays: number): (studentId: string) => StudentGrade[] {
  const { students, grade } = createGrader(inputs)
  const byId = new Map(students.map((student) => [student.id, student]))
  return (id) => {
    const student = byId.get(id)!
    const results = [grade(student, { days: 0 })]
    while (results.length <= maxDays && results.at(-1)!.hasPenalty())
      results.push(grade(student, { days: results.length }))
    return results.map((result) => result.grade)
  }
}

interface Grader {
  readonly students: readonly Student[]
  readonly unmatched: readonly UnmatchedSubmission[]
  readonly grade: (student: Student, lateDays: LateDayUse) => StudentResult
}

interface StudentResult {
  readonly grade: StudentGrade
  readonly work: readonly CountedWork[]
  /** Whether any version has a late penalty, including those that don't count. */
  readonly hasPenalty: () => boolean
  readonly findReviews: () => Review[]
}

/** Works out once what all of the assignment's students share. */
function createGrader(inputs: GradeInputs): Grader {
  const { settings, submitters = [], report } = inputs
  const current = inputs.labSubmissions.filter(({ supersededBy }) => supersededBy === undefined)
  const currentWork = Map.groupBy(current, ({ submission }) => submission)
  const timed = inputs.labSubmissions.filter(({ state }) => state !== 'untimed')
  const untimedWork = inputs.labSubmissions.filter(({ state }) => state === 'untimed')
  const earlierWork = Map.groupBy(timed, ({ supersededBy }) => supersededBy)
  const names = [...new Set(inputs.labSubmissions.map(uploadName))].sort()
  const students = settings.roster ?? inferStudents(names, submitters)
  const ownership = findOwnership(settings, names, students)
  const { unmatched } = ownership
  const labTime = labTimes(timed, ownership)
  const order = uploadOrder(current, ownership)
  const byAge = newestFirst(current, ownership)
  const usesFileDates = reliesOnFileDates(current.filter(isGradable).map(labTime), settings.due)

  const grade = (student: Student, lateDays: LateDayUse): StudentResult => {
    const owned = ownership.owned.get(student.id) ?? []
    const uploads = owned.filter((name) => currentWork.has(name)).sort(byAge)
    const labSubmissions = uploads.flatMap((name) => currentWork.get(name)!)
    const earlier = uploads
      .flatMap((name) => earlierWork.get(name) ?? [])
      .sort((a, b) => (labTime(b).at ?? 0) - (labTime(a).at ?? 0))
    const candidates = [...labSubmissions, ...earlier]
    const measure = (version: LabSubmission, days = lateDays.days): LabLateness =>
      measureLateness(student, version.state === 'untimed' ? version.firstSubmitted! : labTime(version), settings, days)
    const assess = (version: LabSubmission, days?: number): VersionScore => {
      const { late, penalty } = measure(version, days)
      const result = report(version.submission, version.lab)
      return { score: result && applyPenalty(result.score, penalty), lateMs: late }
    }
    const scoreAt = (version: LabSubmission, time: SubmissionTime, days: number): number => {
      const { penalty } = measureLateness(student, time, settings, days)
      return applyPenalty(report(version.submission, version.lab)?.score ?? 0, penalty)
    }
    const untimed = untimedWork.filter(
      (each) => owned.includes(uploadName(each)) && couldWin(each, candidates, assess, settings.rules?.freeDays),
    )
    const firstCopyOf = (version: LabSubmission): LabSubmission =>
      candidates.find((each) => each.lab === version.lab && each.firstSubmitted === labTime(version)) ?? version
    const findSubmitters = (version: LabSubmission): Student[] => [
      student,
      ...(ownership.owners.get(uploadName(version)) ?? []),
    ]
    const work = settings.labs.map((lab): CountedWork => {
      const newest = countedWork(lab, labSubmissions, settings)
      if (newest.labSubmission === undefined || !isGradable(newest.labSubmission)) return newest
      const owners = ownership.owners.get(newest.labSubmission.submission) ?? []
      const versions = allowedVersions(newest.labSubmission, { candidates, owners }).map(firstCopyOf)
      const times = { versions, labTime, scoreAt, settings, usesFileDates, findSubmitters }
      const notes = { timeNotes: findTimeNotes(times), assumptions: findAssumptions(times) }
      const best = bestWork(newest, { candidates, owners, assess })
      return { ...best, versions, upload: firstCopyOf(best.labSubmission!), ...notes }
    })
    const { sheet, labs } = settings
    const entered = sheet ? platformEntries(sheet, labs, student.id, inputs.exports?.get(student.id)) : []
    const own = { student, work, labSubmissions, untimed, labTime, order, unmatched, entered, lateDays }
    const result = gradeStudent(inputs, own)
    return {
      grade: result,
      work,
      hasPenalty: () => candidates.some((each) => each.missing === undefined && measure(each).penalty > 0),
      findReviews: () => [
        ...findReviews(result, { ...own, labSubmissions: candidates, report, assess, settings }),
        ...(entered.length === 0 ? [] : reviewZeros(result, gradeStudent(inputs, { ...own, entered: [] }))),
      ],
    }
  }
  return { students, unmatched, grade }
}

/**
 * A platform can enter a 0 by itself, so that doesn't settle a grade that would otherwise wait. Any other number does,
 * and drops this review when it replaces the score.
 */
function reviewZeros({ student, parts }: StudentGrade, withoutEntries: StudentGrade): Review[] {
  const doubt = withoutEntries.question ?? "the student's deadline hasn't passed"
  const reasons = ['the 0 is from the platform, so clear it there if it was entered automatically', doubt]
  return parts
    .filter(({ entered, score }, i) => entered !== undefined && score === 0 && withoutEntries.parts[i]!.score === null)
    .map((grade) => ({ student, lab: grade.lab, grade, reasons, isQuestion: false }))
}

/** Without a roster, anyone who submitted work for any assignment is a student. */
function inferStudents(submissions: readonly string[], submitters: readonly string[]): Student[] {
  const ids = [...new Set([...submissions, ...submitters])].sort()
  return ids.map((id) => ({ ...studentWithId(id), submission: submissions.includes(id) ? id : '' }))
}
