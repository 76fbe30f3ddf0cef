import { mean, sum } from '@peerlab/engine/measures'
import type { StudentGrade } from '../grades/student-grade.ts'
import type { LabReport, TaskReport } from '../../grading/report.ts'
import { readStoredDetails, type TaskFailureText } from '../../grading/failure-details.ts'
import type { ExamScore, GradedAnswer } from '../term/scored-assignment.ts'

/** How the class performed on one task. */
export interface ItemStatistics {
  readonly lab: string
  readonly task: string
  readonly title: string
  readonly max: number
  /** The number of submissions that were graded. */
  readonly graded: number
  readonly passed: number
  /** The mean points, from 0 to `max`. */
  readonly mean: number
  /**
   * The corrected item-total correlation (Nunnally and Bernstein 1994, "Psychometric Theory") between passing this task
   * and the points on the lab's other tasks, from -1 to 1. Because a task is pass/fail, this is a point-biserial correlation.
   * Null if all or none of the submissions passed, or if they all have the same points on the other tasks.
   */
  readonly discrimination: number | null
}

/** How the class performed on one kind of exam question. The counts are of questions, since a sheet can repeat a kind. */
export interface QuestionStatistics extends Pick<ItemStatistics, 'discrimination'> {
  readonly kind: GradedAnswer['kind']
  readonly asked: number
  readonly right: number
  readonly blank: number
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

export interface SubmissionReport {
  readonly submission: string
  readonly report: LabReport
}

/** Returns one row for each lab's work that counts. A group's work appears once, and missing work doesn't appear. */
export function countedReports(grades: readonly StudentGrade[], labs: readonly string[]): SubmissionReport[] {
  return labs.flatMap((_, i) => {
    const bySubmission = new Map<string, LabReport>()
    for (const grade of grades) {
      const report = grade.labs[i]
      if (report && grade.parts[i]!.isGraded) bySubmission.set(grade.sources[i] ?? grade.student.id, report)
    }
    return [...bySubmission].map(([submission, report]) => ({ submission, report }))
  })
}

/** Returns statistics for each task, over everyone who has a report for its lab. */
export function itemStatistics(rows: readonly SubmissionReport[]): ItemStatistics[] {
  const reports = rows.map((row) => row.report)
  return [...Map.groupBy(reports, ({ lab }) => lab).values()].flatMap(labStatistics)
}

function labStatistics(reports: readonly LabReport[]): ItemStatistics[] {
  const { lab, tasks } = reports[0]!
  return tasks.map(({ id, title, max }) => {
    const results = reports.map((report) => report.tasks.find((task) => task.id === id))
    const passes = results.map((task) => (task?.status === 'passed' ? 1 : 0))
    const scores = results.map((task) => task?.score ?? 0)
    const restScores = reports.map(({ score }, i) => score - scores[i]!)
    const passed = passes.filter((value) => value === 1).length
    return {
      lab,
      task: id,
      title,
      max,
      graded: reports.length,
      passed,
      mean: mean(scores),
      discrimination: correlation(passes, restScores),
    }
  })
}

/** Returns statistics for each kind of question. The why question doesn't count, because only some students get it. */
export function questionStatistics(scores: readonly ExamScore[]): QuestionStatistics[] {
  const results = scores.flatMap(({ answers }) => {
    const total = answers.filter(({ isCorrect }) => isCorrect).length
    return answers.map((answer) => ({ ...answer, rest: total - Number(answer.isCorrect) }))
  })
  const statistics = [...Map.groupBy(results, ({ kind }) => kind)].map(([kind, own]) => ({
    kind,
    asked: own.length,
    right: own.filter(({ isCorrect }) => isCorrect).length,
    blank: own.filter(({ given }) => given === '').length,
    discrimination: correlation(
      own.map(({ isCorrect }) => Number(isCorrect)),
      own.map(({ rest }) => rest),
    ),
  }))
  return statistics.sort((a, b) => (a.kind < b.kind ? -1 : 1))
}

/** Returns Pearson's correlation coefficient, or null if either variable is constant. */
export function correlation(xs: readonly number[], ys: readonly number[]): number | null {
  if (xs.every((x) => x === xs[0]) || ys.every((y) => y === ys[0])) return null
  const meanX = mean(xs)
  const meanY = mean(ys)
  const products = sum(xs.map((x, i) => (x - meanX) * (ys[i]! - meanY)))
  const squaresX = sum(xs.map((x) => (x - meanX) ** 2))
  const squaresY = sum(ys.map((y) => (y - meanY) ** 2))
  return Math.max(-1, Math.min(1, products / Math.sqrt(squaresX * squaresY)))
}

/** Groups failures by task and reason, most frequent first. */
export function failureGroups(rows: readonly SubmissionReport[]): FailureGroup[] {
  const groups = new Map<string, FailureGroup & { readonly submissions: string[] }>()
  for (const { submission, report } of rows) {
    const { lab, tasks } = report
    for (const task of distinctFailures(tasks)) {
      const { id, status } = task
      const reason = failureReason(task)
      const key = JSON.stringify([lab, id, status, reason])
      groups.getOrInsert(key, { lab, task: id, status, reason, submissions: [] }).submissions.push(submission)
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
