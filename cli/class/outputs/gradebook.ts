import { csvRows, type CsvValue } from '../../shared/csv-cells.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { hasTotal, isSkipped, type StudentGrade } from '../grades/student-grade.ts'
import { dayMs } from '../roster/timestamps.ts'
import { attemptedChallenges, medalFor } from './medals.ts'
import { maxNameLength } from './student-report.ts'

/** Returns the gradebook as CSV, with a row for each student and a column for each lab and task. */
export function gradebookCsv(grades: readonly StudentGrade[], manifests: readonly Manifest[]): string {
  const challenges = attemptedChallenges(grades)
  const header = [
    'id',
    'name',
    'email',
    'group',
    'score',
    'max',
    'points',
    'penalty',
    'days_late',
    'handed_in',
    'handed_in_from',
    'submission',
    ...manifests.flatMap(({ id, tasks }) => [id, ...tasks.map((task) => `${id}/${task.id}`)]),
    ...['graded_at', 'seeds', 'key', 'grader', 'remarks'],
    // The challenge columns come last so that the other columns keep their positions.
    ...challenges,
  ]
  return csvRows([
    header,
    ...grades.map((grade) => [...rowOf(grade, manifests), ...challenges.map((id) => medalFor(grade, id))]),
  ])
}

/** Rounds to two decimal places, but never down to a whole number, because the penalty counts a started day in full. */
function daysLate(lateMs: number): number {
  const days = lateMs / dayMs
  const fewestHundredths = days === 0 ? 0 : (Math.ceil(days) - 1) * 100 + 1
  return Math.max(Math.round(days * 100), fewestHundredths) / 100
}

function rowOf(grade: StudentGrade, manifests: readonly Manifest[]): CsvValue[] {
  const { student, score, max, points, penalty, late, handedIn, handedInFrom, submission, labs, parts, remarks } = grade
  const names = [student.id, student.name, student.email, student.group].map((name) => safeLine(name, maxNameLength))
  const reports = labs.filter((lab) => lab !== null)
  const { terms } = reports[0] ?? {}
  return [
    ...names,
    ...(hasTotal(parts) ? [score, max, points] : [null, null, null]),
    penalty,
    daysLate(late),
    handedIn === null ? null : new Date(handedIn).toISOString(),
    handedInFrom,
    submission === null ? null : safeLine(submission, maxNameLength),
    ...manifests.flatMap(({ tasks }, i) => {
      // Zeros for the tasks of a lab that has no grade yet would look like a result.
      const points = parts[i] && isSkipped(parts[i]) ? null : parts[i]?.points
      const lab = points === null ? null : labs[i]
      return [points, ...tasks.map(({ id }) => lab?.tasks.find((task) => task.id === id)?.score)]
    }),
    reports
      .map(({ gradedAt }) => gradedAt)
      .sort()
      .at(-1),
    ...[terms?.seeds, terms?.key, terms?.grader],
    remarks.join('; '),
  ]
}
