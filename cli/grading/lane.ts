import { Worker } from 'node:worker_threads'
import type { LabScript } from '../../course/labs/bundle.ts'
import type { Answer, LoadOrder, Order, Printed, Reference } from './judge-worker.ts'
import type { GraderPrograms } from './programs/programs.ts'
import { Sandbox, type Ending, type SandboxOptions } from './sandbox/sandbox.ts'
import { TimeLimits, type Late } from './time-limits.ts'

/** How an order came to its end. */
export interface Outcome {
  readonly answer: Answer
  /** Who was ended by the clock, if anybody was. */
  readonly late: Late | undefined
  /** How many questions the code has answered for it. */
  readonly answers: number
}

export interface Patience {
  /** Processor time for one answer of the code, in ms. */
  readonly answer: number
  /** When all must be over, after so many answers: a time of `performance.now()`. */
  readonly end: (answers: number) => number
}

/** The judge looks through what a run has left in far less than a second of processor time. In ms. */
const judgeLimit = 60_000

/** How often it is looked whether somebody is late, in ms. */
const watchInterval = 50

/** Lanes with a thread in this process. The system tells only what all of them have spent. */
let threads = 0

/** A thread that judges and the sandbox that it asks. Several lanes judge tasks of one submission at the same time. */
export class Lane {
  readonly #options: SandboxOptions
  readonly #turns = new Int32Array(new SharedArrayBuffer(4))
  #thread: Worker | undefined
  #sandbox: Sandbox | undefined
  /** The sandbox has the code of a submission. */
  #isLoaded = false

  constructor(options: SandboxOptions) {
    this.#options = options
  }

  get isLoaded(): boolean {
    return this.#isLoaded
  }

  /** Starts what the next submission needs beside its code. */
  getReady(programs: GraderPrograms): void {
    this.#startThread(programs)
    this.#sandbox ??= new Sandbox(programs.sandbox, undefined, this.#options)
  }

  /** Puts the code of a submission into a sandbox that has seen no other. */
  async load(
    programs: GraderPrograms,
    { code, map }: LabScript,
    order: Pick<LoadOrder, 'lab' | 'key'>,
    patience: Patience,
    onPrint?: (text: string) => void,
  ): Promise<Outcome> {
    if (this.#isLoaded) await this.leave()
    this.getReady(programs)
    const contract = await programs.contractOf(order.lab)
    const { connection } = this.#sandbox!
    this.#sandbox!.load(code)
    this.#isLoaded = true
    const whole = {
      ...order,
      kind: 'load',
      contract,
      sourceMap: map,
      connection,
    } as const
    return await this.ask(whole, patience, onPrint)
  }

  /** Comes back with the answer, or with `lost` once the sandbox is gone. */
  async ask(order: Order, patience: Patience, onPrint?: (text: string) => void): Promise<Outcome> {
    const sandbox = this.#sandbox!
    const limits = new TimeLimits(
      {
        sandbox: { limit: patience.answer, spent: () => sandbox.processorTime() },
        judge: { limit: judgeLimit * threads, spent: ownProcessorTime },
      },
      (turns) => patience.end(turns / 2),
    )
    let late: Late | undefined
    this.#turns[0] = 0
    const watch = setInterval(() => {
      late = limits.late(performance.now(), Atomics.load(this.#turns, 0))
      if (late === undefined) return
      clearInterval(watch)
      sandbox.kill()
      if (late !== 'sandbox') void this.#endThread() // it may not see that the sandbox is gone
    }, watchInterval)
    try {
      const answer = await this.#tell(order, onPrint)
      return { answer, late, answers: Atomics.load(this.#turns, 0) / 2 }
    } finally {
      clearInterval(watch)
    }
  }

  /** Judges the reference, in the thread itself. */
  async measure(programs: GraderPrograms, lab: string, tasks: readonly string[]): Promise<Reference> {
    this.#startThread(programs)
    const answer = await this.#tell({ kind: 'measure', lab, contract: await programs.contractOf(lab), tasks })
    if (answer.kind !== 'reference') throw new Error(`the reference of ${lab} could not be judged`)
    return answer.reference
  }

  /** Ends the code; what is asked of it then is `lost`. */
  kill(): void {
    this.#sandbox?.kill()
  }

  /** Ends the sandbox, if there is one, and comes back when nothing of it is left. */
  async leave(): Promise<Ending | undefined> {
    const sandbox = this.#sandbox
    this.#sandbox = undefined
    this.#isLoaded = false
    return await sandbox?.dispose()
  }

  /** Must be called in the end: thread and sandbox would stay. */
  async close(): Promise<void> {
    this.kill() // a thread that waits for an answer does not end
    await this.#endThread()
    await this.leave()
  }

  #startThread({ thread }: GraderPrograms): void {
    if (this.#thread !== undefined) return
    this.#thread = new Worker(thread, { workerData: this.#turns })
    threads++
    this.#thread.once('exit', () => threads--)
  }

  async #endThread(): Promise<void> {
    const thread = this.#thread
    this.#thread = undefined
    await thread?.terminate()
  }

  /** Gives the thread an order and waits for its last answer. */
  #tell(order: Order, onPrint: (text: string) => void = () => undefined): Promise<Answer> {
    const thread = this.#thread!
    return new Promise((resolve, reject) => {
      const hear = (message: Answer | Printed): void => {
        if (message.kind === 'printed') return onPrint(message.text)
        thread.off('message', hear).off('error', fail).off('exit', lose)
        resolve(message)
      }
      const lose = (): void => resolve({ kind: 'lost', why: undefined, place: undefined })
      // A mistake of ours, in a contract or in the engine; the next submission gets a new thread.
      const fail = (error: unknown): void => {
        this.#thread = undefined
        thread.off('message', hear)
        reject(error as Error)
      }
      thread.on('message', hear).once('error', fail).once('exit', lose)
      const isBridge = order.kind === 'load' && order.connection.kind === 'bridge'
      thread.postMessage(order, isBridge ? [order.connection.port] : [])
    })
  }
}

function ownProcessorTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}
