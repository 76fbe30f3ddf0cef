import type { FailingRun, SearchProgress, SearchRun } from '@peerlab/engine/judging'
import { namesIn } from '../../shared/list-files.ts'
import type { PredictionValues } from '../../course/labs/guesses.ts'
import type { QuizQuestion } from '../../course/labs/quiz.ts'
import type { Manifest } from './lab/manifest.ts'
import { listFiles } from './languages/language.ts'
import {
  languageOfFile,
  languagesOf,
  mainFileOf,
  workFileOf,
  type Detection,
  type Language,
} from './languages/index.ts'
import { maxOutputChars, printable } from './printable.ts'
import type { TaskVerdict } from './report.ts'

export interface Submission {
  /** A lab directory. To find the lab's files in an upload, see `submission/choose-work.ts`. */
  readonly folder: string
  /** The language to grade. By default, it's the one that the student has worked in. */
  readonly language?: Language | undefined
  /** The tasks to grade. Defaults to every task in the manifest. */
  readonly tasks?: readonly string[]
  /** For a lab with `assignsSeed`, the only seeds that earn points. By default, any seed does. */
  readonly assignedSeeds?: readonly number[] | undefined
  /** A task to grade first because the student is waiting for it. The order doesn't affect the report. */
  readonly first?: string | undefined
  /**
   * For watch mode. If a task hits a time limit or another limit that ends its sandbox, it fails and later tasks are
   * skipped. By default, hitting a time limit produces no grade.
   */
  readonly stopOnSandboxLoss?: boolean
  /** Called with each verdict as soon as it's available. */
  readonly onVerdict?: (verdict: TaskVerdict) => void
  /** Called after each run of a `fuzzer-<seed>` task. */
  readonly onSearchProgress?: (progress: SearchProgress) => void
  /** Makes a `fuzzer-<seed>` task check only this run. */
  readonly replay?: SearchRun | undefined
  /** Adds a `diagram` to the failures that `onVerdict` receives, which costs one more run each. */
  readonly diagrams?: boolean
  /** For the debugger. Receives each task's smallest failing run, or its last run if it passes. Hidden tests are left out. */
  readonly onRun?: (task: string, run: FailingRun) => void
  /** Whether to also generate questions about a run of the code. The run's seed depends on the code. */
  readonly questions?: boolean
  /** Whether to also settle the lab's predictions. */
  readonly predictions?: boolean
  /** Cancels grading. Tasks without a verdict are reported as missing. */
  readonly signal?: AbortSignal
  /** The CPU time limit per sandbox call, in ms. Exceeding it twice produces no grade. Defaults to 10 s. */
  readonly timeout?: number
  /**
   * The time limit for all tasks, in ms, which each sandbox call extends by 50 ms. Exceeding it produces no grade.
   * Defaults to 5 minutes.
   */
  readonly totalTimeout?: number
}

/** The key for output that's printed while the file loads, before any task runs. */
const loadPhase = ''

/**
 * Tracks the task queue and the results for one submission. The results don't depend on which runner grades a task, or
 * on the order in which tasks finish.
 */
export class GradingJob<Runner extends { kill: () => void }> {
  readonly manifest: Manifest
  readonly submission: Submission
  readonly tasks: readonly string[]
  readonly folder: string
  readonly startedAt = performance.now()
  /** Aborts when the caller cancels or the grader itself fails. */
  readonly signal: AbortSignal
  /** Undefined until the files have been read. */
  detection: Detection | undefined
  sandboxCallCount = 0
  questions: readonly QuizQuestion[] = []
  outcomes: PredictionValues = {}
  /** The operations that have already used their one retry after an unexplained sandbox failure. */
  readonly retried = new Set<string>()
  /** The error that made the grader fail, if any. */
  error: unknown
  readonly #failureController = new AbortController()
  readonly #queue: string[]
  /**
   * This runner takes tasks from the front of the queue. The others start at the back, where the slowest tasks are, so
   * that a slow task doesn't end up running alone.
   */
  #frontRunner: Runner | undefined
  readonly #runningTasks = new Map<Runner, string>()
  readonly #verdicts = new Map<string, TaskVerdict>()
  readonly #outputByTask = new Map<string, string>()
  /** The index of the first task whose sandbox died. */
  #firstLostIndex = Infinity

  constructor(manifest: Manifest, submission: Submission) {
    const { tasks = manifest.tasks.map(({ id }) => id), first, signal } = submission
    this.manifest = manifest
    this.submission = submission
    this.tasks = tasks
    this.folder = submission.folder
    this.signal =
      signal === undefined ? this.#failureController.signal : AbortSignal.any([signal, this.#failureController.signal])
    this.#queue = [...tasks.filter((task) => task === first), ...tasks.filter((task) => task !== first)]
  }

  /** Assigns the next task to a runner. Returns undefined if there are none left. */
  next(runner: Runner): string | undefined {
    this.#frontRunner ??= runner
    // A challenge's medals share their runs, which a second runner would have to repeat.
    if (this.manifest.challengeOf !== undefined && runner !== this.#frontRunner) return undefined
    // If a student is waiting for a particular task, the tasks after it in the lab should finish next.
    const isInOrder = runner === this.#frontRunner || this.submission.first !== undefined
    let task: string | undefined
    do task = isInOrder ? this.#queue.shift() : this.#queue.pop()
    while (task !== undefined && !this.shouldRun(task))
    if (task === undefined) this.#runningTasks.delete(runner)
    else this.#runningTasks.set(runner, task)
    return task
  }

  shouldRun(task: string): boolean {
    return !this.signal.aborted && !this.#isSkipped(task)
  }

  add(verdict: TaskVerdict): void {
    if (!this.shouldRun(verdict.task)) return
    this.#verdicts.set(verdict.task, verdict)
    this.submission.onVerdict?.(verdict)
  }

  /**
   * Records that a task's sandbox died. In watch mode, this cancels the later tasks, which would fail in the same way.
   */
  recordSandboxLoss(task: string): void {
    if (this.submission.stopOnSandboxLoss !== true) return
    this.#firstLostIndex = Math.min(this.#firstLostIndex, this.tasks.indexOf(task))
    for (const [runner, other] of this.#runningTasks) if (this.#isSkipped(other)) runner.kill()
  }

  /** Aborts the job because of a failure in the grader, which must never produce a grade. */
  fail(error: unknown): void {
    if (this.signal.aborted) return
    this.error = error
    this.#failureController.abort()
  }

  /** Returns a callback that collects a task's console output. Omit the task to collect output during loading. */
  captureOutput(task = loadPhase): (text: string) => void {
    // Every sandbox prints the same output while loading, so we only keep the first copy.
    if (task === loadPhase && this.#outputByTask.has(task)) return () => undefined
    this.#outputByTask.set(task, '')
    return (text) => this.#outputByTask.set(task, truncateOutput(this.#outputByTask.get(task)! + printable(text)))
  }

  /** The console output, in task order. */
  get output(): string {
    const graded = this.tasks.filter((task) => !this.#isSkipped(task))
    return truncateOutput([loadPhase, ...graded].map((task) => this.#outputByTask.get(task) ?? '').join(''))
  }

  get verdicts(): readonly TaskVerdict[] {
    return this.tasks.flatMap((task) => {
      if (!this.#isSkipped(task)) return this.#verdicts.get(task) ?? []
      return { task, status: 'missing', message: "skipped because an earlier task didn't finish" }
    })
  }

  #isSkipped(task: string): boolean {
    return this.tasks.indexOf(task) > this.#firstLostIndex
  }
}

function truncateOutput(text: string): string {
  return text.length > maxOutputChars ? `${text.slice(0, maxOutputChars)}\n…` : text
}

/** Names the main file that's missing. A student who submitted `main.go` needs to know about `gossip.go`, not `gossip.ts`. */
export function expectedFile(manifest: Manifest, folder: string, language?: Language): string {
  if (language !== undefined) return workFileOf(manifest, language)
  const submitted = new Set<Language | undefined>(listFiles(folder).map(languageOfFile))
  return mainFileOf(manifest, languagesOf(manifest).find((each) => submitted.has(each)) ?? 'ts')
}

export function describeMissingFile(folder: string, file: string): string {
  const entries = namesIn(folder).filter((name) => !name.startsWith('.'))
  const contents =
    entries.length === 0
      ? 'the directory is empty'
      : `the directory contains ${entries.slice(0, 8).map(printable).join(', ')}`
  return `couldn't find ${file} (${contents})`
}
