/** Compares the grades with those that other inputs would give. */
import { formatCount, formatNumber } from '../../shared/format.ts'
import { countedWork, type CountedWork } from '../grades/counted-work.ts'
import type { Review } from '../grades/reviews.ts'
import type { LabGrade, StudentGrade } from '../grades/student-grade.ts'
import type { Student } from '../roster/student.ts'
import type { LabAssignment } from './assignment.ts'
import type { GradedAssignment } from './lab-grades.ts'

interface Outcome {
  readonly grade: LabGrade
  readonly work: CountedWork
}

/** One student's lab, graded both ways. */
export interface Difference {
  readonly assignment: LabAssignment
  readonly student: Student
  readonly actual: Outcome
  readonly other: Outcome
  /** If late days would move to or from this lab, the other grades that would change with their late days. */
  readonly sideEffects?: readonly LabGrade[]
}

export interface Finding {
  readonly student: Student
  readonly lab: string
  /** For the student, without a final period. */
  readonly remark?: string
  readonly review?: Review
  /** What to list instead while one of the student's uploads is untimed. Default: `review`. */
  readonly whileUntimed?: readonly Review[]
}

/** Returns the labs whose score differs, or whose late days do, if that changes another score. */
export function findDifferences(actual: readonly GradedAssignment[], other: readonly GradedAssignment[]): Difference[] {
  const pairs = actual.flatMap(({ assignment, grades }, i) => {
    const otherGrades = new Map(other[i]!.grades.all.map(({ student, parts }) => [student.id, parts]))
    return grades.all.flatMap(({ student, parts }) =>
      parts.map((grade, lab): Difference => ({
        assignment,
        student,
        actual: { grade, work: grades.work!.get(student.id)![lab]! },
        // Without a roster, a student who has no upload has no row.
        other: {
          grade: otherGrades.get(student.id)?.[lab] ?? { ...grade, score: 0 },
          work: other[i]!.grades.work!.get(student.id)?.[lab] ?? countedWork(grade.lab, []),
        },
      })),
    )
  })
  const automatic = pairs.filter(({ actual: { grade } }) => grade.score !== null && grade.byHand === undefined)
  const moved = automatic.filter((pair) => changesScore(pair) && movesLateDays(pair))
  return automatic.flatMap((pair) => {
    const linked = movesLateDays(pair)
      ? moved.filter((each) => each !== pair && each.student.id === pair.student.id)
      : []
    return changesScore(pair) || linked.length > 0
      ? { ...pair, sideEffects: linked.map((each) => each.other.grade) }
      : []
  })
}

/** Returns text such as "65 points instead of 100". */
export function describeScores(difference: Difference): string {
  const { actual, other, sideEffects = [] } = difference
  const own = changesScore(difference)
    ? `${describeScore(other.grade)} instead of ${formatNumber(actual.grade.score!)}`
    : `the same ${describeScore(other.grade)}`
  const others = sideEffects.map((grade) => `${describeScore(grade)} in ${grade.lab}`)
  return others.length === 0 ? own : `${own}, and after moving late days, ${others.join(', ')}`
}

/** Work that has no report, because it's over a limit, earns nothing. */
export function describeScore({ score, isGraded }: LabGrade): string {
  return score === null && !isGraded ? 'no grade' : formatCount(score ?? 0, 'points')
}

export function withFindings({ assignment, grades }: GradedAssignment, findings: readonly Finding[]): GradedAssignment {
  const own = findings.filter(({ lab }) => assignment.labs.includes(lab))
  const byStudent = Map.groupBy(own, ({ student }) => student.id)
  const all = grades.all.map((grade): StudentGrade => {
    const added = byStudent.get(grade.student.id)?.flatMap(({ lab, remark }) => (remark ? `${lab}: ${remark}` : []))
    return { ...grade, remarks: [...grade.remarks, ...(added ?? [])] }
  })
  const isRepeated = ({ student, uploadIds = [] }: Review): boolean =>
    uploadIds.some((id) => byStudent.get(student.id)?.some(({ review }) => review?.uploadIds?.includes(id)))
  const found = own.flatMap(({ student, lab, review, whileUntimed }) => {
    const isUntimed = grades.reviews.some(
      (each) => each.needsTime && each.student.id === student.id && each.lab === lab,
    )
    if (isUntimed && whileUntimed !== undefined) return whileUntimed
    return review === undefined ? [] : [review]
  })
  const reviews = [...grades.reviews.filter((each) => !isRepeated(each)), ...found]
  return { assignment, grades: { ...grades, all, reviews } }
}

function changesScore({ actual, other }: Difference): boolean {
  return actual.grade.score !== (other.grade.score ?? 0)
}

function movesLateDays({ actual, other }: Difference): boolean {
  return actual.grade.lateDays !== other.grade.lateDays
}
