import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import { checkInteger, checkNumber } from '../core/validation.ts'
import type { Host } from '../core/host.ts'
import { maxMillis, type Millis } from '../core/time.ts'

/** A request for one unit of work. The response echoes its `number`. */
export interface ServiceRequest extends Message {
  readonly type: 'request'
  readonly number: number
}

/**
 * One part of a multipart request. Parts are numbered from 1 to `of` and sent in order, and the last part completes the
 * request.
 */
export interface RequestPart extends Message {
  readonly type: 'part'
  readonly number: number
  readonly part: number
  readonly of: number
}

export interface ServiceResponse extends Message {
  readonly type: 'response'
  readonly number: number
}

/**
 * Returns true if a message is a well-formed request. Checking `type` isn't enough, because the sender may be
 * malicious.
 */
export function isServiceRequest(message: Message): message is ServiceRequest {
  return message.type === 'request' && Number.isSafeInteger((message as ServiceRequest).number)
}

/** Whether a message is a valid part of a request, with `part` from 1 to `of`. */
export function isRequestPart(message: Message): message is RequestPart {
  const { type, number, part, of } = message as RequestPart
  return type === 'part' && [number, part, of].every(Number.isSafeInteger) && part >= 1 && part <= of
}

export interface ServiceLineOptions {
  /** The time that it takes to process one request, in milliseconds. It must be positive. */
  readonly work: Millis
  /** The queue's capacity (0 or more). Requests that arrive when it's full are dropped. Default: 20. */
  readonly queue?: number
}

interface Job {
  readonly peer: Address
  readonly number: number
}

/**
 * A single-threaded server with a bounded FIFO request queue. A partially received request can reserve a slot in the
 * queue. The server reports `overload` when it rejects a request, and `given-up` when it releases a reserved slot.
 *
 * Your protocol must forward timers with `if (this.#line.onTimer(name)) return`.
 */
export class ServiceLine {
  readonly #host: Host<ServiceResponse>
  readonly #serviceTimeMs: Millis
  readonly #capacity: number
  readonly #queue: Job[] = []
  readonly #reserved = new Set<string>()
  #current: Job | undefined

  constructor(host: Host, { work, queue = 20 }: ServiceLineOptions) {
    this.#host = host
    this.#serviceTimeMs = checkNumber('work', work, { min: 0.001, max: maxMillis })
    this.#capacity = checkInteger('queue', queue, { min: 0, max: 1_000_000 })
  }

  /** @internal Shows this object's state to the debugger and the growth check. */
  'peerlab:privateFields'(): object {
    return { '#queue': this.#queue, '#reserved': this.#reserved, '#current': this.#current }
  }

  /** The number of queue slots in use, including reserved ones. */
  get waiting(): number {
    return this.#queue.length + this.#reserved.size
  }

  /** Processes a complete request, or queues it if the server is busy. Returns false if the queue is full. */
  serve(peer: Address, number: number): boolean {
    const hasReservation = this.#reserved.delete(requestKey(peer, number))
    if (this.#current === undefined) this.#startJob({ peer, number })
    else if (hasReservation || this.waiting < this.#capacity) this.#queue.push({ peer, number })
    else return this.#reject()
    return true
  }

  /** Reserves a slot for a partially received request. Returns false if the queue is full. */
  hold(peer: Address, number: number): boolean {
    if (this.waiting >= this.#capacity) return this.#reject()
    this.#reserved.add(requestKey(peer, number))
    return true
  }

  /** Abandons a partially received request and releases its slot. */
  giveUp(peer: Address, number: number): void {
    if (this.#reserved.delete(requestKey(peer, number))) this.#host.report('given-up', { peer, number })
  }

  /** Handles a timer. Returns true if the timer belongs to this layer. */
  onTimer(name: string): boolean {
    if (name !== 'work') return false
    const { peer, number } = this.#current!
    this.#host.send(peer, { type: 'response', number })
    this.#current = undefined
    const next = this.#queue.shift()
    if (next !== undefined) this.#startJob(next)
    return true
  }

  #startJob(job: Job): void {
    this.#current = job
    this.#host.setTimer('work', this.#serviceTimeMs)
  }

  #reject(): false {
    this.#host.report('overload')
    return false
  }
}

function requestKey(peer: Address, number: number): string {
  return `${peer}/${number}`
}
