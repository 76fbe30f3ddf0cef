import { CliError } from '../shared/failure.ts'
import { formatNumber } from '../shared/format.ts'
import type { ClassSettings } from './grades/class-settings.ts'
import { measureLateness } from './grades/lateness.ts'
import type { StudentGrade } from './grades/student-grade.ts'
import { note, type Message } from './messages/message.ts'
import type { TimeProblem } from './roster/roster-times.ts'

type Settings = Pick<ClassSettings, 'due' | 'late' | 'timeZone' | 'owners' | 'rules'>

/**
 * Throws if a grade depends on a time, deadline, or status that we couldn't interpret. Not even --anyway skips this, because
 * there's no safe default. Otherwise, returns notes about the problems that don't matter.
 */
export function checkTimeProblems(
  problems: readonly TimeProblem[],
  grades: readonly StudentGrade[],
  settings: Settings,
): Message[] {
  const byStudent = new Map(grades.map((grade) => [grade.student.id, grade]))
  const unreadable = problems.filter(({ about }) => about !== 'zone')
  const blocking = unreadable.filter((problem) => {
    const grade = problem.student === undefined ? undefined : byStudent.get(problem.student)
    return problem.about === 'column'
      ? settings.late !== null
      : grade !== undefined && affects(problem, grade, grades, settings)
  })
  if (blocking.length > 0) {
    const { exitCode, fix } = blocking[0]!.failure
    throw new CliError(exitCode, summaryOf(blocking), fix)
  }
  // The note on a file's unread columns covers the rest.
  const unnamed = unreadable.filter(({ suspected }) => suspected === undefined)
  return [...Map.groupBy(unnamed, ({ about }) => about === 'status')].map(([isStatus, group]) =>
    note(`${summaryOf(group)} ${isStatus ? 'Grading continues without it.' : 'No grade depends on this.'}`),
  )
}

function affects(
  { about, candidates = [] }: TimeProblem,
  grade: StudentGrade,
  grades: readonly StudentGrade[],
  settings: Settings,
): boolean {
  const { student, submission, parts } = grade
  if (grade.isExcused || parts.every(({ byHand }) => byHand !== undefined)) return false
  if (about === 'status') {
    const getsZero = submission === null && parts.some(({ entered }) => entered === undefined)
    return settings.late !== null && (grade.penalty > 0 || getsZero)
  }
  // A student whose deadline hasn't passed gets no grade yet, rather than a zero.
  if (about === 'deadline') return settings.late !== null || submission === null
  if (submission === null) return false
  if (candidates.length > 0) {
    // Two times can both cost the maximum penalty, and still differ once late days move the deadline.
    const budgets = Array.from({ length: (settings.rules?.freeDays ?? 0) + 1 }, (_, days) => days)
    const listPenalties = (at: number): string =>
      budgets.map((days) => measureLateness(student, { at, from: 'platform' }, settings, days).penalty).join()
    return new Set(candidates.map(listPenalties)).size > 1
  }
  // Timestamps also determine which of a group's submissions is graded.
  const group = grades.flatMap((each) =>
    student.group !== '' && each.student.group === student.group ? each.student.id : [],
  )
  const ofGroup = (settings.owners ?? []).filter(([, ids]) => ids.some((id) => group.includes(id)))
  return settings.late !== null || ofGroup.length > 1
}

function summaryOf(problems: readonly TimeProblem[]): string {
  const [first, ...others] = new Set(problems.map(({ failure }) => failure.message))
  return others.length === 0 ? first! : `${first} (${formatNumber(others.length)} more like this.)`
}
