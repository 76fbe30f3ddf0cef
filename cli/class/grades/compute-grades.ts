import { platformEntries } from '../roster/lab-columns.ts'
import { studentWithId, type Student } from '../roster/student.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import { bestWork, countedWork, type VersionScore } from './counted-work.ts'
import { gradeStudent, type AssignmentInputs } from './grade-student.ts'
import { measureLateness } from './lateness.ts'
import { findOwnership, type UnmatchedSubmission } from './ownership.ts'
import { applyPenalty } from './points.ts'
import { findReviews, type Review } from './reviews.ts'
import type { StudentGrade } from './student-grade.ts'
import { labTimes, newestFirst, uploadOrder } from './upload-times.ts'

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

export interface GradeInputs extends AssignmentInputs {
  readonly labSubmissions: readonly LabSubmission[]
  /** The names of the submissions in all assignments. Without a roster, these are the students. */
  readonly submitters?: readonly string[]
}

/** Assigns each submission to its students and computes every student's grade for one assignment. */
export function computeGrades(inputs: GradeInputs): ClassGrades {
  const { terms, submitters = [], report } = inputs
  const current = inputs.labSubmissions.filter(({ supersededBy }) => supersededBy === undefined)
  const currentWork = Map.groupBy(current, ({ submission }) => submission)
  const earlierWork = Map.groupBy(inputs.labSubmissions, ({ supersededBy }) => supersededBy)
  const names = [...currentWork.keys()].sort()
  const students = terms.roster ?? inferStudents(names, submitters)
  const ownership = findOwnership(terms, names, students)
  const { unmatched } = ownership
  const labTime = labTimes(inputs.labSubmissions, ownership)
  const order = uploadOrder(current, ownership)
  const byAge = newestFirst(current, ownership)
  const entries = terms.sheet && platformEntries(terms.sheet, terms.labs)

  const all: StudentGrade[] = []
  const reviews: Review[] = []
  for (const student of students) {
    const uploads = ownership.owned.get(student.id)?.toSorted(byAge) ?? []
    const labSubmissions = uploads.flatMap((name) => currentWork.get(name)!)
    const earlier = uploads
      .flatMap((name) => earlierWork.get(name) ?? [])
      .sort((a, b) => (labTime(b).at ?? 0) - (labTime(a).at ?? 0))
    const candidates = [...labSubmissions, ...earlier]
    const assess = (version: LabSubmission): VersionScore => {
      const { late, penalty } = measureLateness(student, labTime(version), terms)
      const result = report(version.submission, version.lab)
      return { score: result && applyPenalty(result.score, penalty), lateMs: late }
    }
    const work = terms.labs.map((lab) => {
      const newest = countedWork(lab, labSubmissions, terms)
      const owners = ownership.owners.get(newest.labSubmission?.submission ?? '') ?? []
      return bestWork(newest, { candidates, owners, assess })
    })
    const entered = entries?.get(student.id) ?? []
    const grade = gradeStudent(inputs, { student, work, labSubmissions, labTime, order, unmatched, entered })
    all.push(grade)
    reviews.push(...findReviews(grade, { work, labSubmissions: candidates, unmatched, report, assess }))
  }
  const counted = new Set(all.map(({ submission }) => submission))
  return { all, unmatched, reviews, counted: names.filter((name) => counted.has(name)) }
}

/** Without a roster, anyone who submitted work for any assignment is a student. */
function inferStudents(submissions: readonly string[], submitters: readonly string[]): Student[] {
  const ids = [...new Set([...submissions, ...submitters])].sort()
  return ids.map((id) => ({ ...studentWithId(id), submission: submissions.includes(id) ? id : '' }))
}
