import type { CompileRequest } from './compile-worker.ts'
import CompileWorker from './compile-worker.ts?worker&inline'
import type { Compiled } from './compile.ts'
import type { Files } from './labs.ts'
import { loadEsbuild } from './load-esbuild.ts'
import { strings } from '../strings.ts'

/**
 * A typical solution compiles in milliseconds, but a new worker on a busy machine can take seconds. So we extend the
 * timeout a few times, unless a newer request is waiting.
 */
const compileTimeoutMs = 5000
const maxExtensions = 5

/** Only a broken worker takes this long to start. */
const startupTimeoutMs = 120_000

/** Compiles one request at a time in a worker, and terminates the worker if a request times out. */
export class Compiler {
  #worker: Worker | undefined
  #queue: Promise<unknown> = Promise.resolve()
  #latestFiles: Files | undefined
  readonly #practiceUrl: string | undefined

  /** @param practiceUrl Required on any page but that one. */
  constructor(practiceUrl?: string) {
    this.#practiceUrl = practiceUrl
  }

  /** Resolves to undefined if a newer request superseded this one before it started. */
  compile(files: Files): Promise<Compiled | undefined> {
    this.#latestFiles = files
    const compiled = this.#queue.then(() => (files === this.#latestFiles ? this.#compileOrExplain(files) : undefined))
    this.#queue = compiled
    return compiled
  }

  dispose(): void {
    this.#latestFiles = undefined
    this.#terminateWorker()
  }

  #terminateWorker(): void {
    this.#worker?.terminate()
    this.#worker = undefined
  }

  async #compileOrExplain(files: Files): Promise<Compiled> {
    const result = await this.#compileInWorker(files)
    if (typeof result !== 'string') return result
    const fault = { file: Object.keys(files)[0]!, line: 0, column: 0, at: 0, message: strings.checks[result] }
    return { faults: [fault], isInterrupted: true }
  }

  async #compileInWorker(files: Files): Promise<Compiled | Interruption> {
    const worker = (this.#worker ??= new CompileWorker())
    let timer: ReturnType<typeof setTimeout> | undefined
    const result = await new Promise<Compiled | Interruption>((resolve) => {
      const startTimeout = (extensions: number): void => {
        timer = setTimeout(() => {
          if (extensions < maxExtensions && files === this.#latestFiles) startTimeout(extensions + 1)
          else resolve('compileTimedOut')
        }, compileTimeoutMs)
      }
      timer = setTimeout(() => resolve('workerFailed'), startupTimeoutMs)
      worker.onmessage = ({ data }: MessageEvent<'started' | Compiled>) => {
        if (data !== 'started') return resolve(data)
        clearTimeout(timer)
        startTimeout(0)
      }
      worker.onerror = () => resolve('workerFailed')
      loadEsbuild(this.#practiceUrl).then(
        (wasmModule) => worker.postMessage({ files, wasmModule } satisfies CompileRequest),
        () => resolve('workerFailed'),
      )
    })
    clearTimeout(timer)
    if (typeof result === 'string') this.#terminateWorker()
    return result
  }
}

type Interruption = 'compileTimedOut' | 'workerFailed'
