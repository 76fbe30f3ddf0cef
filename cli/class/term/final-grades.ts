import type { ClassGrades, GradeInputs } from '../grades/compute-grades.ts'
import { roundToHundredths } from '../grades/points.ts'
import type { Review } from '../grades/reviews.ts'
import type { LabGrade, ManualGrade } from '../grades/student-grade.ts'
import type { PlatformExport } from '../outputs/platform-export.ts'
import type { Assignment, StoredTerm } from './assignment.ts'
import { combineGrades, gradeAssignments, type GradedAssignment } from './lab-grades.ts'
import type { AssignmentGrade, TermResults } from './term-results.ts'
import {
  mergeReviews,
  reviewAbsences,
  reviewDrops,
  reviewGroups,
  reviewOverrides,
  type GradeRow,
} from './term-reviews.ts'
import { weighGrades } from './weigh-grades.ts'

export interface FinalGrades {
  readonly assignments: readonly GradedAssignment[]
  /** The grades for all labs together, with the term's review list. */
  readonly grades: ClassGrades
  readonly term: TermResults
  /** The scores that the next run compares its own with. */
  readonly rows: readonly GradeRow[]
}

/** Computes every grade that the outputs show, and lists those that the instructor should review. */
export function finalGrades(stored: StoredTerm, report: GradeInputs['report'], platform: PlatformExport): FinalGrades {
  const final = gradeTerm(stored, report, platform)
  const automatic = gradeTerm({ ...stored, manualGrades: [] }, report)
  const previous = new Map(stored.history.students)
  const reviews = mergeReviews([
    ...final.grades.reviews,
    ...final.rows.flatMap((row, i) => [
      ...reviewDrops(row, previous.get(row.student.id)),
      ...reviewOverrides(row, automatic.rows[i]!),
      ...reviewAbsences(row, stored.assignments),
    ]),
    ...final.assignments.flatMap(reviewGroups),
  ])
  const relevant = reviews.filter((review) => !stored.assignments.some((assignment) => excuses(assignment, review)))
  return { ...final, grades: { ...final.grades, reviews: relevant } }
}

function excuses({ kind, name, labs, excused }: Assignment, { student, lab }: Review): boolean {
  if (!excused?.includes(student.id)) return false
  return kind === 'labs' ? labs.includes(lab) : name === lab
}

/** With a class file, each assignment has its own sheet for the platform. With flags, all labs share the last run's. */
function gradeTerm(stored: StoredTerm, report: GradeInputs['report'], platform?: PlatformExport): FinalGrades {
  const assignments = gradeAssignments(stored, report).map(({ assignment, grades }) => {
    const sheet = stored.terms.classFile === undefined ? undefined : assignment.terms.sheet
    return { assignment, grades: platform?.add(sheet, grades, assignment.name) ?? grades }
  })
  const combined = combineGrades(stored, assignments)
  const grades = platform?.add(stored.terms.sheet, combined) ?? combined
  const term = weighGrades(stored, grades.all, assignments)
  const rows = grades.all.map(({ student, score, parts }, i): GradeRow => {
    const { grade, assignments: own } = term.students[i]!
    const manualGrades = stored.manualGrades.filter((manual) => manual.student === student.id)
    const scored = own
      .filter((_, column) => term.assignments[column]!.kind !== 'labs')
      .map((each) => toLabGrade(each, manualGrades))
    return { student, score: term.isDeclared ? grade : score, parts: [...parts, ...scored] }
  })
  return { assignments, grades, term, rows }
}

/** Lets the review list and the history treat an exam or an imported grade like a lab. */
function toLabGrade({ name, score, max }: AssignmentGrade, manualGrades: readonly ManualGrade[]): LabGrade {
  return {
    lab: name,
    points: score,
    score: score === null ? null : roundToHundredths(score),
    max,
    isGraded: score !== null,
    byHand: manualGrades.find(({ lab }) => lab === name),
  }
}
