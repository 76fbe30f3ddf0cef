import { Worker } from 'node:worker_threads'
import type { GraderPrograms } from '../../grading/programs/programs.ts'
import { sandboxCodeOf, sourceMapOf, type LabProgram } from '../../grading/lab-program.ts'
import { Sandbox, type SandboxExit } from '../../grading/sandbox/sandbox.ts'
import { cpuLimitPerCallMs, TimeLimits, timeoutPollIntervalMs } from '../../grading/time-limits.ts'
import type { ArenaWorkerResponse, ArenaWorkerRequest, FileRole } from './arena-worker.ts'

/** A stalled sandbox uses no CPU time, so each call also has a wall-clock limit, which allows for a very busy machine. */
const stalledCallMs = 300_000

/** Runs matches on a worker thread, with a separate sandbox for each player's file. */
export class MatchRunner {
  readonly #thread: Worker
  readonly #turnState = new Int32Array(new SharedArrayBuffer(8))
  readonly #sandboxes = new Map<number, Sandbox>()
  readonly #timedOutFiles = new Set<number>()

  constructor(programs: GraderPrograms, scripts: ReadonlyMap<number, LabProgram>) {
    this.#thread = new Worker(programs.arena, { workerData: this.#turnState })
    for (const [file, script] of scripts)
      this.#sandboxes.set(file, new Sandbox(programs.sandbox, sandboxCodeOf(script)))
  }

  /** Loads the game and returns each file's role. Call this before any other request. */
  async load(contract: string, scripts: ReadonlyMap<number, LabProgram>): Promise<readonly FileRole[] | SandboxLost> {
    const files = [...scripts].map(([file, script]) => ({
      file,
      sourceMap: sourceMapOf(script),
      connection: this.#sandboxes.get(file)!.connection,
    }))
    const response = await this.request({ kind: 'begin', contract, files })
    return response.kind === 'begun' ? response.roles : (response as SandboxLost)
  }

  /** Resolves with the worker's response, which is `lost` if a sandbox died. */
  async request(request: ArenaWorkerRequest): Promise<ArenaWorkerResponse> {
    const watchdog = this.#startWatchdog()
    try {
      return await new Promise((resolve, reject) => {
        const ports =
          request.kind === 'begin' ? request.files.flatMap(({ connection }) => transferablePorts(connection)) : []
        this.#thread.once('error', reject).once('message', (response: ArenaWorkerResponse) => {
          this.#thread.off('error', reject)
          resolve(response)
        })
        this.#thread.postMessage(request, ports)
      })
    } finally {
      clearInterval(watchdog)
    }
  }

  /** Disposes of a file's sandbox and reports how it exited, including whether we killed it for a timeout. */
  async disposeSandbox(file: number): Promise<SandboxExit & { readonly isLate: boolean }> {
    const sandbox = this.#sandboxes.get(file)!
    this.#sandboxes.delete(file)
    return { ...(await sandbox.dispose()), isLate: this.#timedOutFiles.has(file) }
  }

  /** Always call this when you're done, or the thread and the sandbox processes will leak. */
  async close(): Promise<void> {
    for (const sandbox of this.#sandboxes.values()) sandbox.kill() // A thread that's blocked on a sandbox call can't be terminated.
    await this.#thread.terminate()
    await Promise.all([...this.#sandboxes.values()].map((sandbox) => sandbox.dispose()))
  }

  /** Kills a sandbox if its current call exceeds the CPU limit or stalls. */
  #startWatchdog(): NodeJS.Timeout {
    let file = 0
    const cpuTimeMs = (): number => this.#sandboxes.get(file)?.cpuTimeMs() ?? 0
    const limits = new TimeLimits({ sandbox: { limitMs: cpuLimitPerCallMs, cpuTimeMs, wallLimitMs: stalledCallMs } })
    return setInterval(() => {
      // Read the file between two reads of the counter, so that we never blame it for another file's call.
      const turn = Atomics.load(this.#turnState, 0)
      file = this.#turnState[1]!
      if (limits.check(performance.now(), turn) === undefined || turn !== Atomics.load(this.#turnState, 0)) return
      this.#timedOutFiles.add(file)
      this.#sandboxes.get(file)?.kill()
    }, timeoutPollIntervalMs)
  }
}

export type SandboxLost = Extract<ArenaWorkerResponse, { readonly kind: 'lost' }>

function transferablePorts(connection: Sandbox['connection']): readonly import('node:worker_threads').MessagePort[] {
  return connection.kind === 'bridge' ? [connection.port] : []
}
