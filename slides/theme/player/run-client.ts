import type { Data, RunSpec } from '@peerlab/engine'
import type { CallReply } from '@peerlab/engine/judging'
import type { Explanation } from '@peerlab/engine/measures'
import { keepWorker, ownScenarios, takeWorker, type RunWorker } from './idle-worker.ts'
import type { Answer, LabCalls, PacketQuestion, Question, Request } from './messages.ts'
import { isLarge, type RecordingData } from '../../../recording/recording.ts'
import { strings } from './strings.ts'
import { labCodeTimeoutMs, Watchdog } from './watchdog.ts'

/** Our own protocols have no infinite loops, and a million nodes are set up in silence for as long as the machine needs. */
const ownPatience = Infinity

/** A scenario from a file of the leader's own may have an infinite loop, but also a large network to set up. */
const filePatience = 30_000

/** A worker that is not there after this long, in ms, will not come: it is a hundred files from a server that may be busy. */
const loadingPatience = 60_000

type Pending = {
  readonly resolve: (answer: Answer) => void
  readonly reject: (error: Error) => void
  readonly onProgress: ((events: number) => void) | undefined
  /** How long it may be silent, in ms. */
  readonly patience: number
}

type RequestBody =
  Exclude<Request, { readonly kind: 'scenario' }> extends infer R ? (R extends Request ? Omit<R, 'id'> : never) : never

/** The page's side of the worker: takes one when it is needed, ends it when it hangs, and forgets outdated runs. */
export class RunClient {
  #own: RunWorker | undefined
  /** Another demo can have the worker: no large run fills its memory. */
  #isReusable = true
  readonly #watchdog = new Watchdog()
  #nextId = 1
  readonly #pending = new Map<number, Pending>()

  /** Runs a spec to its end. A newer run takes the place of one that is still at work. */
  async run(spec: RunSpec, onProgress?: (events: number) => void): Promise<RecordingData> {
    if (this.#pending.size > 0) this.dispose()
    const answer = await this.#ask({ kind: 'run', spec }, onProgress)
    if (answer.kind !== 'recording') throw new Error('the worker returned no recording')
    if (isLarge(answer.recording)) this.#isReusable = false
    return answer.recording
  }

  async inspect(question: Question): Promise<Data> {
    const answer = await this.#ask({ kind: 'inspect', ...question })
    return answer.kind === 'inspected' ? answer.data : null
  }

  async why(question: Question, rumor: string): Promise<Explanation> {
    const answer = await this.#ask({ kind: 'why', ...question, rumor })
    if (answer.kind !== 'explained') throw new Error('the worker returned no explanation')
    return answer.explanation
  }

  async whyPacket(question: PacketQuestion): Promise<Explanation> {
    const answer = await this.#ask({ kind: 'why-packet', ...question })
    if (answer.kind !== 'explained') throw new Error('the worker returned no explanation')
    return answer.explanation
  }

  /** What a function of a lab's file returns, or throws, for each of the arguments. */
  async call(calls: LabCalls): Promise<readonly CallReply[]> {
    const answer = await this.#ask({ kind: 'call', ...calls })
    if (answer.kind !== 'called') throw new Error('the worker returned no replies')
    return answer.replies
  }

  /** Gives up what is asked, and the worker. Nothing is left that uses the processor. */
  dispose(reason = 'the run was stopped'): void {
    for (const { reject } of this.#leaveWorker()) reject(new Superseded(reason))
  }

  #ask(body: RequestBody, onProgress?: (events: number) => void): Promise<Answer> {
    const lab = body.kind === 'call' ? body.lab : body.spec.lab
    if (this.#own?.lab !== lab) this.dispose()
    const { worker } = (this.#own ??= this.#listenTo(takeWorker(lab)))
    const id = this.#nextId++
    const isOfFile = body.kind !== 'call' && ownScenarios.has(body.spec.scenario)
    const patience = lab !== undefined ? labCodeTimeoutMs : isOfFile ? filePatience : ownPatience
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject, onProgress, patience })
      worker.postMessage({ ...body, id } satisfies Request)
      this.#watch()
    })
  }

  #listenTo(own: RunWorker): RunWorker {
    own.worker.onmessage = ({ data }: MessageEvent<Answer>) => this.#receive(data)
    own.worker.onerror = (event) => {
      event.preventDefault()
      this.#failAll(new Error(event.message || strings.notLoaded))
    }
    return own
  }

  /** Ends the worker, or leaves it to the next demo if it is idle. What was still asked of it is the caller's to refuse. */
  #leaveWorker(): readonly Pending[] {
    this.#watchdog.stop()
    const pending = [...this.#pending.values()]
    this.#pending.clear()
    if (this.#own !== undefined) {
      if (pending.length === 0 && this.#own.lab === undefined && this.#isReusable) keepWorker(this.#own)
      else this.#own.worker.terminate()
    }
    this.#own = undefined
    this.#isReusable = true
    return pending
  }

  #receive(answer: Answer): void {
    if (answer.kind === 'ready') {
      this.#own!.isReady = true
      this.#watch()
      return
    }
    const pending = this.#pending.get(answer.id)
    if (pending === undefined) return
    if (answer.kind === 'progress') {
      pending.onProgress?.(answer.events)
      this.#watch()
      return
    }
    this.#pending.delete(answer.id)
    this.#watch()
    if (answer.kind === 'refused') pending.reject(new Error(answer.message))
    else pending.resolve(answer)
  }

  /** Gives the worker more time, while something is asked of it. */
  #watch(): void {
    if (this.#pending.size === 0) return this.#watchdog.stop()
    const patience = Math.max(...[...this.#pending.values()].map((pending) => pending.patience))
    const [time, problem] = this.#own?.isReady
      ? [patience, `the code did not come back within ${patience / 1000} s: a loop in it does not end`]
      : [
          loadingPatience,
          `the simulator did not load within ${loadingPatience / 1000} s: is the slide server still there?`,
        ]
    this.#watchdog.restart(time, () => this.#failAll(new Error(problem)))
  }

  #failAll(error: Error): void {
    this.#isReusable = false
    for (const { reject } of this.#leaveWorker()) reject(error)
  }
}

/** A newer run took the place of this one: nothing to tell anybody. */
export class Superseded extends Error {
  override readonly name = 'Superseded'
}
