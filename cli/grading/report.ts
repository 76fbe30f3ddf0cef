import type { FailureDiagram, Measurement, SearchSummary } from '@peerlab/engine/judging'
import type { PredictionValues } from '../../course/labs/guesses.ts'
import type { QuizQuestion } from '../../course/labs/quiz.ts'
import type { Medal } from '../../course/labs/challenges.ts'
import { safeText, truncateText } from '../../shared/safe-text.ts'
import { readStoredDetails, type FailureDetails } from './failure-details.ts'
import type { Manifest } from './lab/manifest.ts'
import type { CompiledLanguage } from './languages/index.ts'
import { printable } from './printable.ts'
import type { Isolation } from './sandbox/isolation.ts'

/**
 * `failed` means incorrect behavior, and `crashed` means that the code threw or failed to load. `missing` means that a
 * file, an export, or a verdict is missing.
 */
export type Status = 'passed' | 'failed' | 'timed-out' | 'crashed' | 'missing'

export interface TaskVerdict {
  readonly task: string
  readonly status: Status
  /** The seed of the failing run. Omitted for hidden tests. */
  readonly seed?: number
  /** A link to the smallest failing run. Omitted for hidden tests. */
  readonly replay?: string
  /** A multiline description of the failure. It may quote student code, so never treat it as markup. */
  readonly message?: string
  readonly details?: FailureDetails
  /** Present if the submission asked for `diagrams` and a public check failed. */
  readonly diagram?: FailureDiagram
  /** Whether the failure occurred in a hidden test. */
  readonly isHidden?: boolean
  readonly measured?: readonly Measurement[]
  /** Only a `fuzzer-<seed>` task has this. */
  readonly search?: SearchSummary
  /** The wall-clock time spent grading the task. */
  readonly seconds?: number
}

export interface TaskReport {
  readonly id: string
  readonly title: string
  readonly tier: 'core' | 'stretch'
  readonly status: Status
  readonly score: number
  readonly max: number
  readonly seed?: number
  readonly replay?: string
  readonly message?: string
  /** For our own use. {@link toPublishedReport} removes it, and the diagram. */
  readonly details?: FailureDetails
  readonly diagram?: FailureDiagram
  readonly isHidden?: boolean
  readonly seconds: number
}

/** The grading configuration. Two reports are only comparable if they have the same configuration. */
export interface GradingConfig {
  /** The grader's version. */
  readonly grader: string
  /** Which tests were run. */
  readonly seeds: 'public' | 'public and hidden'
  /** A fingerprint of eight hex digits that identifies the instructor's key without revealing it. */
  readonly key?: string
}

/** The outcome of a lab's challenge, which never affects the lab's score. */
export interface ChallengeResult {
  /** The challenge's own ID. */
  readonly lab: string
  readonly medal: Medal | 'none'
  /** Why the next medal wasn't earned. It may quote student code, so treat it as plain text. */
  readonly message?: string
  /** Set if the code didn't load or run, to the reason why. */
  readonly notRun?: string
  /** Set if the grader itself failed, so that another try may earn a medal. */
  readonly isUngraded?: true
}

export interface LabReport {
  readonly lab: string
  readonly title: string
  readonly score: number
  readonly max: number
  /** Omitted for TypeScript. */
  readonly language?: CompiledLanguage
  /** Explains which files were graded, if that isn't obvious. */
  readonly languageNote?: string
  /** One entry per task, in manifest order. */
  readonly tasks: readonly TaskReport[]
  /** The IDs of graded tasks that aren't in the manifest. They earn no points. */
  readonly unexpected: readonly string[]
  /** Efficiency metrics from the tasks that passed. */
  readonly measured: readonly Measurement[]
  /** The start of the submission's console output in the public tests. Never treat it as markup. */
  readonly output: string
  /** Questions about a run of the code, with answers. Present only if they were requested. */
  readonly questions?: readonly QuizQuestion[]
  /** How the lab's predictions turn out with this code. Present only if they were requested. */
  readonly outcomes?: PredictionValues
  /** Present only if the student attempted the lab's challenge. */
  readonly challenge?: ChallengeResult
  readonly isolation: Isolation
  readonly terms: GradingConfig
  /** When grading finished, as an ISO 8601 timestamp in UTC. */
  readonly gradedAt: string
  /**
   * The wall-clock time spent grading. Only the `seconds` fields and `gradedAt` can change when a submission is
   * regraded.
   */
  readonly seconds: number
}

export type ReportMetadata = Pick<
  LabReport,
  'language' | 'languageNote' | 'output' | 'questions' | 'outcomes' | 'isolation' | 'terms' | 'gradedAt' | 'seconds'
>

/** Whether a stored report can be reused. */
export function isFinal(report: LabReport | undefined): report is LabReport {
  return report !== undefined && report.challenge?.isUngraded !== true
}

export function passedTasks({ tasks }: Pick<LabReport, 'tasks'>): string[] {
  return tasks.flatMap(({ id, status }) => (status === 'passed' ? id : []))
}

/**
 * Returns why the checks never saw the code's behavior: an export is missing, the code needs a global that the sandbox
 * lacks (such as Node's `Buffer`), or no task ran to its end.
 */
export function whyNotRun({ tasks }: Pick<LabReport, 'tasks'>): string | undefined {
  const hasRun = tasks.some(({ status, isHidden }) => status === 'passed' || status === 'failed' || isHidden === true)
  const task = hasRun ? tasks.find(needsMissingName) : tasks[0]
  return task && describeFailure(task)
}

function needsMissingName(task: TaskReport): boolean {
  return task.status === 'missing' || readStoredDetails(task).errorName === 'ReferenceError'
}

/** Summarizes a task's failure in one line. */
export function describeFailure(task: TaskReport): string {
  const text = safeText(readStoredDetails(task).explanation.happened ?? task.message ?? '')
  return truncateText(text.split('\n', 1)[0]!, 200) || task.status
}

/** Returns a report with only the documented fields, for JSON output. */
export function toPublishedReport<Report extends Pick<LabReport, 'tasks'>>(report: Report): Report {
  return { ...report, tasks: report.tasks.map(({ details: _details, diagram: _diagram, ...task }) => task) }
}

/**
 * The manifest determines the list of tasks. A task without a verdict is `missing`, and a verdict for an unknown task
 * earns no points.
 */
export function makeReport(
  { id, title, tasks }: Manifest,
  verdicts: readonly TaskVerdict[],
  metadata: ReportMetadata,
): LabReport {
  const verdictFor = (task: string): TaskVerdict =>
    verdicts.find((verdict) => verdict.task === task) ?? {
      task,
      status: 'missing',
      message: 'the grader returned no result for this task',
    }
  const reports = tasks.map(({ id: task, title: name, tier, points }): TaskReport => {
    const { task: _, measured: _measured, seconds = 0, message, ...verdict } = verdictFor(task)
    const score = verdict.status === 'passed' ? points : 0
    const messageField = message === undefined ? {} : { message: printable(message) }
    return { id: task, title: name, tier, ...verdict, ...messageField, score, max: points, seconds }
  })
  const sum = (pick: (task: TaskReport) => number): number => reports.reduce((total, task) => total + pick(task), 0)
  const known = new Set(tasks.map((task) => task.id))
  return {
    lab: id,
    title,
    score: sum(({ score }) => score),
    max: sum(({ max }) => max),
    tasks: reports,
    unexpected: verdicts.map(({ task }) => task).filter((task) => !known.has(task)),
    measured: tasks.flatMap(({ id: task }) => verdictFor(task).measured ?? []),
    ...metadata,
  }
}
