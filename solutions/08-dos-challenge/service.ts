/**
 * Combines two ideas. As in TCP Fast Open (RFC 7413), the server gives each
 * client a cookie that's bound to its address, and the client reuses it, so
 * only its first request pays for a handshake. Requests with a valid cookie
 * then go through least attained service (LAS) scheduling: the IP address that
 * has used the database least goes first, so light users skip the queue and
 * heavy users share the remaining capacity.
 */
import { keyedHash } from '@peerlab/engine/lab'
import type {
  Address,
  Command,
  Host,
  Millis,
  Protocol,
} from '@peerlab/engine/lab'

export interface ServiceOptions {
  readonly isServer: boolean
  readonly work: Millis
}

interface Lookup extends Command {
  readonly key: string
  /** Only set in the server's `result` commands. */
  readonly value: string
}

type ServiceMessage =
  | {
      readonly type: 'get'
      readonly key: string
      readonly cookie: number
      readonly deadline: Millis
    }
  | { readonly type: 'retry'; readonly key: string; readonly cookie: number }
  | { readonly type: 'value'; readonly key: string; readonly value: string }

type End = Required<Protocol<ServiceMessage, Lookup>>

const patienceMs = 1000
const retransmitMs = 240
const maxLatencyMs = 75
const decay = { intervalMs: 1000, factor: 0.9 }

class Client implements End {
  readonly #host: Host<ServiceMessage>
  /** The deadline of each unanswered request, by key. */
  readonly #pending = new Map<string, Millis>()
  #cookie = -1

  constructor(host: Host<ServiceMessage>) {
    this.#host = host
  }

  onStart(): void {}

  onCommand({ key }: Lookup): void {
    this.#pending.set(key, this.#host.now + patienceMs)
    this.#send(key)
  }

  onMessage(_from: Address, message: ServiceMessage): void {
    const { key } = message
    if (!this.#pending.has(key)) return
    if (message.type === 'retry') {
      this.#cookie = message.cookie
      this.#send(key)
    } else if (message.type === 'value') {
      this.#pending.delete(key)
      this.#host.cancelTimer(key)
      this.#host.report('answer', { key, value: message.value })
    }
  }

  onTimer(key: string): void {
    if (this.#host.now < this.#pending.get(key)!) this.#send(key)
    else this.#pending.delete(key)
  }

  #send(key: string): void {
    const deadline = this.#pending.get(key)!
    this.#host.send(this.#host.neighbors[0]!, {
      type: 'get',
      key,
      cookie: this.#cookie,
      deadline,
    })
    this.#host.setTimer(key, retransmitMs)
  }
}

interface Job {
  readonly from: Address
  readonly key: string
  readonly deadline: Millis
  /**
   * Kept until the deadline, so that a lost response doesn't cost another
   * query.
   */
  value?: string
}

interface Account {
  /** The number of queries, with older ones counting for less. */
  usage: number
  queue: Job[]
}

class Server implements End {
  readonly #host: Host<ServiceMessage>
  readonly #workMs: Millis
  readonly #secret: number
  readonly #accounts = new Map<number, Account>()
  readonly #jobs = new Map<string, Job>()
  #current: Job | undefined

  constructor(host: Host<ServiceMessage>, workMs: Millis) {
    this.#host = host
    this.#workMs = workMs
    this.#secret = host.random.integer(2 ** 32)
  }

  onStart(): void {
    this.#host.setTimer('decay', decay.intervalMs)
  }

  onMessage(from: Address, message: ServiceMessage): void {
    if (message.type !== 'get') return
    const { key, deadline } = message
    const cookie = keyedHash(this.#secret, from)
    if (message.cookie !== cookie) {
      return this.#host.send(from, { type: 'retry', key, cookie })
    }
    const known = this.#jobs.get(key)
    if (known !== undefined) return this.#respond(known)
    const ip = Math.floor(from / 2 ** 16)
    const account = this.#accounts.get(ip) ?? { usage: 0, queue: [] }
    this.#accounts.set(ip, account)
    const job = { from, key, deadline }
    this.#jobs.set(key, job)
    account.queue.push(job)
    if (this.#current === undefined) this.#startNext()
  }

  onCommand({ value }: Lookup): void {
    this.#current!.value = value
    this.#respond(this.#current!)
    this.#startNext()
  }

  onTimer(): void {
    for (const account of this.#accounts.values()) account.usage *= decay.factor
    for (const { key, deadline } of this.#jobs.values()) {
      if (deadline < this.#host.now) this.#jobs.delete(key)
    }
    this.#host.setTimer('decay', decay.intervalMs)
  }

  #respond({ from, key, value }: Job): void {
    if (value !== undefined) {
      this.#host.send(from, { type: 'value', key, value })
    }
  }

  /**
   * Only one query is at the database at a time, because a queued query would
   * delay every honest request.
   */
  #startNext(): void {
    const answeredAt = this.#host.now + this.#workMs + maxLatencyMs
    let lightest: Account | undefined
    for (const account of this.#accounts.values()) {
      account.queue = account.queue.filter(
        ({ deadline }) => deadline >= answeredAt,
      )
      if (
        account.queue.length > 0 &&
        (lightest === undefined || account.usage < lightest.usage)
      ) {
        lightest = account
      }
    }
    this.#current = lightest?.queue.shift()
    if (lightest === undefined) return
    lightest.usage++
    this.#host.report('query', { key: this.#current!.key })
  }
}

export class KeyService implements End {
  readonly #end: End

  constructor(host: Host<ServiceMessage>, { isServer, work }: ServiceOptions) {
    this.#end = isServer ? new Server(host, work) : new Client(host)
  }

  onStart(): void {
    this.#end.onStart()
  }

  onCommand(command: Lookup): void {
    this.#end.onCommand(command)
  }

  onMessage(from: Address, message: ServiceMessage): void {
    this.#end.onMessage(from, message)
  }

  onTimer(name: string): void {
    this.#end.onTimer(name)
  }
}
