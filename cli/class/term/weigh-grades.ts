import { sum } from '@peerlab/engine/measures'
import { safeLine } from '../../../shared/safe-text.ts'
import { maxPoints, readManifestsFor } from '../../grading/lab/manifest.ts'
import { formatNumber } from '../../shared/format.ts'
import { roundToHundredths, totalPoints } from '../grades/points.ts'
import type { LabGrade, ManualGrade, StudentGrade } from '../grades/student-grade.ts'
import { studentDeadline, type Student } from '../roster/student.ts'
import type { Assignment, LabAssignment, ScoredAssignment, StoredTerm } from './assignment.ts'
import type { GradedAssignment } from './lab-grades.ts'
import type { AssignmentGrade, AssignmentSummary, TermGrade, TermResults } from './term-results.ts'

type Outcome = Omit<AssignmentGrade, 'name' | 'status' | 'percent' | 'max'>

/** Computes every student's grade for each assignment, and their weighted grade so far. */
export function weighGrades(
  term: StoredTerm,
  students: readonly StudentGrade[],
  graded: readonly GradedAssignment[],
): TermResults {
  const shown = term.assignments.filter((assignment) => assignment.kind !== 'labs' || assignment.isOmitted !== true)
  const columns = shown.map((assignment) => {
    const labGrades = graded.find((each) => each.assignment === assignment)?.grades.all
    const max = labGrades?.[0]?.max ?? findMax(assignment)
    const grades = students.map(({ student, parts }, i): AssignmentGrade => {
      const outcome =
        assignment.kind === 'labs'
          ? { ...labOutcome(assignment, student, labGrades?.[i]), score: sumLabs(parts, assignment) }
          : scoredOutcome(assignment, student, term.manualGrades)
      return withStatus({ ...outcome, name: assignment.name, max }, assignment, student)
    })
    return { summary: summarize(assignment, max), grades }
  })
  const assignments = columns.map(({ summary }) => summary)
  return {
    isDeclared: term.terms.classFile !== undefined,
    timeZone: term.terms.timeZone ?? 'UTC',
    assignments,
    students: students.map(({ student }, i) => {
      const row = columns.map(({ grades }) => grades[i]!)
      return weigh(student, row, assignments)
    }),
  }
}

/** Returns an assignment's maximum points. */
export function findMax(assignment: Assignment): number {
  if (assignment.kind !== 'labs') return assignment.max
  const manifests = readManifestsFor(assignment.labs)
  return sum(manifests.map((manifest) => maxPoints(manifest)))
}

function withStatus(
  grade: Omit<AssignmentGrade, 'status' | 'percent'>,
  { excused }: Assignment,
  student: Student,
): AssignmentGrade {
  const { score, max } = grade
  if (excused?.includes(student.id)) {
    return { ...grade, status: 'excused', score: null, percent: null, remarks: ['excused'] }
  }
  if (score === null) return { ...grade, status: 'pending', percent: null }
  return { ...grade, status: 'graded', percent: max === 0 ? null : (100 * score) / max }
}

function summarize(assignment: Assignment, max: number): AssignmentSummary {
  const { name, kind, labs, weight = max } = assignment
  if (kind !== 'labs') return { name, kind, labs, weight, due: null, late: null, isGraded: assignment.scores !== null }
  const { due, late, labs: counted } = assignment.terms
  const isGraded = counted.length > 0
  return { name, kind, labs: isGraded ? counted : labs, weight, due, late, isGraded }
}

function sumLabs(parts: readonly LabGrade[], { labs }: LabAssignment): number | null {
  const own = parts.filter(({ lab }) => labs.includes(lab))
  return own.length === 0 ? null : totalPoints(own.map(({ score }) => score))
}

function labOutcome(
  { terms }: LabAssignment,
  student: Student,
  grade: StudentGrade | undefined,
): Omit<Outcome, 'score'> {
  const row = grade?.student ?? terms.roster?.find(({ id }) => id === student.id) ?? student
  const { handedIn = null, penalty = 0, remarks = [] } = grade ?? {}
  return { deadline: studentDeadline(row, terms.due), submittedAt: handedIn, penalty, remarks }
}

function scoredOutcome(
  { name, scores }: ScoredAssignment,
  { id }: Student,
  manualGrades: readonly ManualGrade[],
): Outcome {
  const untimed = { deadline: null, submittedAt: null, penalty: 0 }
  const manual = manualGrades.find(({ student, lab }) => student === id && lab === name)
  if (manual !== undefined) {
    const remark = `manual grade of ${formatNumber(manual.points)} points: ${safeLine(manual.why, 500)}`
    return { ...untimed, score: manual.points, remarks: [remark] }
  }
  const score = scores?.find(({ student }) => student === id)
  if (score === undefined) return { ...untimed, score: null, remarks: scores === null ? [] : ['no grade yet'] }
  return { ...untimed, score: score.points, remarks: score.remarks ?? [] }
}

function weigh(
  student: Student,
  grades: readonly AssignmentGrade[],
  assignments: readonly AssignmentSummary[],
): TermGrade {
  let total = 0
  let gradedWeight = 0
  for (const [i, { percent }] of grades.entries()) {
    if (percent === null) continue
    total += assignments[i]!.weight * percent
    gradedWeight += assignments[i]!.weight
  }
  const grade = gradedWeight === 0 ? null : roundToHundredths(total / gradedWeight)
  return { student, assignments: grades, grade, gradedWeight: Number(gradedWeight.toPrecision(12)) }
}
