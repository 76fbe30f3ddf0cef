import { csvRows, type CsvValue } from '../../shared/csv-cells.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Mark } from '../marks/mark.ts'
import { dayMillis } from '../roster/moments.ts'

/** Of a folder or a person: file systems take 255 bytes. */
const longestName = 300

/** The gradebook as a CSV file: one row for each student, one column for each lab and each of its tasks. */
export function gradebook(marks: readonly Mark[], manifests: readonly Manifest[]): string {
  const header = [
    ...[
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
    ],
    'submission',
    ...manifests.flatMap(({ id, tasks }) => [id, ...tasks.map((task) => `${id}/${task.id}`)]),
    ...['graded_at', 'seeds', 'key', 'grader', 'remarks'],
  ]
  return csvRows([header, ...marks.map((mark) => rowOf(mark, manifests))])
}

function rowOf(mark: Mark, manifests: readonly Manifest[]): CsvValue[] {
  const { student, score, max, points, penalty, late, handedIn, handedInFrom, submission, labs, parts, remarks } = mark
  const names = [student.id, student.name, student.email, student.group].map((name) => safeLine(name, longestName))
  const judged = labs.filter((lab) => lab !== null)
  const { terms } = judged[0] ?? {}
  return [
    ...[...names, score, max, points, penalty],
    Math.round((late / dayMillis) * 100) / 100,
    handedIn === null ? null : new Date(handedIn).toISOString(),
    handedInFrom,
    submission === null ? null : safeLine(submission, longestName),
    ...manifests.flatMap(({ tasks }, i) => {
      const lab = labs[i] ?? null
      return [parts[i]?.points, ...tasks.map(({ id }) => lab?.tasks.find((task) => task.id === id)?.score)]
    }),
    judged
      .map(({ gradedAt }) => gradedAt)
      .sort()
      .at(-1),
    ...[terms?.seeds, terms?.key, terms?.grader],
    remarks.join('; '),
  ]
}
