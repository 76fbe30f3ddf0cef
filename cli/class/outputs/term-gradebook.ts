import { safeLine } from '../../../shared/safe-text.ts'
import { csvRows } from '../../shared/csv-cells.ts'
import { roundToHundredths } from '../grades/points.ts'
import type { TermResults } from '../term/term-results.ts'

/** Returns the term's gradebook as CSV, with each student's weighted grade and their percentage for each assignment. */
export function termGradebookCsv({ assignments, students }: TermResults): string {
  const header = ['id', 'name', 'email', 'grade', 'graded_weight', ...assignments.map(({ name }) => name), 'remarks']
  const rows = students.map(({ student, grade, gradedWeight, assignments: own }) => [
    ...[student.id, student.name, student.email].map((text) => safeLine(text, 300)),
    grade,
    gradedWeight,
    ...own.map(({ percent }) => (percent === null ? null : roundToHundredths(percent))),
    own.flatMap(({ name, remarks }) => remarks.map((remark) => `${name}: ${remark}`)).join('; '),
  ])
  return csvRows([header, ...rows])
}
