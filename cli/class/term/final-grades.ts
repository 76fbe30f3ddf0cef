import { roundToHundredths, type ClassGrades, type GradeInputs } from '../grades/compute-grades.ts'
import type { Review } from '../grades/reviews.ts'
import type { LabGrade } from '../grades/student-grade.ts'
import type { PlatformExport } from '../outputs/platform-export.ts'
import type { StoredTerm } from './assignment.ts'
import { combineGrades, gradeAssignments, type GradedAssignment } from './lab-grades.ts'
import type { TermResults } from './term-results.ts'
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
  const isExcused = ({ student, lab }: Review): boolean =>
    stored.assignments.some(
      ({ kind, name, labs, excused }) =>
        excused?.includes(student.id) && (kind === 'labs' ? labs.includes(lab) : name === lab),
    )
  return { ...final, grades: { ...final.grades, reviews: reviews.filter((review) => !isExcused(review)) } }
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
    const scored = own
      .filter((_, column) => term.assignments[column]!.kind !== 'labs')
      .map(({ name, score: points, max }): LabGrade => {
        const byHand = stored.manualGrades.find((manual) => manual.student === student.id && manual.lab === name)
        const rounded = points === null ? null : roundToHundredths(points)
        return { lab: name, points, score: rounded, max, isGraded: points !== null, ...(byHand && { byHand }) }
      })
    return { student, score: term.isDeclared ? grade : score, parts: [...parts, ...scored] }
  })
  return { assignments, grades, term, rows }
}
