import type { Observer } from '../../../core/observer.ts'
import type { Millis } from '../../../core/time.ts'
import type { RequestPart } from '../../../layers/request-queue.ts'
import type { Curve } from '../../../framework/define-scenario.ts'
import type { Values } from './parameters.ts'

/** The sliding window for rates and ratios. */
const window: Millis = 2000

/** Measures the load on the server and how many honest requests it serves. */
export class FloodMetrics implements Observer {
  /** Whether each client's most recent request was served. */
  readonly served: (boolean | undefined)[] = []
  /** The fraction of honest requests served, over time. */
  readonly history: (readonly [time: Millis, share: number])[] = []
  readonly #server: number
  /** Honest requests that completed or timed out within the window. */
  readonly #results: { readonly time: Millis; readonly isServed: boolean }[] = []
  /** Arrival times of requests within the window. */
  readonly #arrivals: Millis[] = []
  /** How many of `#results` were served. */
  #servedCount = 0
  #refused = 0
  #overloaded = 0

  constructor(server: number) {
    this.#server = server
  }

  at(now: Millis, flooding: ReadonlySet<number>) {
    while (this.#arrivals.length > 0 && this.#arrivals[0]! <= now - window) this.#arrivals.shift()
    return {
      served: this.#share(),
      offered: (this.#arrivals.length * 1000) / Math.min(window, Math.max(now, 1)),
      refused: this.#refused,
      overloaded: this.#overloaded,
      starved: this.served.filter((isServed, node) => isServed === false && !flooding.has(node)).length,
    }
  }

  onEvent(_n: number, time: Millis, kind: string, node: number, _peer: number, subject: unknown): void {
    if (kind !== 'message' || node !== this.#server || ((subject as Partial<RequestPart>).part ?? 1) !== 1) return
    while (this.#arrivals.length > 0 && this.#arrivals[0]! <= time - window) this.#arrivals.shift()
    this.#arrivals.push(time)
  }

  onReport(time: Millis, node: number, event: string): void {
    if (event === 'refused') this.#refused++
    if (event === 'overload') this.#overloaded++
    if (event !== 'served' && event !== 'unserved') return
    const isServed = event === 'served'
    this.served[node] = isServed
    this.#results.push({ time, isServed })
    if (isServed) this.#servedCount++
    while (this.#results[0]!.time <= time - window) {
      if (this.#results.shift()!.isServed) this.#servedCount--
    }
    this.history.push([time, this.#share()!])
  }

  #share(): number | null {
    if (this.#results.length === 0) return null
    return this.#servedCount / this.#results.length
  }
}

/**
 * Predicts the fraction of honest requests served during a sustained flood. A shared queue or bucket treats all
 * requests equally, so at an offered load R it passes r / R of them, where r is the server's capacity or the rate
 * limit. Per-peer buckets pass r for each peer. Returns null if anything other than these limits affects the result.
 */
export function expectedServedCurve(values: Values, flooding: number, floodStart: Millis, now: Millis): Curve | null {
  const { attack, graylist, newcomers } = values
  if (attack !== 'flood' || graylist !== 0 || newcomers !== 0) return null
  const expected = expectedShare(values, flooding)
  const points = [
    [0, 1],
    [floodStart, 1],
    [floodStart, expected],
    [Math.max(floodStart, now), expected],
  ] as const
  return { label: 'expected with the limit', points }
}

/** The steady-state fraction served, given how many nodes are flooding. */
function expectedShare(values: Values, flooding: number): number {
  const { size, floodRate, honestRate, capacity, limit, source, allowed, allowedPerPeer, flooders } = values
  const floods = flooding * floodRate
  const honest = (size - 1 - flooding) * honestRate
  const passRatio = (rate: number, offered: number): number => Math.min(1, rate / offered)
  if (limit !== 'per-peer') {
    return passRatio(limit === 'overall' ? Math.min(allowed, capacity) : capacity, floods + honest)
  }
  if (source === 'made-up') return passRatio(capacity, floods + honest)
  if (source === 'own') {
    const passed = flooding * Math.min(floodRate, allowedPerPeer) + honest
    return Math.min(1, allowedPerPeer / honestRate) * passRatio(capacity, passed)
  }
  const clients = size - 1 - flooders
  const loadPerClient = floods / clients + honestRate
  return (
    passRatio(allowedPerPeer, loadPerClient) * passRatio(capacity, clients * Math.min(loadPerClient, allowedPerPeer))
  )
}
