import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import { join } from 'node:path'
import { RejectedRequestError } from '../../../stage/http/parse-request.ts'
import type { JobContext } from '../../../stage/labs/job-queue.ts'
import { killGroup, spawnGroup } from '../../grading/sandbox/process-group.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import type { JobFunction, JobName, JobRequest, JobResponse } from './jobs.ts'

/** Everyone else is waiting, so slower code is left to the report. */
const defaultTimeoutMs = 180_000
/** Gives a worker time to stop its sandboxes. */
const exitTimeoutMs = 5000

interface Worker {
  readonly child: ChildProcess
  readonly tempDir: Disposable
  readonly isBackground: boolean
  isIdle: boolean
}

/**
 * Runs a session's jobs in child processes, one for each concurrent call. Participants' code only runs in their
 * sandboxes, but even searching through its files can take long enough to stall the slides.
 */
export class WorkerPool {
  readonly #workers = new Set<Worker>()

  /** @throws {@link RejectedRequestError} if the job refuses its input, or runs out of time */
  async run<Name extends JobName>(
    name: Name,
    args: Parameters<JobFunction<Name>>,
    { signal, isBackground }: JobContext,
    timeoutMs = defaultTimeoutMs,
  ): Promise<Awaited<ReturnType<JobFunction<Name>>>> {
    signal.throwIfAborted()
    const worker = this.#take(isBackground)
    const timeout = AbortSignal.timeout(timeoutMs)
    const response = await request(worker.child, { name, args }, AbortSignal.any([signal, timeout])).catch(
      async (error: unknown) => {
        await this.#stop(worker)
        if (!timeout.aborted) throw error
        throw new RejectedRequestError(`The presenter's computer gave up after ${timeoutMs / 1000} seconds.`)
      },
    )
    if ('error' in response && response.isRefusal !== true) {
      await this.#stop(worker)
      throw new Error(response.error)
    }
    worker.isIdle = true
    if ('error' in response) throw new RejectedRequestError(response.error)
    return response.result as Awaited<ReturnType<JobFunction<Name>>>
  }

  /** Stops every worker, and deletes its files. */
  async close(): Promise<void> {
    await Promise.all(Array.from(this.#workers, (worker) => this.#stop(worker)))
  }

  async closeIdle(): Promise<void> {
    await Promise.all([...this.#workers].filter(({ isIdle }) => isIdle).map((worker) => this.#stop(worker)))
  }

  /** Only root can raise a priority, so a background worker stays one. */
  #take(isBackground: boolean): Worker {
    const isFree = (each: Worker): boolean => each.isIdle && each.child.connected && each.isBackground === isBackground
    const worker = this.#workers.values().find(isFree) ?? start(isBackground)
    this.#workers.add(worker)
    worker.isIdle = false
    return worker
  }

  async #stop(worker: Worker): Promise<void> {
    const { child } = worker
    if (child.connected) child.disconnect()
    const isRunning = child.exitCode === null && child.signalCode === null
    if (isRunning) await once(child, 'exit', { signal: AbortSignal.timeout(exitTimeoutMs) }).catch(() => undefined)
    killGroup(child)
    worker.tempDir[Symbol.dispose]()
    this.#workers.delete(worker)
  }
}

function start(isBackground: boolean): Worker {
  const tempDir = createTempFolder('worker')
  const child = spawnGroup(
    [process.execPath, join(import.meta.dirname, 'worker-process.ts'), tempDir.path],
    { stdio: ['ignore', 'ignore', 'ignore', 'ipc'], windowsHide: true },
    isBackground ? constants.priority.PRIORITY_BELOW_NORMAL : undefined,
  )
  return { child, tempDir, isBackground, isIdle: true }
}

async function request(child: ChildProcess, message: JobRequest, signal: AbortSignal): Promise<JobResponse> {
  const answered = new AbortController()
  const options = { signal: AbortSignal.any([signal, answered.signal]) }
  child.send(message)
  try {
    const stopped = once(child, 'exit', options).then(() => [{ error: 'the worker process stopped' }])
    const [response] = await Promise.race([once(child, 'message', options), stopped])
    return response as JobResponse
  } finally {
    answered.abort()
  }
}
