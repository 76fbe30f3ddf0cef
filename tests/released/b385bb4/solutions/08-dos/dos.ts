import { isRequestPart, isServiceRequest, ServiceLine } from '@peerlab/engine/lab'
import type { Address, Host, Message, Millis, Protocol, RequestPart } from '@peerlab/engine/lab'

export interface GuardOptions {
  /** Time to serve one request, in milliseconds. */
  readonly work: Millis
  /** Maximum number of queued requests. */
  readonly queue: number
  /** The capacity of each token bucket. Buckets start full. */
  readonly burst: number
  /** Tokens added to each peer's bucket per second. */
  readonly rate: number
  /** Peers are ignored while their score is at or below this negative threshold. */
  readonly graylistAt: number
  /** Scores are multiplied by this factor, which is less than 1, once per second. */
  readonly decay: number
  /** Tokens added per second to the bucket that all new peers share. 0 disables this limit. */
  readonly newcomers: number
  /** Time allowed per part of a multipart request, in milliseconds. 0 disables the deadline. */
  readonly pace: Millis
}

/** Allows bursts of up to `burst` requests and a sustained `rate` per second. */
class TokenBucket {
  readonly #capacity: number
  readonly #rate: number
  /** In millionths of a token. Each microsecond adds exactly `rate` units, so there are no rounding errors. */
  #level: number
  #filledAt = 0

  constructor(burst: number, rate: number) {
    this.#capacity = burst * 1_000_000
    this.#rate = rate
    this.#level = this.#capacity
  }

  take(now: Millis): boolean {
    const micros = Math.round(now * 1000)
    this.#level = Math.min(this.#capacity, this.#level + (micros - this.#filledAt) * this.#rate)
    this.#filledAt = micros
    if (this.#level < 1_000_000) return false
    this.#level -= 1_000_000
    return true
  }
}

/** The state that the server keeps for each peer. */
interface Account {
  readonly bucket: TokenBucket
  score: number
  /** The last second for which decay has been applied. */
  second: number
}

/** A multipart request that's still missing parts. */
interface PartialRequest {
  readonly peer: Address
  readonly number: number
  readonly since: Millis
  parts: number
}

export class GuardedServer implements Protocol {
  readonly #host: Host
  readonly #options: GuardOptions
  readonly #line: ServiceLine
  readonly #accounts = new Map<Address, Account>()
  readonly #newcomers: TokenBucket
  readonly #partials = new Map<string, PartialRequest>()

  constructor(host: Host, options: GuardOptions) {
    this.#host = host
    this.#options = options
    this.#line = new ServiceLine(host, options)
    this.#newcomers = new TokenBucket(options.burst, options.newcomers)
  }

  onMessage(from: Address, message: Message): void {
    if (isServiceRequest(message)) {
      if (this.#admit(from)) this.#line.serve(from, message.number)
    } else if (isRequestPart(message)) {
      this.#onPart(from, message)
    } else {
      this.#host.report('malformed', { type: message.type })
    }
  }

  onTimer(name: string): void {
    if (this.#line.onTimer(name)) return
    const request = this.#partials.get(name)!
    this.#partials.delete(name)
    this.#line.giveUp(request.peer, request.number)
  }

  /** Decides whether to admit a request. Each rejection costs the peer a point. */
  #admit(peer: Address): boolean {
    const account = this.#getOrCreateAccount(peer)
    if (account !== undefined) {
      this.#applyDecay(account)
      if (account.score > this.#options.graylistAt && account.bucket.take(this.#host.now)) return true
      account.score--
    }
    this.#host.report('refused', { peer })
    return false
  }

  /** Returns undefined if the limit on new peers is exhausted, which keeps spoofed addresses out of the map. */
  #getOrCreateAccount(peer: Address): Account | undefined {
    const existing = this.#accounts.get(peer)
    if (existing !== undefined) return existing
    const { burst, rate, newcomers } = this.#options
    if (newcomers > 0 && !this.#newcomers.take(this.#host.now)) return undefined
    const account = { bucket: new TokenBucket(burst, rate), score: 0, second: this.#second }
    this.#accounts.set(peer, account)
    return account
  }

  #applyDecay(account: Account): void {
    for (; account.second < this.#second; account.second++) account.score *= this.#options.decay
  }

  get #second(): number {
    return Math.floor(this.#host.now / 1000)
  }

  /** Part 1 takes a token and a queue slot. Each part extends the deadline by `pace`, so unused time carries over. */
  #onPart(peer: Address, { number, part, of }: RequestPart): void {
    const name = `${peer}/${number}`
    if (part === 1 && !this.#partials.has(name) && this.#admit(peer) && this.#line.hold(peer, number)) {
      this.#partials.set(name, { peer, number, since: this.#host.now, parts: 0 })
    }
    const request = this.#partials.get(name)
    if (request === undefined || part !== request.parts + 1) return
    request.parts = part
    if (part === of) {
      this.#partials.delete(name)
      this.#host.cancelTimer(name)
      this.#line.serve(peer, number)
    } else if (this.#options.pace > 0) {
      this.#host.setTimer(name, request.since + part * this.#options.pace - this.#host.now)
    }
  }
}
