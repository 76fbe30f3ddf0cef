import { Worker } from 'node:worker_threads'
import type { GraderPrograms } from '../../grading/programs/programs.ts'
import type { LabScript } from '../../../course/labs/bundle.ts'
import { Sandbox, type Ending } from '../../grading/sandbox/sandbox.ts'
import type { ArenaAnswer, ArenaOrder, FileRole } from './arena-worker.ts'

/** Processor time for one answer of a file, in ms. A loop is counted, and ends before: this ends what cannot be counted. */
export const answerLimit = 10_000

/** How often it is looked whether somebody is late, in ms. */
const watchInterval = 250

/** A thread that plays, with a sandbox of its own for each file. */
export class ArenaLane {
  readonly #thread: Worker
  readonly #turns = new Int32Array(new SharedArrayBuffer(8))
  readonly #sandboxes = new Map<number, Sandbox>()
  readonly #late = new Set<number>()

  constructor(programs: GraderPrograms, scripts: ReadonlyMap<number, LabScript>) {
    this.#thread = new Worker(programs.arena, { workerData: this.#turns })
    for (const [file, { code }] of scripts) this.#sandboxes.set(file, new Sandbox(programs.sandbox, code))
  }

  /** Comes back with what each file is; must be called first. */
  async begin(contract: string, scripts: ReadonlyMap<number, LabScript>): Promise<readonly FileRole[] | Lost> {
    const files = [...scripts].map(([file, { map }]) => ({
      file,
      sourceMap: map,
      connection: this.#sandboxes.get(file)!.connection,
    }))
    const answer = await this.ask({ kind: 'begin', contract, files })
    return answer.kind === 'begun' ? answer.roles : (answer as Lost)
  }

  /** Comes back with the answer, or with `lost` where a sandbox is gone. */
  async ask(order: ArenaOrder): Promise<ArenaAnswer> {
    const watch = this.#watchClock()
    try {
      return await new Promise((resolve, reject) => {
        const ports = order.kind === 'begin' ? order.files.flatMap(({ connection }) => portOf(connection)) : []
        this.#thread.once('error', reject).once('message', (answer: ArenaAnswer) => {
          this.#thread.off('error', reject)
          resolve(answer)
        })
        this.#thread.postMessage(order, ports)
      })
    } finally {
      clearInterval(watch)
    }
  }

  /** Ends the sandbox of a file. Comes back with how it ended, and whether the clock did it. */
  async lose(file: number): Promise<Ending & { readonly isLate: boolean }> {
    const sandbox = this.#sandboxes.get(file)!
    this.#sandboxes.delete(file)
    return { ...(await sandbox.dispose()), isLate: this.#late.has(file) }
  }

  /** Must be called in the end: its thread and its processes would stay. */
  async close(): Promise<void> {
    for (const sandbox of this.#sandboxes.values()) sandbox.kill() // a thread that waits for an answer does not end
    await this.#thread.terminate()
    await Promise.all([...this.#sandboxes.values()].map((sandbox) => sandbox.dispose()))
  }

  /** Ends the sandbox whose answer takes too much processor time. */
  #watchClock(): NodeJS.Timeout {
    let turn = -1
    let began: number | undefined
    return setInterval(() => {
      const now = Atomics.load(this.#turns, 0)
      if (now !== turn || now % 2 === 0) {
        ;[turn, began] = [now, undefined]
        return
      }
      // To ask the system takes time: only where an answer has not come since the last look.
      const file = this.#turns[1]!
      const spent = this.#sandboxes.get(file)?.processorTime() ?? 0
      began ??= spent
      if (spent - began < answerLimit) return
      this.#late.add(file)
      this.#sandboxes.get(file)?.kill()
    }, watchInterval)
  }
}

export type Lost = Extract<ArenaAnswer, { readonly kind: 'lost' }>

function portOf(connection: Sandbox['connection']): readonly import('node:worker_threads').MessagePort[] {
  return connection.kind === 'bridge' ? [connection.port] : []
}
