/** Compares the grades with those that other inputs would give. */
import { formatCount, formatNumber } from '../../shared/format.ts'
import { countedWork, type CountedWork } from '../grades/counted-work.ts'
import type { LabGrade, StudentGrade } from '../grades/student-grade.ts'
import type { Message } from '../messages/message.ts'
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
}

export interface Finding {
  readonly student: Student
  readonly lab: string
  /** For the student, without a final period. */
  readonly remark?: string
  readonly message?: Message
  /** Set if an untimed upload would explain the difference. */
  readonly mayBeTooLow?: boolean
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
  const moved = new Set(
    automatic.filter((pair) => changesScore(pair) && movesLateDays(pair)).map(({ student }) => student.id),
  )
  return automatic.filter((pair) => changesScore(pair) || (movesLateDays(pair) && moved.has(pair.student.id)))
}

/** Returns text such as "65 points instead of 100". */
export function describeScores(difference: Difference): string {
  const { actual, other } = difference
  if (!changesScore(difference))
    return `the same ${describeScore(other.grade)}, but move late days that change another score`
  return `${describeScore(other.grade)} instead of ${formatNumber(actual.grade.score!)}`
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
  const asked = Map.groupBy(grades.messages, ({ student }) => student?.id)
  const found = own.flatMap(({ student, lab, message, mayBeTooLow }) => {
    if (message === undefined) return []
    const questions = asked.get(student.id)?.map(({ question, skipped }) => question ?? skipped)
    const isUntimed = questions?.some((each) => each?.kind === 'untimed' && each.grades.includes(lab))
    // The upload that counts may be an honest student's only on-time work, so we don't offer to withdraw it.
    if (isUntimed) return mayBeTooLow ? [] : { ...message, subject: assignment.name, withdraw: undefined }
    return { ...message, subject: assignment.name }
  })
  const isRepeated = ({ student, question }: Message): boolean =>
    question?.kind === 'stale' &&
    found.some((each) => each.student!.id === student!.id && each.question?.grades[0] === question.grades[0])
  return {
    assignment,
    grades: { ...grades, all, messages: [...grades.messages.filter((each) => !isRepeated(each)), ...found] },
  }
}

function changesScore({ actual, other }: Difference): boolean {
  return actual.grade.score !== (other.grade.score ?? 0)
}

function movesLateDays({ actual, other }: Difference): boolean {
  return actual.grade.lateDays !== other.grade.lateDays
}
