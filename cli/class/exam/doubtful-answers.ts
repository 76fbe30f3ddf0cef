/** Finds the exam answers that may have been typed in the wrong columns or rows, or that an excusal may ignore by mistake. */
import type { Review } from '../grades/reviews.ts'
import type { GradeRow } from '../grades/student-grade.ts'
import { displayName } from '../roster/student.ts'
import { findBreakdown, type ExamScore, type ScoredAssignment } from '../term/scored-assignment.ts'
import { review, sayOnce } from '../term/term-reviews.ts'
import { isValidAnswer } from './grade-exam.ts'
import { findMisfits } from './misplaced-rows.ts'

/** @param assignments in the order of the class file */
export function reviewAnswers(rows: readonly GradeRow[], assignments: readonly ScoredAssignment[]): Review[] {
  const exams = assignments.filter(({ kind }) => kind === 'exam')
  return exams.flatMap((exam, i) => {
    const retakes = exams.slice(i + 1).filter((other) => isRetakeOf(other, exam))
    const invalid: Review[] = []
    const ignored: Review[] = []
    for (const { student, parts } of rows) {
      const breakdown = findBreakdown(exam, student.id)
      if (breakdown === undefined) continue
      const part = parts.find(({ lab }) => lab === exam.name)!
      if (countsFor(exam, student.id)) {
        const reason = part.byHand === undefined ? describeInvalid(breakdown) : undefined
        if (reason !== undefined) invalid.push(review(student, part, reason))
      } else if (!retakes.some((retake) => countsFor(retake, student.id))) {
        const reasons = [
          'the exam has answers from this student, which would earn ' +
            `${breakdown.points} of ${breakdown.max} points on the sheet`,
          'to count them, move the student from this exam\'s "excused" list to that of any exam that it replaces',
          'otherwise, delete their row',
        ]
        ignored.push({ student, lab: exam.name, grade: part, reasons, isQuestion: false, isExcused: true })
      }
    }
    return [invalid, reviewMisplaced(rows, exam), ignored].flatMap((all) => sayOnce(all, rows.length / 2))
  })
}

function reviewMisplaced(rows: readonly GradeRow[], exam: ScoredAssignment): Review[] {
  const answered = rows.flatMap((row) => {
    const breakdown = findBreakdown(exam, row.student.id)
    return breakdown === undefined ? [] : { ...row, answers: breakdown.answers }
  })
  return findMisfits(answered.map(({ answers }) => answers)).flatMap((misfit, i) => {
    const { student, parts, answers } = answered[i]!
    const part = parts.find(({ lab }) => lab === exam.name)!
    if (misfit === undefined || part.byHand !== undefined || !countsFor(exam, student.id)) return []
    const reason =
      `the row has ${misfit.ownFit} of ${answers.length} answers right, but ${misfit.fit} on the key for ` +
      `${displayName(answered[misfit.owner]!.student)}, so check that it was typed from the right sheet`
    return review(student, part, reason)
  })
}

function countsFor(exam: ScoredAssignment, studentId: string): boolean {
  return findBreakdown(exam, studentId) !== undefined && exam.excused?.includes(studentId) !== true
}

/** A retake excuses students whose first exam counts. */
function isRetakeOf({ excused = [] }: ScoredAssignment, first: ScoredAssignment): boolean {
  return excused.some((id) => countsFor(first, id))
}

/** A single answer of the wrong kind is more likely the student's own slip. */
function describeInvalid({ answers }: ExamScore): string | undefined {
  const count = answers.filter((answer) => answer.given !== '' && !isValidAnswer(answer)).length
  if (count > 1) return `${count} answers are of the wrong kind, so check that they're in the right columns`
  return answers.some(isValidAnswer) ? undefined : 'the row has "why" points, but no valid answer'
}
