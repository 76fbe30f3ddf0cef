/** Finds the grades that went down, that are lower than the student's work earns, or that differ within a group. */
import { formatNumber } from '../../shared/format.ts'
import type { Review } from '../grades/reviews.ts'
import type { LabGrade, StudentGrade } from '../grades/student-grade.ts'
import type { StudentHistory } from '../history/history.ts'
import { displayName, type Student } from '../roster/student.ts'
import type { Assignment } from './assignment.ts'
import type { GradedAssignment } from './lab-grades.ts'

/** A student's total, and their grade for each lab, exam, and imported assignment. */
export type GradeRow = Pick<StudentGrade, 'student' | 'score' | 'parts'>

function review(student: Student, grade: LabGrade, reason: string): Review {
  return { student, lab: grade.lab, grade, reasons: [reason], isQuestion: false }
}

/**
 * Returns the previous score of each grade that went down. A drop is remembered until one of the student's grades
 * changes again or is set manually, so that repeating a command doesn't take it off the list.
 */
export function findDrops({ parts }: GradeRow, before: StudentHistory | undefined): Record<string, number> {
  const isRepeat = parts.every(({ lab, score }) => before?.labScores[lab] === score)
  const drops: Record<string, number> = {}
  for (const { lab, score, byHand } of parts) {
    const last = before?.labScores[lab]
    // A grade can be withheld for a while, and then come back lower.
    const remembered = last === null || (isRepeat && byHand === undefined) ? before?.loweredFrom?.[lab] : undefined
    const previous = remembered ?? last ?? 0
    if ((score ?? 0) < previous) drops[lab] = previous
  }
  return drops
}

export function reviewDrops(row: GradeRow, before: StudentHistory | undefined): Review[] {
  const drops = new Map(Object.entries(findDrops(row, before)))
  return row.parts
    .filter(({ lab, score }) => score !== null && drops.has(lab))
    .map((part) => review(row.student, part, `the grade went down from ${formatNumber(drops.get(part.lab)!)}`))
}

/** @param automatic the same student's grades without manual grades and the platform's */
export function reviewOverrides({ student, parts }: GradeRow, automatic: GradeRow): Review[] {
  return parts.flatMap((part) => {
    const earned = automatic.parts.find(({ lab }) => lab === part.lab)?.score ?? 0
    if (part.score === null || part.score >= earned) return []
    return review(student, part, `the grade was set by hand, but the stored work earns ${formatNumber(earned)} points`)
  })
}

export function reviewAbsences({ student, parts }: GradeRow, assignments: readonly Assignment[]): Review[] {
  const missed = assignments.filter(
    (each) => each.kind === 'exam' && each.scores?.some((score) => score.student === student.id && score.isAbsent),
  )
  return parts
    .filter(
      ({ lab, score, byHand }) => score !== null && byHand === undefined && missed.some(({ name }) => name === lab),
    )
    .map((part) => review(student, part, 'the exam has no answers from this student'))
}

export function reviewGroups({ grades }: GradedAssignment): Review[] {
  const groups = Map.groupBy(grades.all, ({ student }) => student.group)
  groups.delete('')
  return [...groups.values()].flatMap((members) => members.flatMap((member) => reviewMember(member, members)))
}

function reviewMember({ student, parts }: StudentGrade, members: readonly StudentGrade[]): Review[] {
  return parts.flatMap((part, i) => {
    const { score } = part
    if (score === null) return []
    const better = members.find((member) => (member.parts[i]!.score ?? 0) > score)
    if (better === undefined) return []
    const name = displayName(better.student)
    const points = formatNumber(better.parts[i]!.score!)
    return review(student, part, `${name}, who is also in group ${student.group}, has ${points} points`)
  })
}

/** Joins the reviews of each grade into one. */
export function mergeReviews(reviews: readonly Review[]): Review[] {
  const byGrade = Map.groupBy(reviews, ({ student, lab }) => JSON.stringify([student.id, lab]))
  return [...byGrade.values()].map((all) => ({
    ...all[0]!,
    reasons: all.flatMap(({ reasons }) => reasons),
    isQuestion: all.some(({ isQuestion }) => isQuestion),
  }))
}
