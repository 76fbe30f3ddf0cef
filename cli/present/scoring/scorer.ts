import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { constants, setPriority } from 'node:os'
import { fileURLToPath } from 'node:url'
import type { ScoreResult, ScoreSubmission } from '../../../stage/submissions/session-submissions.ts'
import { killGroup, spawnGroup } from '../../grading/sandbox/process-group.ts'

const scriptPath = fileURLToPath(new URL('scorer-process.ts', import.meta.url))
/** Everyone else is waiting, so slower code is left to the report. */
const scoringTimeoutMs = 180_000
/** Gives a process time to delete its temporary files. */
const exitTimeoutMs = 2000

/**
 * Scores submissions in low-priority processes, one for each concurrent call. The code only runs in their sandboxes, but
 * even searching through its files can take long enough to stall the slides.
 */
export class Scorer {
  readonly #timeoutMs: number
  readonly #processes = new Set<ChildProcess>()
  readonly #idle: ChildProcess[] = []

  constructor(timeoutMs = scoringTimeoutMs) {
    this.#timeoutMs = timeoutMs
  }

  readonly score: ScoreSubmission = async ({ lab, files, submittedAt }, signal) => {
    const reused = this.#idle.pop()
    const child = reused?.connected === true ? reused : this.#start()
    const timeout = AbortSignal.timeout(this.#timeoutMs)
    try {
      const response = await request(child, { lab, files, submittedAt }, AbortSignal.any([signal, timeout]))
      if ('error' in response) throw new Error(response.error)
      this.#idle.push(child)
      return response
    } catch (error) {
      await this.#stop(child)
      if (timeout.aborted) return { problem: `Scoring took more than ${this.#timeoutMs / 1000} seconds.` }
      throw error
    }
  }

  async close(): Promise<void> {
    await Promise.all(Array.from(this.#processes, (child) => this.#stop(child)))
  }

  #start(): ChildProcess {
    const child = spawnGroup([process.execPath, scriptPath], { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] })
    this.#processes.add(child)
    try {
      setPriority(child.pid!, constants.priority.PRIORITY_BELOW_NORMAL)
    } catch {
      // Scoring also works at normal priority.
    }
    return child
  }

  async #stop(child: ChildProcess): Promise<void> {
    if (child.connected) child.disconnect()
    const isRunning = child.exitCode === null && child.signalCode === null
    if (isRunning) await once(child, 'exit', { signal: AbortSignal.timeout(exitTimeoutMs) }).catch(() => undefined)
    killGroup(child)
    this.#processes.delete(child)
  }
}

type Response = ScoreResult | { readonly error: string }

async function request(child: ChildProcess, message: object, signal: AbortSignal): Promise<Response> {
  const answered = new AbortController()
  const options = { signal: AbortSignal.any([signal, answered.signal]) }
  child.send(message)
  try {
    const stopped = once(child, 'exit', options).then(() => [{ error: 'the scoring process stopped' }])
    const [response] = await Promise.race([once(child, 'message', options), stopped])
    return response as Response
  } finally {
    answered.abort()
  }
}
