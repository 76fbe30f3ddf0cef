import { availableParallelism, totalmem } from 'node:os'

/** Who is waiting for a job, most urgent first. The arena is on the projector, and the board is filled in before anyone asks. */
const priorities = ['presenter', 'participant', 'arena', 'board', 'score'] as const
export type Priority = (typeof priorities)[number]

/** The presenter and the participants each have a slot of their own, so that a long job can't keep them waiting. */
const lanes = ['presenter', 'participant', 'background'] as const
type Lane = (typeof lanes)[number]

const bytesPerSlot = 400e6
/** The background gets a slot for each core, up to four. All slots together use at most half of the memory. */
export const backgroundSlots = Math.max(
  1,
  Math.min(availableParallelism(), 4, Math.floor(totalmem() / 2 / bytesPerSlot) - 2),
)

export interface JobOptions {
  readonly priority: Priority
  /** An owner's jobs run one at a time, and the owner who has used the least time goes first. */
  readonly owner: unknown
  /** How many slots the job fills, up to {@link backgroundSlots}. Default: 1. */
  readonly slots?: number
  /** Whether the job goes ahead of its owner's earlier ones. */
  readonly isNewestFirst?: boolean
}

/** What a job gets when it starts. */
export interface JobContext {
  readonly signal: AbortSignal
  /** If it's true, the job should run at a low CPU priority. */
  readonly isBackground: boolean
}

export interface Job<T> {
  /** Rejects with an `AbortError` if the job is canceled. */
  readonly result: Promise<T>
  /** Says that the presenter is now waiting for this job. */
  promote(): void
  cancel(): void
}

interface Entry extends Required<JobOptions> {
  priority: Priority
  readonly run: (isBackground: boolean) => Promise<void>
}

/** Decides when each job on participants' code runs, so that together they stay within the laptop's cores and memory. */
export class JobQueue {
  readonly #freeSlots: Record<Lane, number>
  readonly #waiting = new Set<Entry>()
  readonly #running = new Set<Entry>()
  readonly #usedMs = new Map<unknown, number>()
  readonly #ended = new AbortController()
  #isScheduled = false

  constructor(slots = backgroundSlots) {
    this.#freeSlots = { presenter: 1, participant: 1, background: slots }
  }

  add<T>(options: JobOptions, work: (context: JobContext) => Promise<T>): Job<T> {
    const canceled = new AbortController()
    const signal = AbortSignal.any([canceled.signal, this.#ended.signal])
    const { promise, resolve, reject } = Promise.withResolvers<T>()
    const run = (isBackground: boolean): Promise<void> =>
      Promise.try(work, { signal, isBackground }).then(resolve, reject)
    const entry: Entry = { slots: 1, isNewestFirst: false, ...options, run }
    const drop = (): void => {
      this.#waiting.delete(entry)
      reject(signal.reason)
      this.#schedule()
    }
    const promote = (): void => {
      entry.priority = 'presenter'
      this.#schedule()
    }
    this.#waiting.add(entry)
    if (signal.aborted) drop()
    signal.addEventListener('abort', drop)
    this.#schedule()
    const result = promise.finally(() => signal.removeEventListener('abort', drop))
    return { result, promote, cancel: () => canceled.abort() }
  }

  /** Cancels every job, including those that are added later. */
  end(): void {
    this.#ended.abort()
  }

  /** Waits for a microtask, so that the jobs that arrive together are ordered together. */
  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    queueMicrotask(() => {
      this.#isScheduled = false
      for (const lane of lanes)
        for (let next = this.#next(lane); next && next.slots <= this.#freeSlots[lane]; next = this.#next(lane))
          void this.#run(next, lane)
    })
  }

  #next(lane: Lane): Entry | undefined {
    const busyOwners = new Set(this.#running.values().map(({ owner }) => owner))
    const rank = ({ priority }: Entry): number => priorities.indexOf(priority)
    const usedMs = ({ owner }: Entry): number => this.#usedMs.get(owner) ?? 0
    const ready = [...this.#waiting]
      .filter(({ priority }) => lane === 'background' || priority === lane)
      .filter(({ priority, owner }) => priority === 'presenter' || !busyOwners.has(owner))
      .sort((a, b) => rank(a) - rank(b) || usedMs(a) - usedMs(b))
    const [first] = ready
    return first?.isNewestFirst ? ready.findLast(({ owner }) => owner === first.owner) : first
  }

  async #run(entry: Entry, lane: Lane): Promise<void> {
    const startedAt = performance.now()
    this.#waiting.delete(entry)
    this.#running.add(entry)
    this.#freeSlots[lane] -= entry.slots
    await entry.run(lane === 'background')
    this.#freeSlots[lane] += entry.slots
    this.#running.delete(entry)
    this.#usedMs.set(entry.owner, (this.#usedMs.get(entry.owner) ?? 0) + performance.now() - startedAt)
    this.#schedule()
  }
}
