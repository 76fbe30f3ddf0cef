import type { Context } from '../shared/context.ts'
import { indented, mark } from './show-task.ts'
import { questionsInWords } from '../grading/questions-in-words.ts'
import type { LabReport } from '../grading/report.ts'

/** A lab's points, and for each task its points and what is wrong. */
export function showReport({ out, plain }: Context, { lab, score, max, tasks, questions = [] }: LabReport): void {
  out.line(`${out.bold(lab)}  ${score} of ${max} points`)
  for (const task of tasks) {
    out.line(`${mark(task, out, plain)} ${task.title}  ${out.dim(`${task.score} of ${task.max}`)}`)
    if (task.message !== undefined) out.line(`${indented(task.message)}\n`)
  }
  if (questions.length > 0) out.line(`\n${questionsInWords(questions)}`)
}

/** What the marks rest on, in a line or two: instructors read on in the documentation. */
export function showIsolation({ out }: Context, { isolation, terms }: LabReport): void {
  const held = isolation.missing.length === 0 ? 'all that there is' : `without ${isolation.missing.join('; ')}`
  out.line(out.dim(`Judged in isolation (${held}), ${terms.seeds} networks${terms.key ? `, key ${terms.key}` : ''}.`))
}

/** Of several labs. */
export function showTotal({ out }: Context, reports: readonly LabReport[]): void {
  const sum = (pick: (report: LabReport) => number): number =>
    reports.reduce((total, report) => total + pick(report), 0)
  out.line(`${out.bold('total')}  ${sum(({ score }) => score)} of ${sum(({ max }) => max)} points`)
}
