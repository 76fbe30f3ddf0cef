/**
 * Stryker starts a Vitest run for each mutant, and a new worker spends far longer importing the engine than running the
 * tests. The instrumented code switches between mutants at run time, so one worker can test them all.
 */
import { EventEmitter } from 'node:events'
import type { Plugin } from 'vitest/config'
import { ThreadsPoolWorker, type PoolOptions, type PoolWorker, type WorkerRequest } from 'vitest/node'

const poolName = 'reused-thread'

export function reuseWorker(): Plugin {
  let worker: ReusedWorker | undefined

  function createPoolWorker(options: PoolOptions): PoolWorker {
    const context: Record<string, unknown> = { ...options.project.getProvidedContext() }
    // A static mutant takes effect while its module loads, so it needs a new worker.
    if (context['mutantActivation'] !== 'runtime') {
      return Object.assign(new ThreadsPoolWorker(options), { name: poolName })
    }
    worker ??= new ReusedWorker(options)
    return worker
  }

  return {
    name: 'peerlab:reuse-worker',
    // Stryker overrides the `pool` option, so we set it afterwards.
    configureVitest({ project }) {
      project.config.pool = poolName
      project.config.poolRunner = { name: poolName, createPoolWorker }
    },
  }
}

/** Acknowledges Vitest's requests to stop and restart, but keeps its thread until the process exits. */
class ReusedWorker extends EventEmitter implements PoolWorker {
  readonly name = poolName
  readonly #thread: ThreadsPoolWorker
  /** The current run's configuration, which selects the tests that cover the mutant. */
  #config: object | undefined

  constructor(options: PoolOptions) {
    super()
    this.#thread = new ThreadsPoolWorker(options)
  }

  async start(): Promise<void> {
    if (this.#config !== undefined) return
    await this.#thread.start()
    for (const event of ['message', 'error', 'exit']) this.#thread.on(event, (value) => this.emit(event, value))
  }

  send(request: WorkerRequest): void {
    if (request.type === 'start') {
      if (this.#config === undefined) this.#thread.send(request)
      else this.#acknowledge('started')
      // Locating tests is slow, and Stryker only needs it in the initial run.
      this.#config = { ...request.context.config, includeTaskLocation: false }
    } else if (request.type === 'run') {
      const context = { ...request.context, config: this.#config }
      this.#thread.send({ ...request, context })
    } else if (request.type === 'stop') {
      this.#acknowledge('stopped')
    } else {
      this.#thread.send(request)
    }
  }

  async stop(): Promise<void> {
    this.removeAllListeners()
  }

  deserialize(data: unknown): unknown {
    return data
  }

  #acknowledge(type: 'started' | 'stopped'): void {
    setImmediate(() => this.emit('message', { __vitest_worker_response__: true, type }))
  }
}
