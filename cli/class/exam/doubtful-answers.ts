/** Asks about the exam answers that may have been typed in the wrong columns or rows, or that an excusal may ignore by mistake. */
import type { GradeRow } from '../grades/student-grade.ts'
import { ask, type Message, type Topic } from '../messages/message.ts'
import { displayName, type Student } from '../roster/student.ts'
import { findBreakdown, type ExamScore, type ScoredAssignment } from '../term/scored-assignment.ts'
import { isValidAnswer } from './grade-exam.ts'
import { findMisfits } from './misplaced-rows.ts'

const aboutRow = {
  fix: "Compare the row with the student's sheet, correct it, and grade again.",
  keep: 'If the row is right',
}

const topics = {
  columns: { ...aboutRow, kind: 'exam columns', text: 'These answers may be in the wrong columns.' },
  row: { ...aboutRow, kind: 'exam row', text: "These answers may be from another student's sheet." },
  excused: {
    kind: 'excused answers',
    text: 'These students are excused from the exam, but it has their answers.',
    fix: 'To count them, move the student from this exam\'s "excused" list to that of any exam that it replaces, and grade again.',
    keep: 'To keep the excusal',
    ignores: 'manual grades',
  },
} satisfies Record<string, Topic>

/** @param assignments in the order of the class file */
export function askAboutAnswers(assignments: readonly ScoredAssignment[], rows: readonly GradeRow[]): Message[] {
  const exams = assignments.filter(({ kind }) => kind === 'exam')
  return exams.flatMap((exam, i) => {
    const retakes = exams.slice(i + 1).filter((other) => isRetakeOf(other, exam))
    const answered = rows.flatMap(({ student }) => {
      const breakdown = findBreakdown(exam, student.id)
      return breakdown === undefined ? [] : { student, breakdown }
    })
    const misfits = findMisfits(answered.map(({ breakdown }) => breakdown.answers))
    return answered.flatMap(({ student, breakdown }, row) => {
      const { points, max, answers, why } = breakdown
      const toQuestion = (topic: Topic, detail: string): Message[] => {
        const facts = [answers.map(({ given }) => given), why]
        return [ask(topic, { subject: exam.name, student, grades: [exam.name], facts, details: [detail] })]
      }
      if (!countsFor(exam, student)) {
        const isReplaced = retakes.some((retake) => countsFor(retake, student))
        return isReplaced ? [] : toQuestion(topics.excused, `they would earn ${points} of ${max} points on the sheet`)
      }
      const invalid = describeInvalid(breakdown)
      if (invalid !== undefined) return toQuestion(topics.columns, invalid)
      const misfit = misfits[row]
      if (misfit === undefined) return []
      const other = displayName(answered[misfit.owner]!.student)
      return toQuestion(
        topics.row,
        `${misfit.ownFit} of ${answers.length} are right, but ${misfit.fit} on the key for ${other}`,
      )
    })
  })
}

function countsFor(exam: ScoredAssignment, { id }: Pick<Student, 'id'>): boolean {
  return findBreakdown(exam, id) !== undefined && exam.excused?.includes(id) !== true
}

/** A retake excuses students whose first exam counts. */
function isRetakeOf({ excused = [] }: ScoredAssignment, first: ScoredAssignment): boolean {
  return excused.some((id) => countsFor(first, { id }))
}

/** A single answer of the wrong kind is more likely the student's own slip. */
function describeInvalid({ answers }: ExamScore): string | undefined {
  const count = answers.filter((answer) => answer.given !== '' && !isValidAnswer(answer)).length
  if (count > 1) return `${count} answers are of the wrong kind`
  return answers.some(isValidAnswer) ? undefined : 'the row has "why" points, but no valid answer'
}
