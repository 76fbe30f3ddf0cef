import type { ChildProcess } from 'node:child_process'
import { join, resolve as resolvePath } from 'node:path'
import { ExecutionError } from '../shared/failure.ts'
import type { LabScript } from '../../compiler/labs/lab-script.ts'
import { LabProblem } from '../../compiler/labs/lab-file.ts'
import { projectRoot } from '../shared/project.ts'
import type { BundleResponse, BundleRequest } from './bundle-process.ts'
import { killGroup, spawnGroup, withoutNodeOptions } from './sandbox/process-group.ts'
import { graderPrograms, type GraderPrograms } from './programs/programs.ts'
import { protections } from './sandbox/protections.ts'
import { outOfMemoryPattern } from './sandbox-failure.ts'

/** Bundling normally takes a fraction of a second, so we assume that a process this slow has hung. */
const timeoutMs = 60_000

type BundleResult =
  | BundleResponse
  /** The process failed without a response. `isOverLimit` means that it reported running out of memory or stack. */
  | { readonly processFailure: string; readonly isOverLimit?: boolean }

/**
 * Bundles lab files one at a time, in a child process with time and memory limits. The process never runs student code,
 * and starting it takes longer than bundling, so we reuse it for as long as it responds.
 */
export class Bundler {
  readonly #isForPlayer: boolean
  #idleProcess: ChildProcess | undefined

  constructor({ isForPlayer = false }: Partial<Pick<BundleRequest, 'isForPlayer'>> = {}) {
    this.#isForPlayer = isForPlayer
  }

  /** Starts the process early so that the next file doesn't have to wait for it. */
  warmUp(programs: GraderPrograms): void {
    this.#idleProcess ??= startBundler(programs)
  }

  /**
   * Returns the script, or undefined if the signal aborts. Throws a {@link LabProblem} if the submission is at fault,
   * and a different error if bundling doesn't work on this machine.
   */
  async bundle(dir: string, file: string, signal = new AbortController().signal): Promise<LabScript | undefined> {
    let result = await this.#attempt(dir, file, signal)
    if ('processFailure' in result && !signal.aborted) {
      // Only blame the submission if a known-good file bundles and the submission then fails again in a new process.
      const control = await this.#attempt(join(projectRoot, 'engine'), 'lab.ts', signal)
      if ('processFailure' in control && !signal.aborted)
        throw new Error(`the bundler isn't working: ${control.processFailure}`)
      result = await this.#attempt(dir, file, signal)
    }
    if (signal.aborted) return undefined
    if ('script' in result) return result.script
    if ('problem' in result) throw new LabProblem(result.problem)
    if (result.isOverLimit === true) throw new LabProblem(`bundling ${file} exceeded the memory limit`)
    throw new ExecutionError(
      `Couldn't bundle ${file}, because ${result.processFailure}.`,
      'Try again when the machine has less load and more free memory.',
    )
  }

  /** Kills the idle process, which would otherwise keep running. */
  close(): void {
    if (this.#idleProcess !== undefined) killGroup(this.#idleProcess)
    this.#idleProcess = undefined
  }

  async #attempt(dir: string, file: string, signal: AbortSignal): Promise<BundleResult> {
    const idleProcess = this.#idleProcess
    this.#idleProcess = undefined
    const child = idleProcess ?? startBundler(await graderPrograms())
    const result = await bundleOnce(child, { folder: resolvePath(dir), file, isForPlayer: this.#isForPlayer }, signal)
    if ('processFailure' in result) killGroup(child)
    else {
      this.close()
      this.#idleProcess = child
    }
    return result
  }
}

function startBundler({ bundler }: GraderPrograms): ChildProcess {
  const command = [...protections().helperPrefix, process.execPath, bundler]
  return spawnGroup(command, { env: withoutNodeOptions(), stdio: ['ignore', 'ignore', 'pipe', 'ipc'] }).on(
    'error',
    () => undefined,
  )
}

/** Makes one attempt to bundle a lab file in a resource-limited process, without diagnosing a failure. */
export function bundleOnce(child: ChildProcess, request: BundleRequest, signal: AbortSignal): Promise<BundleResult> {
  return new Promise((resolve) => {
    let isOverLimit = false
    const finish = (result: BundleResult): void => {
      clearTimeout(timer)
      signal.removeEventListener('abort', onAbort)
      child.off('message', finish).off('error', onError).off('close', onExit)
      child.stderr?.off('data', onStderr)
      resolve(result)
    }
    const onError = ({ message }: Error): void => finish({ processFailure: message })
    const onStderr = (data: Buffer): void => {
      isOverLimit ||= outOfMemoryPattern.test(String(data)) || data.includes('fatal error: stack overflow')
    }
    const onExit = (code: number | null, exitSignal: string | null): void =>
      finish({ processFailure: `the process exited with ${exitSignal ?? `code ${String(code)}`}`, isOverLimit })
    const onAbort = (): void => finish({ processFailure: 'it was canceled' })
    const timer = setTimeout(() => finish({ processFailure: `it timed out after ${timeoutMs / 1000} s` }), timeoutMs)
    signal.addEventListener('abort', onAbort)
    child.on('message', finish).on('error', onError).on('close', onExit)
    child.stderr?.on('data', onStderr)
    if (signal.aborted) return onAbort()
    child.send(request, (error) => {
      if (error !== null) onError(error) // The process has already exited.
    })
  })
}
