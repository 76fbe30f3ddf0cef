import { Worker } from 'node:worker_threads'
import type { SweepSpec } from './plan.ts'
import type { WorkerResult, WorkerData } from './worker.ts'

export interface PoolOptions {
  readonly spec: SweepSpec
  /** The indexes of the runs to execute. */
  readonly runs: Iterator<number>
  /** Number of parallel workers. */
  readonly jobs: number
  /** Called with each result as it arrives. If it throws, the pool shuts down. */
  readonly onResult: (result: WorkerResult) => void
  /** Cancels the runs in progress. */
  readonly signal: AbortSignal
}

/**
 * Executes runs on worker threads, assigning each worker a new run as soon as it's idle. Resolves when all runs are
 * done.
 */
export async function runInPool({ spec, runs, jobs, onResult, signal }: PoolOptions): Promise<void> {
  const workers = new Set<Worker>()
  try {
    await new Promise<void>((resolve, reject) => {
      const spawnWorker = (): void => {
        const first = runs.next()
        if (first.done === true) return
        const workerData: WorkerData = { spec }
        const worker = new Worker(new URL('thread.ts', import.meta.url), { workerData })
        workers.add(worker)
        let current = first.value
        const retireWorker = (): void => {
          worker.removeAllListeners()
          worker.on('error', () => undefined) // Ignore late errors from a retired worker.
          workers.delete(worker)
        }
        const assignRun = (run: number): void => {
          current = run
          worker.postMessage(run)
        }
        worker.on('message', (result: WorkerResult) => {
          try {
            onResult(result)
          } catch (error) {
            reject(error as Error)
            return
          }
          const next = runs.next()
          if (next.done !== true) return assignRun(next.value)
          retireWorker()
          void worker.terminate()
          if (workers.size === 0) resolve()
        })
        worker.on('error', (error: NodeJS.ErrnoException) => {
          retireWorker()
          if (error.code !== 'ERR_WORKER_OUT_OF_MEMORY') return reject(error)
          // Only this worker ran out of memory, so the other workers continue and we start a replacement.
          onResult({ run: current, lost: 'out of memory' })
          spawnWorker()
          if (workers.size === 0) resolve()
        })
        assignRun(current)
      }
      signal.addEventListener('abort', () => resolve(), { once: true })
      if (signal.aborted) return resolve()
      for (let i = 0; i < jobs; i++) spawnWorker()
      if (workers.size === 0) resolve()
    })
  } finally {
    const remaining = [...workers]
    workers.clear()
    await Promise.all(remaining.map((worker) => worker.removeAllListeners().terminate()))
  }
}
