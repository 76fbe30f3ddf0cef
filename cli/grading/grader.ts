import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { ExecutionError } from '../shared/failure.ts'
import { explainUnresolvedPackage } from '../shared/yarn-manifest.ts'
import type { LabScript } from '../../compiler/labs/lab-script.ts'
import { LabProblem } from '../../compiler/labs/lab-file.ts'
import { labPredictions } from './lab/lab-data.ts'
import type { Manifest } from './lab/manifest.ts'
import { compileModule, CompilerUnavailable, sourceFilesOf, type LabProgram } from './lab-program.ts'
import { detectInDirectory, workFileOf } from './languages/index.ts'
import { describeLanguage } from './describe-language.ts'
import packageJson from '../package.json' with { type: 'json' }
import { Bundler } from './bundler.ts'
import type { GraderRequest, GraderResponse, ReferenceResult } from './grader-messages.ts'
import { GradingJob, describeMissingFile, expectedFile, type Submission } from './grading-job.ts'
import { hiddenFailure } from './hidden-failure.ts'
import type { Key } from './key.ts'
import { TaskRunner, type RequestResult, type TimeBudget } from './task-runner.ts'
import { cpuLimitPerCallMs } from './time-limits.ts'
import { cachedReferenceResult } from './reference-cache.ts'
import { classifySandboxFailure } from './sandbox-failure.ts'
import { withSemicolonHint } from './missing-semicolon.ts'
import { graderPrograms, type GraderPrograms } from './programs/programs.ts'
import { makeReport, type LabReport, type TaskVerdict } from './report.ts'
import type { SandboxOptions } from './sandbox/sandbox.ts'
import { drawInfiniteLoop } from '@peerlab/engine/judging'

export type { Submission } from './grading-job.ts'

export interface GraderOptions extends SandboxOptions {
  /** Also runs the hidden tests that are derived from this key. */
  readonly key?: Key
  /** The number of tasks to grade in parallel, which never affects the grade. Defaults to 2, or 1 on a single core. */
  readonly concurrency?: number
}

/**
 * Correct code can be slow, so each sandbox call extends the overall deadline. No reference solution needs more than
 * `maxCalls` calls.
 */
const deadlineExtension = { msPerCall: 50, maxCalls: 60_000 }

/** A time limit or a killed sandbox produces no grade, because another machine might pass. `grade()` doesn't retry it. */
export class GradingInterrupted extends ExecutionError {}

const retryAdvice = 'Try again when the machine has less load and more free memory.'

/**
 * Grades submissions one at a time. Student code runs in sandboxes and the checks run in worker threads, so this thread
 * can write a report even if they crash or hang.
 */
export class Grader {
  readonly #key: Key | undefined
  readonly #runners: readonly TaskRunner[]
  readonly #bundler = new Bundler()

  constructor({ key, concurrency = Math.min(2, availableParallelism()), ...options }: GraderOptions = {}) {
    this.#key = key
    this.#runners = Array.from({ length: concurrency }, () => new TaskRunner(options))
  }

  /**
   * Resolves with a complete report once every process that ran the submission has exited. If the grader itself fails
   * twice, a time limit expires, or a process is killed, it rejects instead of assigning a grade.
   */
  async grade(manifest: Manifest, submission: Submission): Promise<LabReport> {
    try {
      return await this.#gradeOnce(manifest, submission)
    } catch (error) {
      if (error instanceof GradingInterrupted || error instanceof CompilerUnavailable) throw error
      await this.close()
      return await this.#gradeOnce(manifest, submission)
    }
  }

  /** Starts the bundler, threads, and sandboxes early so that the next submission doesn't have to wait for them. */
  async warmUp(): Promise<void> {
    const programs = await graderPrograms()
    this.#bundler.warmUp(programs)
    for (const runner of this.#runners) runner.warmUp(programs)
  }

  /** Returns the reference solution's metrics. */
  async reference({ id, tasks }: Manifest): Promise<ReferenceResult> {
    const measure = async (): Promise<ReferenceResult> =>
      await this.#runners[0]!.measureReference(
        await graderPrograms(),
        id,
        tasks.map((task) => task.id),
      )
    return await cachedReferenceResult(id, measure)
  }

  /** Unlike {@link reference}, this runs no tasks. */
  async hasFuzzer({ id }: Manifest): Promise<boolean> {
    const { hasFuzzer } = await this.#runners[0]!.measureReference(await graderPrograms(), id, [])
    return hasFuzzer
  }

  /** Stops the threads and processes, which would otherwise keep running. */
  async close(): Promise<void> {
    this.#bundler.close()
    await Promise.all(this.#runners.map((runner) => runner.close()))
  }

  async #gradeOnce(manifest: Manifest, submission: Submission): Promise<LabReport> {
    const job = new GradingJob<TaskRunner>(manifest, submission)
    const problem = await this.#gradeFiles(job)
    const verdicts = problem === undefined ? job.verdicts : job.tasks.map((task) => ({ task, ...problem }))
    return makeReport(manifest, verdicts, {
      output: job.output,
      ...(submission.questions === true ? { questions: job.questions } : {}),
      ...(submission.predictions === true ? { outcomes: job.outcomes } : {}),
      ...describeLanguage(job.detection),
      terms: {
        grader: packageJson.version,
        ...(this.#key === undefined
          ? { seeds: 'public' as const }
          : { seeds: 'public and hidden' as const, key: this.#key.id }),
      },
      gradedAt: new Date().toISOString(),
      seconds: (performance.now() - job.startedAt) / 1000,
    })
  }

  /** Returns the failure that prevents all tasks from running, if any. */
  async #gradeFiles(job: GradingJob<TaskRunner>): Promise<TaskFailure | undefined> {
    const { folder, manifest, tasks, submission } = job
    const { signal } = submission
    let runners: readonly TaskRunner[] = []
    try {
      job.detection = detectInDirectory(manifest, folder, submission)
      const { language, source } = job.detection
      const file = workFileOf(manifest, language)
      if (source === undefined && (language !== 'ts' || !existsSync(join(folder, file))))
        return {
          status: 'missing',
          message: describeMissingFile(folder, expectedFile(manifest, folder, submission.language)),
        }
      const programs = await graderPrograms()
      runners = this.#runners.slice(0, Math.max(1, tasks.length))
      // Let the threads and sandboxes start up while we bundle or compile the files.
      for (const runner of runners) runner.warmUp(programs, source ? 'module' : 'script')
      const script = await (source
        ? compileModule(source, { signal, verifyRejection: true })
        : this.#bundler.bundle(folder, file, signal))
      return script === undefined ? undefined : await this.#gradeScript({ job, programs, script }, runners)
    } catch (error) {
      // That's this machine's fault, so it mustn't cost the student any points.
      const unresolved = explainUnresolvedPackage(error)
      if (unresolved !== undefined) throw unresolved
      if (error instanceof LabProblem) return { status: 'crashed', message: error.message }
      throw error
    } finally {
      await Promise.all(runners.map((runner) => runner.disposeSandbox()))
    }
  }

  async #gradeScript(context: GradingContext, runners: readonly TaskRunner[]): Promise<TaskFailure | undefined> {
    const { job } = context
    const stop = (): void => runners.forEach((runner) => runner.kill())
    job.signal.addEventListener('abort', stop)
    try {
      // Load the code in one runner first, because a load failure would repeat in all the other runners.
      const problem = await this.#load(runners[0]!, context)
      if (problem !== undefined) return problem
      await Promise.all(runners.map((runner) => this.#drainTasks(runner, context)))
      if (job.error !== undefined) throw job.error as Error
      await this.#runFollowUps(runners[0]!, context)
      return undefined
    } finally {
      job.signal.removeEventListener('abort', stop)
    }
  }

  /** Grades tasks until the queue is empty. If the grader itself fails, this also stops the other runners. */
  async #drainTasks(runner: TaskRunner, context: GradingContext): Promise<void> {
    const { job } = context
    try {
      for (let task = job.next(runner); task !== undefined; task = job.next(runner)) {
        const verdict = await this.#gradeTask(runner, context, task)
        if (verdict !== undefined) job.add(verdict)
      }
    } catch (error) {
      job.fail(error)
    }
  }

  /** Returns undefined if the task is canceled. */
  async #gradeTask(runner: TaskRunner, context: GradingContext, task: string): Promise<TaskVerdict | undefined> {
    const { job } = context
    while (job.shouldRun(task)) {
      const problem = runner.hasSubmission ? undefined : await this.#load(runner, context)
      if (problem !== undefined) return { task, ...problem }
      const { onRun, diagrams, replay } = job.submission
      const sources = diagrams === true ? sourceFilesOf(context.script, job.folder) : undefined
      const request = { kind: 'judge', task, sources, replay, ...(onRun && { withRun: true }) } as const
      const result = await runner.send(
        request,
        timeBudgetFor(job),
        job.captureOutput(task),
        job.submission.onSearchProgress,
      )
      if ('run' in result.response && result.response.run !== undefined) onRun?.(task, result.response.run)
      job.sandboxCallCount += result.sandboxCallCount
      if (result.response.kind === 'verdict') {
        const { hidden, ...verdict } = result.response.verdict
        if (hidden === undefined) return withSemicolonHint(verdict, job.folder)
        return { ...verdict, ...hiddenFailure(job.manifest.id, task, verdict.status, hidden) }
      }
      const failure = await this.#diagnoseFailure(runner, context, result, task)
      if (failure === undefined) continue
      if (result.response.kind === 'lost' && result.response.isHidden === true) {
        const rule = failure.status === 'timed-out' ? 'code/timeout' : 'code/resource-limit'
        return hiddenFailure(job.manifest.id, task, failure.status, { rule })
      }
      const isSlowLoop = diagrams && result.timeout === 'sandbox' && !('module' in context.script)
      const loss = isSlowLoop ? await this.#findSlowLoop(runner, context, task) : result.response
      job.recordSandboxLoss(task)
      const diagram = diagrams && loss.kind === 'lost' && loss.position && drawInfiniteLoop(loss.position, loss.call)
      return { task, ...failure, ...(diagram && { diagram }) }
    }
    return undefined
  }

  /**
   * A loop with slow iterations runs out of time before it runs out of steps, and a killed sandbox leaves no stack
   * trace. So we repeat the task with fewer steps, only to learn the line.
   */
  async #findSlowLoop(runner: TaskRunner, context: GradingContext, task: string): Promise<RequestResult['response']> {
    const { job, programs, script } = context
    const options = { ...this.#loadOptions(job), stepLimit: slowLoopSteps }
    let result = await runner.loadSubmission(programs, script, options, timeBudgetFor(job))
    const request = { kind: 'judge', task, replay: job.submission.replay } as const
    if (result.response.kind === 'loaded') result = await runner.send(request, timeBudgetFor(job))
    await runner.disposeSandbox()
    return result.response
  }

  /** Writes the quiz and settles the predictions, if the submission asks for them. */
  async #runFollowUps(runner: TaskRunner, context: GradingContext): Promise<void> {
    const { job, script } = context
    if (job.submission.questions === true) {
      const response = await this.#ask(runner, context, { kind: 'question', seed: questionSeed(script) })
      if (response?.kind === 'questions') job.questions = response.questions
    }
    if (job.submission.predictions === true) {
      const { id, exports } = job.manifest
      const request = { kind: 'predictions', className: exports[0]!, predictions: labPredictions(id) } as const
      const response = await this.#ask(runner, context, request)
      if (response?.kind === 'predictions') job.outcomes = response.outcomes
    }
  }

  /** Returns undefined if the code can't complete the request. */
  async #ask(
    runner: TaskRunner,
    context: GradingContext,
    request: Extract<GraderRequest, { kind: 'question' | 'predictions' }>,
  ): Promise<GraderResponse | undefined> {
    const { job } = context
    while (!job.signal.aborted) {
      if (!runner.hasSubmission && (await this.#load(runner, context)) !== undefined) return undefined
      const result = await runner.send(request, timeBudgetFor(job))
      if (result.response.kind === 'questions' || result.response.kind === 'predictions') return result.response
      if ((await this.#diagnoseFailure(runner, context, result, 'questions')) !== undefined) return undefined
    }
    return undefined
  }

  /** Returns a failure if the code can't be loaded. */
  async #load(runner: TaskRunner, context: GradingContext): Promise<TaskFailure | undefined> {
    const { job, programs, script } = context
    while (!job.signal.aborted) {
      const result = await runner.loadSubmission(
        programs,
        script,
        this.#loadOptions(job),
        timeBudgetFor(job),
        job.captureOutput(),
      )
      const { response } = result
      if (response.kind === 'loaded') return undefined
      if (response.kind === 'unloadable') return { status: 'crashed', message: response.message }
      const failure = await this.#diagnoseFailure(runner, context, result, 'load')
      if (failure !== undefined) return failure
    }
    return undefined
  }

  #loadOptions({ manifest, submission }: GradingJob<TaskRunner>) {
    return {
      lab: manifest.id,
      key: this.#key?.bytes,
      assignedSeeds: submission.assignedSeeds,
      revision: manifest.revision,
    }
  }

  /**
   * Works out why a sandbox was lost. Returns undefined if the failure may be transient and the caller should retry.
   * Throws unless the submission is clearly the cause, because anything else must not produce a grade.
   *
   * @param operation The task ID, or the name of another request.
   */
  async #diagnoseFailure(
    runner: TaskRunner,
    context: GradingContext,
    { response, timeout }: RequestResult,
    operation: string,
  ): Promise<TaskFailure | undefined> {
    const { job } = context
    const exit = await runner.disposeSandbox()
    if (response.kind !== 'lost' || exit === undefined)
      throw new Error(`unexpected "${response.kind}" response from the grader thread during ${operation}`)
    if (!job.shouldRun(operation)) return undefined
    if (timeout === 'both') {
      const minutes = Math.round((performance.now() - job.startedAt) / 60_000)
      throw new GradingInterrupted(
        `grading took more than ${minutes} minutes, so the machine is too busy or too slow`,
        retryAdvice,
      )
    }
    const { isSubmissionFault, ...failure } = classifySandboxFailure(
      timeout,
      response,
      exit,
      callTimeoutMs(job.submission),
    )
    // Running out of memory also gets a retry, because a machine that can't start a sandbox reports the same errors.
    if (response.why === undefined && (await this.#mayBeGraderFault(runner, context, operation))) return undefined
    // In watch mode there's no grade at stake, so it's more useful to show the timeout as a failed task.
    if (isSubmissionFault || (timeout !== undefined && job.submission.stopOnSandboxLoss === true)) return failure
    throw new GradingInterrupted(failure.message, retryAdvice)
  }

  /**
   * Allows one retry after an unexplained sandbox failure. Throws if even an empty file fails to load, because then the
   * grader is at fault.
   */
  async #mayBeGraderFault(runner: TaskRunner, { job, programs }: GradingContext, operation: string): Promise<boolean> {
    if (job.retried.has(operation)) return false
    job.retried.add(operation)
    const { response, timeout } = await runner.loadSubmission(
      programs,
      emptyLab,
      this.#loadOptions(job),
      timeBudgetFor(job),
    )
    const exit = await runner.disposeSandbox()
    if (response.kind === 'loaded' || job.signal.aborted) return true
    if (response.kind !== 'lost')
      throw new Error(`unexpected "${response.kind}" response from the grader thread for an empty file`)
    throw new Error(classifySandboxFailure(timeout, response, exit!, callTimeoutMs(job.submission)).message)
  }
}

type TaskFailure = Pick<TaskVerdict, 'status' | 'message'>

interface GradingContext {
  readonly job: GradingJob<TaskRunner>
  readonly programs: GraderPrograms
  readonly script: LabProgram
}

/** More steps than any call to a reference solution takes. */
const slowLoopSteps = 1_000_000

/** A known-good script for testing whether the sandbox works. */
const emptyLab: LabScript = { code: 'var lab = {}', map: { version: 3, sources: [], names: [], mappings: '' } as never }

function callTimeoutMs({ timeout = cpuLimitPerCallMs }: Submission): number {
  return timeout
}

function timeBudgetFor({ startedAt, sandboxCallCount, submission }: GradingJob<TaskRunner>): TimeBudget {
  const { totalTimeout = 300_000 } = submission
  return {
    cpuMsPerCall: callTimeoutMs(submission),
    deadline: (newCalls) =>
      startedAt +
      totalTimeout +
      deadlineExtension.msPerCall * Math.min(sandboxCallCount + newCalls, deadlineExtension.maxCalls),
  }
}

/** Derives the seed from the code, so that only identical submissions get identical questions. */
function questionSeed(program: LabProgram): number {
  // A module's bytes also depend on the compiler's version.
  const code = 'module' in program ? JSON.stringify(program.source.files) : program.code
  return 1000 + (createHash('sha256').update(code).digest().readUInt32BE() % 999_000)
}
