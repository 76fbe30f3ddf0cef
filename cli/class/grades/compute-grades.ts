import { ask, skip, type Message } from '../messages/message.ts'
import { studentWithId, type Student } from '../roster/student.ts'
import { isGradable, uploadName, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import { findAssumptions } from './assumed-times.ts'
import {
  allowedVersions,
  bestChallengeAttempt,
  bestWork,
  couldWin,
  countedWork,
  type CountedWork,
  type VersionScore,
} from './counted-work.ts'
import { gradeStudent, type AssignmentInputs } from './grade-student.ts'
import { findLabMessages } from './lab-messages.ts'
import { measureLateness, type LabLateness, type LateDayUse } from './lateness.ts'
import { describeUnmatched, findOwnership, type UnmatchedSubmission } from './ownership.ts'
import { applyPenalty } from './points.ts'
import type { StudentGrade } from './student-grade.ts'
import { findTimeDoubts } from './time-doubts.ts'
import { topics } from './unclear-uploads.ts'
import { labTimes, newestFirst } from './upload-times.ts'

export interface ClassGrades {
  /** Every student's grade, in roster order, or in submission order if there's no roster. */
  readonly all: readonly StudentGrade[]
  /** Submissions that we couldn't match to a student with certainty. */
  readonly unmatched: readonly UnmatchedSubmission[]
  /** Includes the questions that have been settled since. */
  readonly messages: readonly Message[]
  /** What the grades are based on, by student ID. Only a single assignment's grades have it. */
  readonly work?: ReadonlyMap<string, readonly CountedWork[]>
}

export interface GradeInputs extends AssignmentInputs {
  readonly labSubmissions: readonly LabSubmission[]
  /** The names of the submissions in all assignments. Without a roster, these are the students. */
  readonly submitters?: readonly string[]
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
  const ownerless = unmatched.map((each) =>
    ask(topics.unmatched, { facts: each.name, details: [describeUnmatched(each)] }),
  )
  const messages = [
    ...(inputs.settings.anyway ? ownerless.map(skip) : ownerless),
    ...results.flatMap((result) => result.findMessages()),
  ]
  return { all, unmatched, work, messages }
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
  readonly findMessages: () => Message[]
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
  const byAge = newestFirst(current, ownership)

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
      const challengeAttempt = bestChallengeAttempt(lab, candidates, report)
      const newest = { ...countedWork(lab, labSubmissions), challengeAttempt }
      if (newest.labSubmission === undefined || !isGradable(newest.labSubmission)) return newest
      const owners = ownership.owners.get(newest.labSubmission.submission) ?? []
      const versions = allowedVersions(newest.labSubmission, { candidates, owners }).map(firstCopyOf)
      const times = { versions, labTime, scoreAt, settings, findSubmitters }
      const timeDoubts = [...findTimeDoubts(times), ...findAssumptions(times)]
      const best = bestWork(newest, { candidates, owners, assess, max: inputs.findMaxPoints(lab) })
      return { ...best, versions, upload: firstCopyOf(best.labSubmission!), timeDoubts }
    })
    const own = { student, work, labSubmissions, untimed, labTime, unmatched, lateDays }
    const result = gradeStudent(inputs, own)
    const assessBest = (version: LabSubmission): number =>
      applyPenalty(inputs.findMaxPoints(version.lab), measure(version).penalty)
    const all = { ...own, labSubmissions: candidates, report, assess, assessBest, settings }
    return {
      grade: result,
      work,
      hasPenalty: () => candidates.some((each) => each.missing === undefined && measure(each).penalty > 0),
      findMessages: () => findLabMessages(result, all),
    }
  }
  return { students, unmatched, grade }
}

/** Without a roster, anyone who submitted work for any assignment is a student. */
function inferStudents(submissions: readonly string[], submitters: readonly string[]): Student[] {
  const ids = [...new Set([...submissions, ...submitters])].sort()
  return ids.map((id) => ({ ...studentWithId(id), submission: submissions.includes(id) ? id : '' }))
}
