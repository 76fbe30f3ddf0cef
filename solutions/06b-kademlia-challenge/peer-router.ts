/**
 * Recursive routing (Dabek et al., "Designing a DHT for low latency and high
 * throughput", NSDI 2004). Each node forwards the query instead of returning
 * contacts, and the target responds directly, so a hop costs half of a round
 * trip.
 *
 * The requester can't see where a recursive query was lost, so each hop
 * forwards it to several contacts. The copies also race each other, which finds
 * a low-latency route without measuring any links.
 */
import type { Address, Command, Host, Protocol } from '@peerlab/engine/lab'

/** A node ID as 8 big-endian bytes. */
export type Id = Uint8Array

export interface Contact {
  readonly id: Id
  readonly address: Address
}

/** Asks this node to find the address of the node whose ID is `target`. */
export interface StartLookup extends Command {
  readonly type: 'lookup'
  readonly target: Id
}

export interface RouterOptions {
  /** This node's ID. */
  readonly id: Id
  /**
   * The initial routing table, with up to 3 contacts per k-bucket. Some of them
   * may be offline.
   */
  readonly contacts: readonly Contact[]
}

/** Formats an ID for use in reports. */
export function toHex(id: Id): string {
  return Array.from(id, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

/**
 * Returns a negative number if `a` is closer to the target than `b`, a positive
 * number if it's farther, or 0.
 */
export function compareDistance(target: Id, a: Id, b: Id): number {
  for (let i = 0; i < target.length; i++) {
    const difference = (a[i]! ^ target[i]!) - (b[i]! ^ target[i]!)
    if (difference !== 0) return difference
  }
  return 0
}

interface Route {
  readonly type: 'route'
  readonly target: Id
  readonly origin: Address
  readonly attempt: number
}

type RouterMessage = Route | { readonly type: 'found'; readonly target: Id }

const fanout = 2
/**
 * The first hop has the most influence on the route, and widening it doesn't
 * multiply the later hops' traffic.
 */
const firstFanout = 4
const retryAfterMs = 800
const maxAttempts = 4

export class PeerRouter implements Protocol<RouterMessage, StartLookup> {
  readonly #host: Host<RouterMessage>
  readonly #options: RouterOptions
  /**
   * This node's unfinished lookups, keyed by the target in hex, which is also
   * the name of the retry timer.
   */
  readonly #pending = new Map<string, Route>()
  readonly #forwarded = new Set<string>()

  constructor(host: Host<RouterMessage>, options: RouterOptions) {
    this.#host = host
    this.#options = options
  }

  onCommand({ target }: StartLookup): void {
    this.#start({
      type: 'route',
      target,
      origin: this.#host.address,
      attempt: 1,
    })
  }

  onMessage(from: Address, message: RouterMessage): void {
    const { target } = message
    if (message.type === 'found') {
      if (this.#pending.delete(toHex(target))) {
        this.#host.report('lookup', { target: toHex(target), closest: [from] })
      }
    } else if (compareDistance(target, this.#options.id, target) === 0) {
      // Respond to every copy, because a response can be lost too.
      this.#host.send(message.origin, { type: 'found', target })
    } else {
      this.#forward(message, fanout)
    }
  }

  onTimer(name: string): void {
    const route = this.#pending.get(name)
    if (route !== undefined && route.attempt < maxAttempts) {
      this.#start({ ...route, attempt: route.attempt + 1 })
    }
  }

  #start(route: Route): void {
    this.#pending.set(toHex(route.target), route)
    this.#host.setTimer(toHex(route.target), retryAfterMs)
    this.#forward(route, firstFanout * route.attempt)
  }

  #forward(route: Route, count: number): void {
    const { target, origin, attempt } = route
    const key = `${origin}/${toHex(target)}/${attempt}`
    if (this.#forwarded.has(key)) return
    this.#forwarded.add(key)
    const closest = this.#options.contacts.toSorted((a, b) =>
      compareDistance(target, a.id, b.id),
    )
    const knowsTarget =
      closest[0] !== undefined &&
      compareDistance(target, closest[0].id, target) === 0
    for (const { address } of closest.slice(0, knowsTarget ? 1 : count)) {
      this.#host.send(address, route)
    }
  }
}
