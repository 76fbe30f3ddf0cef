import type { Isolation } from '../sandbox/isolation.ts'
import type { LabReport, Status, TaskReport, GradingConfig } from '../report.ts'
import { truncateText, safeLine, safeText } from '../../../shared/safe-text.ts'

/** A platform-independent test result. All of its text is sanitized. */
export interface Test {
  /** The task's title, prefixed with the lab ID if the report covers several labs. */
  readonly name: string
  readonly lab: string
  /** The task's ID in the manifest. */
  readonly id: string
  /** The task's one-based position in its lab, or 0 if it isn't in the manifest. */
  readonly number: number
  /** `unexpected` means that we got a verdict for a task that isn't in the manifest. */
  readonly status: Status | 'unexpected'
  readonly score: number
  readonly max: number
  /** The status on the first line, followed by the details of the failure. Empty if the task passed. */
  readonly message: string
  readonly isHidden: boolean
  /** Wall-clock time. */
  readonly seconds: number
}

/** The combined results of one or more labs. All of the text is sanitized. */
export interface ReportSummary {
  readonly score: number
  readonly max: number
  readonly tests: readonly Test[]
  /** The load error, if the same error prevented every test from running. */
  readonly loadError: string | undefined
  /** Explains which files were graded, if that isn't obvious. */
  readonly languageNote: string | undefined
  /** The submission's console output. */
  readonly output: string
  readonly measured: readonly { readonly name: string; readonly value: number }[]
  /** A multiline description of the sandbox's protections. */
  readonly isolation: string
  readonly terms: GradingConfig
  /** ISO 8601 in UTC. */
  readonly gradedAt: string
  /** Wall-clock time. */
  readonly seconds: number
}

/** Length limits for the text in a report, in UTF-16 code units. */
export interface LengthLimits {
  /** The limit for each test's message. Defaults to 8,000. */
  readonly message?: number
  /** The limit for all console output. Defaults to 20,000. */
  readonly output?: number
}

export const statusLabels = {
  passed: 'passed',
  failed: 'incorrect behavior',
  'timed-out': 'timed out',
  crashed: 'crashed',
  missing: 'missing',
  unexpected: 'not a task in this lab, so it earns no points',
} as const

/**
 * Flattens a submission's lab reports into one list of tests. A lab without tasks gets a failing placeholder, so the
 * list is never empty.
 */
export function summarizeReports(
  reports: readonly LabReport[],
  { message = 8000, output = 20_000 }: LengthLimits = {},
): ReportSummary {
  const [first] = reports
  if (first === undefined) throw new RangeError('reports is empty: grade at least one lab before writing a report')
  const hasSeveral = reports.length > 1
  // Platforms reject a test with an empty name.
  const label = (lab: string, text: string, length?: number): string => {
    const name = safeLine(text, length) || 'untitled'
    return hasSeveral ? `${lab}: ${name}` : name
  }
  const tests = reports.flatMap((report): Test[] => [
    ...report.tasks.map((task, i) => toTest(report.lab, task, i + 1, label(report.lab, task.title), message)),
    ...report.unexpected.map((id) => placeholderTest(report.lab, 'unexpected', id, label(report.lab, id))),
    ...(report.tasks.length > 0
      ? []
      : [placeholderTest(report.lab, 'missing', 'none', label(report.lab, 'no tasks were graded'))]),
  ])
  const printed = reports.map((report) => report.output).filter((text) => text !== '')
  const notes = reports.flatMap(({ lab, languageNote }) =>
    languageNote === undefined ? [] : label(lab, languageNote, 1000),
  )
  return {
    score: sum(reports.map((report) => report.score)),
    max: sum(reports.map((report) => report.max)),
    tests,
    loadError: findLoadError(tests),
    languageNote: notes.length === 0 ? undefined : notes.join('\n'),
    output: truncateText(safeText(printed.join('\n')), output),
    measured: reports.flatMap((report) =>
      report.measured.map(({ name, value }) => ({ name: label(report.lab, name), value })),
    ),
    isolation: describeIsolation(first.isolation),
    terms: first.terms,
    gradedAt: latestTime(reports.map((report) => report.gradedAt)),
    seconds: sum(reports.map((report) => report.seconds)),
  }
}

/** Lists the sandbox's active and unavailable protections, and the attacks that the sandbox doesn't stop. */
export function describeIsolation({ inForce, missing, doesNotHold }: Isolation): string {
  const line = (title: string, items: readonly string[]): string[] =>
    items.length === 0 ? [] : [`${title}: ${items.map((item) => safeLine(item)).join('; ')}`]
  return [
    ...line('Active protections', inForce.length === 0 ? ['none'] : inForce),
    ...line('Unavailable protections', missing),
    ...line('Not protected against', doesNotHold),
  ].join('\n')
}

function toTest(lab: string, task: TaskReport, number: number, name: string, length: number): Test {
  const { id, status, score, max, isHidden = false, seconds } = task
  const details = task.message === undefined ? '' : `\n${task.message}`
  const message = status === 'passed' ? '' : truncateText(safeText(`${statusLabels[status]}${details}`), length)
  return { name, lab, id, number, status, score, max, message, isHidden, seconds }
}

function placeholderTest(lab: string, status: 'unexpected' | 'missing', id: string, name: string): Test {
  const message = status === 'unexpected' ? statusLabels.unexpected : "missing\nthe lab's manifest has no tasks"
  return { name, lab, id: safeLine(id), number: 0, status, score: 0, max: 0, message, isHidden: false, seconds: 0 }
}

/** If the file is missing or fails to load, every task has the same message. */
function findLoadError(tests: readonly Test[]): string | undefined {
  const [first] = tests
  const isSame = tests.every(
    ({ status, message }) => (status === 'crashed' || status === 'missing') && message === first?.message,
  )
  return isSame ? first?.message : undefined
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

function latestTime(times: readonly string[]): string {
  return times.reduce((latest, time) => (time > latest ? time : latest))
}
