import { reviewAnswers } from '../exam/doubtful-answers.ts'
import type { ClassGrades, GradeInputs } from '../grades/compute-grades.ts'
import type { Review } from '../grades/reviews.ts'
import type { GradeRow, LabGrade, ManualGrade } from '../grades/student-grade.ts'
import type { StudentHistory } from '../history/history.ts'
import { listUploadRows, type UploadRow } from '../history/upload-rows.ts'
import type { PlatformExport } from '../outputs/platform-export.ts'
import { scoredAssignments, type Assignment, type StoredTerm } from './assignment.ts'
import { compareExtensions } from './disputed-extensions.ts'
import { listDoubts } from './doubts.ts'
import { compareWithFiles } from './files-alone.ts'
import { withFindings } from './grade-differences.ts'
import { codeReportFinder, combineGrades, gradeAssignments, type GradedAssignment } from './lab-grades.ts'
import { gradeScored, withoutScores, type GradedScores } from './scored-grades.ts'
import type { SettleGrade } from './spend-late-days.ts'
import type { AssignmentGrade, TermResults } from './term-results.ts'
import {
  groupReviews,
  mergeReviews,
  reviewAbsences,
  reviewConflicts,
  reviewDecreases,
  reviewGroups,
  reviewOverrides,
  sayOnce,
  trackTimeReviews,
} from './term-reviews.ts'
import { weighGrades } from './weigh-grades.ts'

export interface FinalGrades {
  readonly assignments: readonly GradedAssignment[]
  /** The exams and imported assignments that have grades. */
  readonly scored: readonly GradedScores[]
  /** The grades for all labs together, with the term's review list. */
  readonly grades: ClassGrades
  readonly term: TermResults
  /** The scores that the next run compares its own with. */
  readonly rows: readonly GradeRow[]
  /** By student ID. */
  readonly timeReviews?: ReadonlyMap<string, StudentHistory['timeReviews']>
  readonly uploadRows?: readonly UploadRow[]
}

/** Computes every grade that the outputs show, and lists those that the instructor should review. */
export function finalGrades(stored: StoredTerm, report: GradeInputs['report'], platform: PlatformExport): FinalGrades {
  const final = exportGrades(stored, report, platform, gradeAndCompare)
  const automatic = gradeTerm({ ...stored, manualGrades: [] }, report)
  const previous = new Map(stored.history.students)
  const reviews = [
    ...final.grades.reviews,
    ...final.rows.flatMap((row, i) => [
      ...reviewDecreases(row, previous.get(row.student.id), final.term),
      ...reviewOverrides(row, automatic.rows[i]!),
      ...reviewAbsences(row, stored.assignments),
      ...reviewConflicts(row, scoredAssignments(stored)),
    ]),
    ...final.assignments.flatMap(reviewGroups),
  ]
  const unexcused = reviews.filter((each) => !stored.assignments.some((assignment) => excuses(assignment, each)))
  const byDoubt = Map.groupBy(unexcused, (each) => each.shared?.key ?? each)
  const relevant = [
    ...[...byDoubt.values()].flatMap((all) => sayOnce(all, all[0]!.shared?.hasOwnFix ? final.rows.length / 2 : 0)),
    ...reviewAnswers(final.rows, scoredAssignments(stored)),
  ]
  const timeReviews = new Map(
    final.grades.all.map((row) => [row.student.id, trackTimeReviews(row, relevant, previous.get(row.student.id))]),
  )
  const isListed = ({ student, timeKey }: Review): boolean =>
    !timeKey || timeReviews.get(student.id)?.[timeKey] === true
  const byGrade = groupReviews(relevant)
  const listed = byGrade.filter((all) => all.some(isListed)).map(mergeReviews)
  const earlierReviews = byGrade.filter((all) => !all.some(isListed)).map(mergeReviews)
  const reportOn = codeReportFinder(stored, report)
  const uploadRows = final.assignments.flatMap((each) => listUploadRows(stored, each, reportOn))
  const doubts = listDoubts(stored, final.assignments)
  const grades = { ...final.grades, reviews: listed, earlierReviews, doubts, platformDoubts: platform.doubts }
  return { ...final, timeReviews, uploadRows, grades }
}

/** Like {@link gradeAssignments}, but also says which grades another reading of the instructor's files would change. */
function gradeAndCompare(term: StoredTerm, report: GradeInputs['report'], settle?: SettleGrade): GradedAssignment[] {
  const graded = gradeAssignments(term, report, settle)
  const findings = [
    ...compareWithFiles(term, graded, report, settle),
    ...compareExtensions(term, graded, (other) => gradeAssignments(other, report, settle)),
  ]
  return graded.map((each) => withFindings(each, findings))
}

function gradeAllScored(term: StoredTerm): GradedScores[] {
  return scoredAssignments(term)
    .map((assignment) => ({ assignment, grades: gradeScored(assignment, term) }))
    .filter(({ assignment, grades }) => assignment.scores !== null || grades.some(({ score }) => score !== null))
}

/** Exams and imported grades go to the platform first, because an edit there can change the best use of late days. */
export function exportGrades(
  term: StoredTerm,
  report: GradeInputs['report'],
  platform: PlatformExport,
  gradeLabs = gradeAssignments,
): FinalGrades {
  const edited = new Map<Assignment, Assignment>(
    gradeAllScored(term).map((each) => [
      each.assignment,
      { ...each.assignment, platformEdits: platform.addScores(each) },
    ]),
  )
  const withEdits = { ...term, assignments: term.assignments.map((each) => edited.get(each) ?? each) }
  const final = gradeTerm(withEdits, report, platform, gradeLabs)
  if (final.term.hasTermGrade) platform.addTerm(term.settings.sheet, final.term, term.history.letterScales)
  for (const assignment of final.term.hasTermGrade ? term.assignments : []) {
    const { kind, name, labs } = assignment
    if (kind === 'labs' ? assignment.settings.labs.length > 0 : edited.has(assignment) || assignment.mightBe) continue
    const grades = final.rows.map(({ student }) => withoutScores(student, kind === 'labs' ? labs : [name]))
    platform.addUngraded(kind === 'labs' ? assignment.settings.sheet : assignment.sheet, name, grades)
  }
  return { ...final, scored: gradeAllScored(withEdits) }
}

function excuses({ kind, name, labs, excused }: Assignment, { student, lab }: Review): boolean {
  if (!excused?.includes(student.id)) return false
  return kind === 'labs' ? labs.includes(lab) : name === lab
}

/** The class's sheet for the platform takes the term grade. If there's none, it takes all the labs instead. */
function gradeTerm(
  stored: StoredTerm,
  report: GradeInputs['report'],
  platform?: PlatformExport,
  gradeLabs = gradeAssignments,
): Omit<FinalGrades, 'scored'> {
  const settle: SettleGrade = ({ settings }, grade) => platform?.preview(settings.sheet, grade) ?? grade
  const { hasTermGrade } = stored.settings
  const assignments = gradeLabs(stored, report, settle).map(({ assignment, grades }) => {
    const sheet = hasTermGrade ? assignment.settings.sheet : undefined
    return { assignment, grades: platform?.add(sheet, grades, assignment.name, assignment.excused) ?? grades }
  })
  const combined = combineGrades(stored, assignments)
  const sharedSheet = hasTermGrade ? undefined : stored.settings.sheet
  const grades = platform?.add(sharedSheet, combined) ?? combined
  const term = weighGrades(stored, grades.all, assignments)
  const rows = grades.all.map(({ student, score, parts }, i): GradeRow => {
    const { grade, assignments: own } = term.students[i]!
    const manualGrades = stored.manualGrades.filter((manual) => manual.student === student.id)
    const scored = own
      .filter((_, column) => term.assignments[column]!.kind !== 'labs')
      .map((each) => toLabGrade(each, manualGrades))
    return { student, score: term.hasTermGrade ? grade : score, parts: [...parts, ...scored] }
  })
  return { assignments, grades, term, rows }
}

/** Lets the review list and the history treat an exam or an imported grade like a lab. */
function toLabGrade({ name, score, max }: AssignmentGrade, manualGrades: readonly ManualGrade[]): LabGrade {
  const byHand = manualGrades.find(({ lab }) => lab === name)
  return { lab: name, points: score, score, max, isGraded: score !== null, byHand }
}
