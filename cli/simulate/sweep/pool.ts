import { Worker } from 'node:worker_threads'
import { patience } from '../scenarios/patience.ts'
import type { SweepSpec } from './plan.ts'
import type { WorkerAnswer, WorkerData } from './worker.ts'

export interface PoolOptions {
  readonly spec: SweepSpec
  /** The numbers of the runs that are to be made. */
  readonly runs: Iterator<number>
  /** How many runs are made at the same time. */
  readonly jobs: number
  /** Called with each answer, in the order in which they come. What it throws ends everything. */
  readonly onAnswer: (answer: WorkerAnswer) => void
  /** Gives up what is being run. */
  readonly signal: AbortSignal
  /** Called with a run of somebody's own scenario in which there has been no event for a while: a loop may not end. */
  readonly onSilence: (run: number) => void
}

/** Has runs made by threads, each of which gets its next run when it has answered. Comes back when all are answered. */
export async function runInPool({ spec, runs, jobs, onAnswer, signal, onSilence }: PoolOptions): Promise<void> {
  const workers = new Set<Worker>()
  try {
    await new Promise<void>((resolve, reject) => {
      const begin = (): void => {
        const first = runs.next()
        if (first.done === true) return
        const beats = new Int32Array(new SharedArrayBuffer(4))
        const workerData: WorkerData = { spec, beats }
        const worker = new Worker(new URL('thread.ts', import.meta.url), { workerData })
        workers.add(worker)
        let current = first.value
        if (spec.own !== undefined) {
          const isOver = (): boolean => !workers.has(worker)
          watchForSilence(beats, isOver, () => onSilence(current))
        }
        const leave = (): void => {
          worker.removeAllListeners()
          worker.on('error', () => undefined) // it is not heard any more
          workers.delete(worker)
        }
        const give = (run: number): void => worker.postMessage((current = run))
        worker.on('message', (answer: WorkerAnswer) => {
          try {
            onAnswer(answer)
          } catch (error) {
            reject(error as Error)
            return
          }
          const next = runs.next()
          if (next.done !== true) return give(next.value)
          leave()
          void worker.terminate()
          if (workers.size === 0) resolve()
        })
        worker.on('error', (error: NodeJS.ErrnoException) => {
          leave()
          if (error.code !== 'ERR_WORKER_OUT_OF_MEMORY') return reject(error)
          // The thread is gone, the process is not: the others go on, and a new one takes its place.
          onAnswer({ run: current, lost: 'it needs more memory than there is' })
          begin()
          if (workers.size === 0) resolve()
        })
        give(current)
      }
      signal.addEventListener('abort', () => resolve(), { once: true })
      if (signal.aborted) return resolve()
      for (let i = 0; i < jobs; i++) begin()
      if (workers.size === 0) resolve()
    })
  } finally {
    const left = [...workers]
    workers.clear()
    await Promise.all(left.map((worker) => worker.removeAllListeners().terminate()))
  }
}

/** Tells once that the beats have stopped. */
function watchForSilence(beats: Int32Array, isOver: () => boolean, tell: () => void): void {
  let last = -1
  let quiet = 0
  const timer = setInterval(() => {
    const now = Atomics.load(beats, 0)
    quiet = now === last ? quiet + 1 : 0
    last = now
    if (!isOver() && quiet < 2) return
    clearInterval(timer)
    if (!isOver()) tell()
  }, patience() / 2).unref()
}
