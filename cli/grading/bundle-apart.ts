import type { ChildProcess } from 'node:child_process'
import { join, resolve as resolvePath } from 'node:path'
import { CouldNotRun } from '../shared/failure.ts'
import type { LabScript } from '../../course/labs/bundle.ts'
import { LabProblem } from '../../course/labs/lab-file.ts'
import { projectRoot } from '../shared/project.ts'
import type { BundleAnswer, BundleMessage, BundleOrder } from './bundle-process.ts'
import { endGroup, processorTimeOf, startGroup } from './sandbox/process-group.ts'
import { graderPrograms, type GraderPrograms } from './programs/programs.ts'
import { protections } from './sandbox/protections.ts'

/** Bundling takes a fraction of a second: what takes this long does not end. In ms. */
const patience = 60_000

export type Attempt =
  | BundleAnswer
  /** How the process ended without an answer. With `wasBusy` it got hardly any processor time. */
  | { readonly trouble: string; readonly wasBusy?: boolean }

/**
 * Makes scripts of lab files, one after the other, in a process with limits of time and memory. The process runs none of their
 * code, so it is kept for as long as it answers: starting one takes longer than bundling.
 */
export class Bundler {
  #idle: ChildProcess | undefined

  /** Starts the process now, so that the next file need not wait for it. */
  getReady(programs: GraderPrograms): void {
    this.#idle ??= startBundler(programs)
  }

  /**
   * Throws a {@link LabProblem} where the files are to blame, and something else where nothing can be bundled here. Undefined
   * once it is given up.
   */
  async bundle(folder: string, file: string, signal = new AbortController().signal): Promise<LabScript | undefined> {
    let answer = await this.#attempt(folder, file, signal)
    if ('trouble' in answer) {
      // Whose fault is it? Ours, if a file of ours fares no better, or if it goes well in the new process.
      const ours = await this.#attempt(join(projectRoot, 'engine'), 'lab.ts', signal)
      if ('trouble' in ours && !signal.aborted) throw new Error(`no file can be bundled: ${ours.trouble}`)
      answer = await this.#attempt(folder, file, signal)
    }
    if (signal.aborted) return undefined
    if ('trouble' in answer && answer.wasBusy === true) {
      throw new CouldNotRun(`The machine was too busy to read ${file}.`, 'Grade again when it is less busy.')
    }
    if ('script' in answer) return answer.script
    throw new LabProblem(
      'problem' in answer ? answer.problem : `${file} cannot be bundled: that takes too much time or memory`,
    )
  }

  /** Must be called in the end: the process would stay. */
  close(): void {
    if (this.#idle !== undefined) endGroup(this.#idle)
    this.#idle = undefined
  }

  #attempt(folder: string, file: string, signal: AbortSignal): Promise<Attempt> {
    const ready = this.#idle
    this.#idle = undefined
    const keep = (child: ChildProcess): void => {
      this.close()
      this.#idle = child
    }
    return bundleOnce(folder, file, { signal, isCounted: true, keep, ...(ready && { ready }) })
  }
}

export interface AttemptOptions {
  readonly signal: AbortSignal
  /** The script counts its steps: see count-steps.ts. */
  readonly isCounted: boolean
  /** Called when the process is there, which takes longer than most files. */
  readonly onBegin?: () => void
  /** A process that waits for an order; without it one is started. */
  readonly ready?: ChildProcess
  /** Takes the process if it has answered. Default: it is ended. */
  readonly keep?: (child: ChildProcess) => void
}

function startBundler({ bundler }: GraderPrograms): ChildProcess {
  const command = [...protections().ours, process.execPath, bundler]
  return startGroup(command, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] }).on('error', () => undefined)
}

/** Bundles a lab file in a process with limits. It tries once, and does not look for who is to blame. */
export async function bundleOnce(
  folder: string,
  file: string,
  { signal, isCounted, onBegin, ready, keep = endGroup }: AttemptOptions,
): Promise<Attempt> {
  const child = ready ?? startBundler(await graderPrograms())
  return await new Promise((resolve) => {
    const end = (answer: Attempt): void => {
      clearTimeout(timer)
      signal.removeEventListener('abort', giveUp)
      child.off('message', hear).off('error', fail).off('exit', exit)
      if ('trouble' in answer) endGroup(child)
      else keep(child)
      resolve(answer)
    }
    const hear = (said: BundleMessage): void => (said === 'begun' ? onBegin?.() : end(said))
    const fail = ({ message }: Error): void => end({ trouble: message })
    const exit = (code: number | null, by: string | null): void =>
      end({ trouble: `its process ended with ${by ?? `exit code ${String(code)}`}` })
    const giveUp = (): void => end({ trouble: 'it was given up' })
    const timer = setTimeout(() => {
      const wasBusy = processorTimeOf(child) < patience / 2
      end({ trouble: `it took more than ${patience / 1000} s`, ...(wasBusy && { wasBusy }) })
    }, patience)
    signal.addEventListener('abort', giveUp)
    child.on('message', hear).on('error', fail).on('exit', exit)
    if (signal.aborted) return giveUp()
    const order: BundleOrder = { folder: resolvePath(folder), file, isCounted }
    child.send(order, (error) => {
      if (error !== null) fail(error) // it has ended before
    })
  })
}
