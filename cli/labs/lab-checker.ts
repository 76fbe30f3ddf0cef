import type { SearchProgress } from '@peerlab/engine/judging'
import { headlineText } from '../../course/failures/headline.ts'
import { addDigests, unknownDigest, type Outdated } from '../../course/labs/passes.ts'
import { compileRule, timeoutRule } from '../../stage/protocol/lab-board.ts'
import type { CheckResult } from '../../stage/protocol/lab-reporter.ts'
import type { ReferenceResult } from '../grading/grader-messages.ts'
import { Grader } from '../grading/grader.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { saveStarters } from '../grading/lab/starter.ts'
import type { Language } from '../grading/languages/language.ts'
import { describeFailure, passedTasks, type LabReport, type TaskVerdict } from '../grading/report.ts'
import type { Output } from '../shared/output.ts'
import { checkTypes } from './check-types.ts'
import { copyParts } from './copy-parts.ts'
import { seedNotice, seedOfScore } from './dashboard/student-seed.ts'
import { compileWork } from './languages/compile-work.ts'
import { languageNotice } from './languages/lab-language.ts'
import { useLanguage } from './languages/use-language.ts'
import { changedLabLines, fileToEdit, findChangedLabs, passesCore } from './next-step.ts'
import { outdatedPasses, trackDigest } from './outdated.ts'
import { ProgressFile } from './progress.ts'
import { reportProgress } from './report-progress.ts'
import { withFuzzer } from '../grading/lab/with-fuzzer.ts'
import { describeRecovery } from './deleted-files.ts'

/** What's known so far about the latest check. */
interface CheckState {
  readonly isChecking: boolean
  readonly verdicts: readonly TaskVerdict[]
  /** Set once the check has finished, unless the file failed to load. */
  readonly report?: LabReport
  readonly loadError?: string | undefined
  /** TypeScript errors or compiler warnings, which don't affect the grade. */
  readonly typeErrors: readonly string[]
}

export interface CheckRequest {
  readonly signal: AbortSignal
  /** Adds diagrams to the failures, and gets the grader ready for another check afterward. */
  readonly isWatching: boolean
  /** Called whenever the state changes while watching in a live terminal, and otherwise only at the end. */
  readonly onChange: () => void
  /** Receives the IDs for the presenter's lab board. Without it, they go to the session in a request of their own. */
  readonly onResult?: (result: CheckResult) => void
}

export interface SearchRequest {
  readonly seed: number
  readonly signal: AbortSignal
  readonly onProgress: (progress: SearchProgress) => void
}

/** A handler normally takes well under a millisecond, so we assume that a call this slow has hung. */
export const callTimeoutMs = 4000

/** How long to wait for the type checker after the tests finish. */
const typeCheckTimeoutMs = 3000

const initialState: CheckState = { isChecking: true, verdicts: [], typeErrors: [] }

/** Checks a student's work on one lab, and records their progress. */
export class LabChecker {
  readonly manifest: Manifest
  readonly language: Language
  readonly #setupNotices: readonly string[]
  readonly progress = new ProgressFile()
  state = initialState
  /** The number of checks that have started. */
  checkCount = 0
  /** Available once every task has passed. */
  reference: ReferenceResult | undefined
  /** Available in `lab watch`, once the core tasks have passed. */
  hasFuzzer: boolean | undefined
  /** The session's response to the latest check that had no `onResult`. */
  receipt: ReturnType<typeof reportProgress> | undefined
  #changedLabs: readonly Manifest[] = []
  readonly #out: Output
  readonly #grader = new Grader()
  /** Runs checks and searches one at a time, so that a canceled one finishes before the next one starts. */
  #pendingJob: Promise<unknown> = Promise.resolve()

  /** Creates any files that the student needs for the lab. `lang` is a language to switch to. */
  static open(out: Output, manifest: Manifest, lang?: string): LabChecker {
    saveStarters(manifest)
    const language = useLanguage(out, manifest, lang)
    const notices = [...languageNotice(manifest), ...copyParts(manifest, new ProgressFile())]
    return new LabChecker(out, manifest, language, notices)
  }

  private constructor(out: Output, manifest: Manifest, language: Language, notices: readonly string[]) {
    this.#out = out
    this.manifest = manifest
    this.language = language
    this.#setupNotices = notices
  }

  get notices(): readonly string[] {
    const { manifest, progress } = this
    return [
      ...this.#setupNotices,
      ...seedOfScore(manifest, progress.of(manifest.id)),
      ...seedNotice(manifest),
      ...changedLabLines(this.#changedLabs, progress),
    ]
  }

  /** Adds a notice about the other labs that have changed, since a student who named no lab may have meant one. */
  noteChangedLabs(): void {
    this.#changedLabs = findChangedLabs(readManifests(), this.progress).filter(({ id }) => id !== this.manifest.id)
  }

  /** The tasks in {@link passed} that have a result only for other code, because the check hasn't reached them. */
  get outdated(): Outdated | undefined {
    const { verdicts, report } = this.state
    if (report !== undefined) return undefined
    const { passed, digests } = this.progress.of(this.manifest.id)
    const waiting = passed.filter((id) => !verdicts.some(({ task }) => task === id))
    return outdatedPasses(this.manifest, { passed: waiting, digests })
  }

  /** The passing tasks. A task keeps its previous result until the check in progress reaches it. */
  get passed(): readonly string[] {
    const { verdicts, report } = this.state
    if (report !== undefined) return passedTasks(report)
    const before = this.progress.of(this.manifest.id).passed
    const results = new Map(verdicts.map(({ task, status }) => [task, status === 'passed']))
    return this.manifest.tasks.map(({ id }) => id).filter((id) => results.get(id) ?? before.includes(id))
  }

  check(request: CheckRequest): Promise<void> {
    return this.#enqueue(() => this.#runCheck(request))
  }

  /** Looks for a run that breaks the code. It changes neither the check's state nor the student's progress. */
  search(request: SearchRequest): Promise<TaskVerdict> {
    return this.#enqueue(() => this.#runSearch(request))
  }

  async close(): Promise<void> {
    await this.#pendingJob
    await this.#grader.close()
  }

  #enqueue<Result>(job: () => Promise<Result>): Promise<Result> {
    const result = this.#pendingJob.then(job)
    this.#pendingJob = result.catch(() => undefined)
    return result
  }

  async #runSearch({ seed, signal, onProgress }: SearchRequest): Promise<TaskVerdict> {
    signal.throwIfAborted()
    const task = `fuzzer-${seed}`
    const verdicts: TaskVerdict[] = []
    const report = await this.#grader.grade(withFuzzer(this.manifest, task), {
      folder: foldersOf(this.manifest.id).work,
      language: this.language,
      timeout: callTimeoutMs,
      diagrams: true,
      signal,
      onSearchProgress: onProgress,
      onVerdict: (verdict) => verdicts.push(verdict),
    })
    // There's no verdict if the file doesn't load.
    return verdicts[0] ?? { task, status: 'crashed', message: report.tasks[0]?.message ?? '' }
  }

  #toResult(report: LabReport): CheckResult {
    if (this.state.verdicts.length === 0) {
      const { passed } = this
      const task = report.tasks.find(({ id }) => !passed.includes(id)) ?? report.tasks.at(-1)!
      return { passed, failure: { task: task.id, rule: compileRule } }
    }
    const passed = passedTasks(report)
    const failed = report.tasks.find(({ status }) => status !== 'passed')
    if (failed === undefined) return { passed, failure: null }
    const rule = failed.status === 'timed-out' ? timeoutRule : failed.details?.rule
    return { passed, failure: { task: failed.id, rule } }
  }

  async #runCheck({ signal, isWatching, onChange, onResult }: CheckRequest): Promise<void> {
    const { manifest, language } = this
    const isLive = isWatching && this.#out.isLive
    const update = (changes: Partial<CheckState>): void => {
      if (signal.aborted) return
      this.state = { ...this.state, ...changes }
      if (isLive) onChange()
    }
    this.state = initialState
    this.checkCount++
    update({})
    if (!this.#out.isLive) this.#out.line(`Checking ${fileToEdit(manifest, language)} …`)
    const folder = foldersOf(manifest.id).work
    const typeCheck = new AbortController()
    const onSlowStep = (message: string): void => this.#out.line(isLive ? `\n${message}` : message)
    const typeErrors =
      language === 'ts'
        ? checkTypes(folder, manifest.files, AbortSignal.any([signal, typeCheck.signal]))
        : await compileWork(manifest, language, { signal, onSlowStep })
    const { passed } = this
    const readDigest = trackDigest(folder, manifest, language)
    let digest: string | undefined
    const grading = this.#grader.grade(manifest, {
      folder,
      language,
      first: manifest.tasks.find(({ id }) => !passed.includes(id))?.id,
      timeout: callTimeoutMs,
      stopOnSandboxLoss: true,
      diagrams: isWatching,
      signal,
      onVerdict: (verdict) => {
        digest ??= readDigest()
        update({ verdicts: [...this.state.verdicts, verdict] })
      },
    })
    const hasLoaded = (): boolean => this.state.verdicts.length > 0
    if (onResult === undefined)
      this.receipt = reportProgress(
        manifest.id,
        grading.then((report) => (signal.aborted ? undefined : this.#toResult(report))),
      )
    const report = await grading
    // A student may move on as soon as a task passes, so a canceled check counts as far as it got.
    if (hasLoaded())
      this.progress.update(manifest.id, (before) => ({
        ...before,
        passed: signal.aborted ? this.passed : passedTasks(report),
        digests: addDigests(before, passedTasks(report), digest ?? unknownDigest),
      }))
    if (signal.aborted) return
    onResult?.(withError(this.#toResult(report), report))
    if (passedTasks(report).length === manifest.tasks.length) this.reference ??= await this.#grader.reference(manifest)
    if (isWatching && passesCore(manifest, passedTasks(report)))
      this.hasFuzzer ??= await this.#grader.hasFuzzer(manifest)
    update({ isChecking: false, ...(hasLoaded() ? { report } : { loadError: describeLoadError(manifest, report) }) })

    // We don't show type errors if the file failed to load, so there's no need to wait for them.
    const timer = setTimeout(() => typeCheck.abort(), hasLoaded() ? typeCheckTimeoutMs : 0)
    const errors = await typeErrors
    clearTimeout(timer)
    if (signal.aborted) return
    if (hasLoaded() && errors.length > 0) update({ typeErrors: errors })
    if (!isLive) onChange()
    if (isWatching) await this.#grader.warmUp()
  }
}

function describeLoadError(manifest: Manifest, { tasks }: LabReport): string {
  return [tasks[0]?.message, describeRecovery(manifest)].filter(Boolean).join('\n')
}

function withError(result: CheckResult, { tasks }: LabReport): CheckResult {
  const task = tasks.find(({ id }) => id === result.failure?.task)
  return task === undefined
    ? result
    : { ...result, error: task.diagram ? headlineText(task.diagram) : describeFailure(task) }
}
