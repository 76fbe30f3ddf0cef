import { Worker } from 'node:worker_threads'
import type { SearchProgress } from '@peerlab/engine/judging'
import type {
  GraderResponse,
  LoadRequest,
  GraderRequest,
  OutputMessage,
  ProgressMessage,
  ReferenceResult,
} from './grader-messages.ts'
import { sandboxCodeOf, sourceMapOf, type LabProgram } from './lab-program.ts'
import type { GraderPrograms } from './programs/programs.ts'
import { Sandbox, type Runtime, type SandboxExit, type SandboxOptions } from './sandbox/sandbox.ts'
import { TimeLimits, timeoutPollIntervalMs, type TimeoutKind } from './time-limits.ts'

export interface RequestResult {
  readonly response: GraderResponse
  /** Which time limit expired, if any. */
  readonly timeout: TimeoutKind | undefined
  readonly sandboxCallCount: number
}

export interface TimeBudget {
  /** We limit CPU time rather than wall-clock time so that correct code doesn't time out on a busy machine. */
  readonly cpuMsPerCall: number
  /** A `performance.now()` timestamp. It's a function because each completed call extends the deadline, up to a cap. */
  readonly deadline: (sandboxCallCount: number) => number
}

/** Deliberately generous, since the grader normally needs well under a second to check a run. */
const graderCpuLimitMs = 60_000

/** The checks create garbage so quickly that V8 would otherwise grow each thread's young generation to its maximum. */
const maxYoungGenerationSizeMb = 24

/** `process.cpuUsage()` reports the total for all threads, so we scale the grader's CPU limit by this count. */
let graderThreadCount = 0

/**
 * Pairs a grader thread with the sandbox that runs a student's code. Each runner has its own pair so that several tasks
 * from one submission can be graded in parallel.
 */
export class TaskRunner {
  readonly #sandboxOptions: SandboxOptions
  /**
   * The grader thread increments this before and after each sandbox call, so an odd value means that a call is in
   * progress. It lives in shared memory because that thread blocks during the call and can't respond to messages.
   */
  readonly #turnCounter = new Int32Array(new SharedArrayBuffer(4))
  #graderThread: Worker | undefined
  #sandbox: Sandbox | undefined
  #hasSubmission = false
  /** The next submission most likely needs the same runtime as the previous one. */
  #runtime: Runtime = 'script'

  constructor(options: SandboxOptions) {
    this.#sandboxOptions = options
  }

  get hasSubmission(): boolean {
    return this.#hasSubmission
  }

  /** Starts the thread and the sandbox early so that the next submission doesn't have to wait for them. */
  warmUp(programs: GraderPrograms, runtime = this.#runtime): void {
    this.#startGraderThread(programs)
    if (runtime !== this.#runtime) void this.disposeSandbox()
    this.#runtime = runtime
    this.#sandbox ??= new Sandbox(programs.sandbox, undefined, this.#sandboxOptions, runtime)
  }

  /** Always uses a fresh sandbox, because state left behind by one submission could affect the next one's grade. */
  async loadSubmission(
    programs: GraderPrograms,
    program: LabProgram,
    request: Pick<LoadRequest, 'lab' | 'key' | 'assignedSeeds' | 'revision' | 'stepLimit'>,
    budget: TimeBudget,
    onPrint?: (text: string) => void,
  ): Promise<RequestResult> {
    if (this.#hasSubmission) await this.disposeSandbox()
    this.warmUp(programs, 'module' in program ? 'module' : 'script')
    const contract = await programs.contractOf(request.lab)
    const { connection } = this.#sandbox!
    this.#sandbox!.load(sandboxCodeOf(program))
    this.#hasSubmission = true
    const loadRequest = {
      ...request,
      kind: 'load',
      contract,
      sourceMap: sourceMapOf(program),
      connection,
    } as const
    return await this.send(loadRequest, budget, onPrint)
  }

  /** Sends a request and enforces the time budget. The response is `lost` if the sandbox exits first. */
  async send(
    request: GraderRequest,
    budget: TimeBudget,
    onPrint?: (text: string) => void,
    onProgress?: (progress: SearchProgress) => void,
  ): Promise<RequestResult> {
    const sandbox = this.#sandbox!
    const limits = new TimeLimits(
      {
        sandbox: { limitMs: budget.cpuMsPerCall, cpuTimeMs: () => sandbox.cpuTimeMs() },
        judge: { limitMs: graderCpuLimitMs * graderThreadCount, cpuTimeMs: processCpuTimeMs },
      },
      (turns) => budget.deadline(turns / 2),
    )
    let timeout: TimeoutKind | undefined
    this.#turnCounter[0] = 0
    const poller = setInterval(() => {
      timeout = limits.check(performance.now(), Atomics.load(this.#turnCounter, 0))
      if (timeout === undefined) return
      clearInterval(poller)
      sandbox.kill()
      if (timeout !== 'sandbox') void this.#stopGraderThread() // The thread may not notice that the sandbox exited.
    }, timeoutPollIntervalMs)
    try {
      const response = await this.#postRequest(request, onPrint, onProgress)
      return { response, timeout, sandboxCallCount: Atomics.load(this.#turnCounter, 0) / 2 }
    } finally {
      clearInterval(poller)
    }
  }

  /** Measures the reference solution in the grader thread, without a sandbox. */
  async measureReference(programs: GraderPrograms, lab: string, tasks: readonly string[]): Promise<ReferenceResult> {
    this.#startGraderThread(programs)
    const response = await this.#postRequest({ kind: 'measure', lab, contract: await programs.contractOf(lab), tasks })
    if (response.kind !== 'reference') throw new Error(`couldn't grade the reference solution for ${lab}`)
    return response.reference
  }

  /** Kills the sandbox, which makes any pending request resolve as `lost`. */
  kill(): void {
    this.#sandbox?.kill()
  }

  /** Kills the sandbox, if there is one, and waits until it has been cleaned up. */
  async disposeSandbox(): Promise<SandboxExit | undefined> {
    const sandbox = this.#sandbox
    this.#sandbox = undefined
    this.#hasSubmission = false
    return await sandbox?.dispose()
  }

  /** Stops the thread and the sandbox, which would otherwise keep running. */
  async close(): Promise<void> {
    this.kill() // A thread can't be terminated while it's blocked on a sandbox call.
    await this.#stopGraderThread()
    await this.disposeSandbox()
  }

  #startGraderThread({ thread }: GraderPrograms): void {
    if (this.#graderThread !== undefined) return
    this.#graderThread = new Worker(thread, {
      workerData: this.#turnCounter,
      resourceLimits: { maxYoungGenerationSizeMb },
    })
    graderThreadCount++
    this.#graderThread.once('exit', () => graderThreadCount--)
  }

  async #stopGraderThread(): Promise<void> {
    const thread = this.#graderThread
    this.#graderThread = undefined
    await thread?.terminate()
  }

  /** Posts a request to the grader thread and waits for the response, forwarding any console output. */
  #postRequest(
    request: GraderRequest,
    onPrint: (text: string) => void = () => undefined,
    onProgress?: (progress: SearchProgress) => void,
  ): Promise<GraderResponse> {
    const thread = this.#graderThread!
    return new Promise((resolve, reject) => {
      const onMessage = (message: GraderResponse | OutputMessage | ProgressMessage): void => {
        if (message.kind === 'printed') return onPrint(message.text)
        if (message.kind === 'progress') return onProgress?.(message.progress)
        thread.off('message', onMessage).off('error', onError).off('exit', onExit)
        resolve(message)
      }
      const onExit = (): void => resolve({ kind: 'lost', why: undefined, place: undefined })
      // An uncaught error is a bug in the checks or the engine. The next submission gets a new thread.
      const onError = (error: unknown): void => {
        this.#graderThread = undefined
        thread.off('message', onMessage)
        reject(error as Error)
      }
      thread.on('message', onMessage).once('error', onError).once('exit', onExit)
      const isBridge = request.kind === 'load' && request.connection.kind === 'bridge'
      thread.postMessage(request, isBridge ? [request.connection.port] : [])
    })
  }
}

function processCpuTimeMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}
