import { isRequestPart, isServiceRequest, ServiceLine } from '@peerlab/engine/lab'
import type { Address, Host, Message, Millis, Protocol, RequestPart } from '@peerlab/engine/lab'

export interface GuardOptions {
  /** How long one request takes to serve, in ms. */
  readonly work: Millis
  /** How many requests can wait. */
  readonly queue: number
  /** How many tokens a bucket holds. It is full at first. */
  readonly burst: number
  /** How many tokens come back to a peer's bucket in a second. */
  readonly rate: number
  /** A peer is not listened to while its score is this or lower: under 0. */
  readonly graylistAt: number
  /** What is left of a score after a second: under 1. */
  readonly decay: number
  /** How many tokens a second there are for all peers that are new; 0 = every new peer is let in. */
  readonly newcomers: number
  /** How long a part of a long request may take, in ms; 0 = as long as it likes. */
  readonly pace: Millis
}

/** Lets through `burst` at once and `rate` a second in the long run. */
class TokenBucket {
  readonly #full: number
  readonly #rate: number
  /** In millionths of a token: each microsecond brings `rate` of them, and whole numbers have no rounding errors. */
  #level: number
  #filledAt = 0

  constructor(burst: number, rate: number) {
    this.#full = burst * 1_000_000
    this.#rate = rate
    this.#level = this.#full
  }

  take(now: Millis): boolean {
    const micros = Math.round(now * 1000)
    this.#level = Math.min(this.#full, this.#level + (micros - this.#filledAt) * this.#rate)
    this.#filledAt = micros
    if (this.#level < 1_000_000) return false
    this.#level -= 1_000_000
    return true
  }
}

/** What the server knows of a peer. */
interface Account {
  readonly bucket: TokenBucket
  score: number
  /** The second up to which the score has faded. */
  second: number
}

/** A long request of which parts are missing. */
interface Unfinished {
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
  readonly #unfinished = new Map<string, Unfinished>()

  constructor(host: Host, options: GuardOptions) {
    this.#host = host
    this.#options = options
    this.#line = new ServiceLine(host, options)
    this.#newcomers = new TokenBucket(options.burst, options.newcomers)
  }

  onMessage(from: Address, message: Message): void {
    if (isServiceRequest(message)) {
      if (this.#isWelcome(from)) this.#line.serve(from, message.number)
    } else if (isRequestPart(message)) {
      this.#collect(from, message)
    } else {
      this.#host.report('malformed', { type: message.type })
    }
  }

  onTimer(name: string): void {
    if (this.#line.onTimer(name)) return
    const request = this.#unfinished.get(name)!
    this.#unfinished.delete(name)
    this.#line.giveUp(request.peer, request.number)
  }

  /** Whether a request of this peer is let in. Who is turned away loses a point. */
  #isWelcome(peer: Address): boolean {
    const account = this.#accountOf(peer)
    if (account !== undefined) {
      this.#fade(account)
      if (account.score > this.#options.graylistAt && account.bucket.take(this.#host.now)) return true
      account.score--
    }
    this.#host.report('refused', { peer })
    return false
  }

  /** Opens an account for a new peer, if there is a token left for new ones: made-up addresses are always new. */
  #accountOf(peer: Address): Account | undefined {
    const known = this.#accounts.get(peer)
    if (known !== undefined) return known
    const { burst, rate, newcomers } = this.#options
    if (newcomers > 0 && !this.#newcomers.take(this.#host.now)) return undefined
    const account = { bucket: new TokenBucket(burst, rate), score: 0, second: this.#second }
    this.#accounts.set(peer, account)
    return account
  }

  #fade(account: Account): void {
    for (; account.second < this.#second; account.second++) account.score *= this.#options.decay
  }

  get #second(): number {
    return Math.floor(this.#host.now / 1000)
  }

  /** The first part takes a token and a place. All parts together have their time, so that who was quick may pause. */
  #collect(peer: Address, { number, part, of }: RequestPart): void {
    const name = `${peer}/${number}`
    if (part === 1 && !this.#unfinished.has(name) && this.#isWelcome(peer) && this.#line.hold(peer, number)) {
      this.#unfinished.set(name, { peer, number, since: this.#host.now, parts: 0 })
    }
    const request = this.#unfinished.get(name)
    if (request === undefined || part !== request.parts + 1) return
    request.parts = part
    if (part === of) {
      this.#unfinished.delete(name)
      this.#host.cancelTimer(name)
      this.#line.serve(peer, number)
    } else if (this.#options.pace > 0) {
      this.#host.setTimer(name, request.since + part * this.#options.pace - this.#host.now)
    }
  }
}
