import { WorkerPool } from '../../../cli/present/workers/worker-pool.ts'

/** Runs every job at normal priority, because the other tests would starve a background worker. */
export class ForegroundPool extends WorkerPool {
  override run(name, args, context, timeoutMs?: number) {
    return super.run(name, args, { ...context, isBackground: false }, timeoutMs)
  }
}
