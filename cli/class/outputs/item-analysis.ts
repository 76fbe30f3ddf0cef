import type { LabReport, TaskReport } from '../../grading/report.ts'
import { readStoredDetails, type TaskFailureText } from '../../grading/failure-details.ts'

/** How the class performed on one task. */
export interface ItemStatistics {
  readonly lab: string
  readonly task: string
  readonly title: string
  readonly max: number
  /** The number of submissions that were graded. */
  readonly graded: number
  readonly passed: number
  /**
   * The fraction of submissions that passed, also known as the difficulty index. Null if no submissions were graded.
   */
  readonly share: number | null
  /** The mean points, from 0 to `max`. Null if no submissions were graded. */
  readonly mean: number | null
  /**
   * The corrected item-total correlation (Nunnally and Bernstein 1994, "Psychometric Theory") between passing this task
   * and the points on all other tasks, from -1 to 1. Because a task is pass/fail, this is a point-biserial correlation.
   * Null if all or none of the submissions passed, or if they all have the same points on the other tasks.
   */
  readonly discrimination: number | null
}

/** Submissions that failed in the same way. */
export interface FailureGroup {
  readonly lab: string
  /** Null if every task in the lab failed for the same reason, such as a file that doesn't load. */
  readonly task: string | null
  readonly status: TaskReport['status']
  /** The check that failed, or else the first line of the error with its numbers masked. */
  readonly reason: string
  readonly submissions: readonly string[]
}

export interface SubmissionReports {
  readonly submission: string
  readonly reports: readonly LabReport[]
}

/** Returns statistics for each task, in report order. Every row must have a report for every lab. */
export function itemStatistics(rows: readonly SubmissionReports[]): ItemStatistics[] {
  const [first] = rows
  if (first === undefined) return []
  const totals = rows.map(({ reports }) => reports.reduce((sum, { score }) => sum + score, 0))
  return first.reports.flatMap(({ lab, tasks }, labNumber) =>
    tasks.map(({ id, title, max }, taskNumber) => {
      const items = rows.map(({ reports }) => reports[labNumber]!.tasks[taskNumber]!)
      const passes = items.map(({ status }) => (status === 'passed' ? 1 : 0))
      const passed = passes.filter((value) => value === 1).length
      const restScores = items.map(({ score }, i) => totals[i]! - score)
      return {
        lab,
        task: id,
        title,
        max,
        graded: rows.length,
        passed,
        share: passed / rows.length,
        mean: items.reduce((sum, { score }) => sum + score, 0) / rows.length,
        discrimination: correlation(passes, restScores),
      }
    }),
  )
}

/** Returns Pearson's correlation coefficient, or null if either variable is constant. */
export function correlation(xs: readonly number[], ys: readonly number[]): number | null {
  const n = xs.length
  const [meanX, meanY] = [xs, ys].map((each) => each.reduce((sum, value) => sum + value, 0) / n) as [number, number]
  if (xs.every((x) => x === xs[0]) || ys.every((y) => y === ys[0])) return null
  let [products, squaresX, squaresY] = [0, 0, 0]
  for (let i = 0; i < n; i++) {
    const [x, y] = [xs[i]! - meanX, ys[i]! - meanY]
    products += x * y
    squaresX += x * x
    squaresY += y * y
  }
  return Math.max(-1, Math.min(1, products / Math.sqrt(squaresX * squaresY)))
}

/** Groups failures by task and reason, most frequent first. */
export function failureGroups(rows: readonly SubmissionReports[]): FailureGroup[] {
  const groups = new Map<string, FailureGroup & { readonly submissions: string[] }>()
  for (const { submission, reports } of rows) {
    for (const { lab, tasks } of reports) {
      for (const task of distinctFailures(tasks)) {
        const { id, status } = task
        const reason = failureReason(task)
        const key = JSON.stringify([lab, id, status, reason])
        const group = groups.get(key)
        if (group === undefined) groups.set(key, { lab, task: id, status, reason, submissions: [submission] })
        else group.submissions.push(submission)
      }
    }
  }
  return [...groups.values()].sort((a, b) => b.submissions.length - a.submissions.length)
}

interface Failed extends Pick<TaskReport, 'status' | 'message'> {
  readonly id: string | null
}

function distinctFailures(tasks: readonly TaskReport[]): readonly Failed[] {
  const [first, ...others] = tasks
  const allIdentical =
    others.length > 0 && others.every(({ status, message }) => status === first!.status && message === first!.message)
  if (allIdentical && first!.status !== 'passed') return [{ ...first!, id: null }]
  return tasks.filter(({ status }) => status !== 'passed')
}

const maxReasonLength = 200

/**
 * Failed checks are grouped by their property, and other errors by their first line, ignoring numbers.
 */
function failureReason(task: TaskFailureText): string {
  const [line = ''] = (task.message ?? '').split('\n', 1)
  const { property } = readStoredDetails(task).explanation
  return (property ?? line.replace(/\d+(?:\.\d+)?/g, '#')).slice(0, maxReasonLength)
}
