import type { Millis } from '@peerlab/engine/lab'
import type { EdgeHost, Job } from './types.ts'

/**
 * Gives the machine one job at a time, so that incoming messages never wait
 * behind more than one.
 */
export class WorkQueue {
  readonly #host: EdgeHost
  readonly #maxLookups: number
  readonly #waiting: { readonly job: Job; readonly queuedAt: Millis }[] = []
  #isBusy = false

  constructor(host: EdgeHost, maxLookups: number) {
    this.#host = host
    this.#maxLookups = maxLookups
  }

  /** Under load, we drop queries but never blocks. */
  add(job: Job): void {
    const lookups = this.#waiting.flatMap((each) =>
      each.job.type === 'lookup' ? [each.job] : [],
    )
    if (job.type === 'lookup' && lookups.length >= this.#maxLookups) return
    this.#waiting.push({ job, queuedAt: this.#host.now })
    if (!this.#isBusy) this.#startNext()
  }

  onDone(): void {
    this.#isBusy = false
    this.#startNext()
  }

  #startNext(): void {
    const next = this.#waiting.shift()
    if (next === undefined) return
    this.#isBusy = true
    this.#host.send(this.#host.address, next.job)
  }
}
