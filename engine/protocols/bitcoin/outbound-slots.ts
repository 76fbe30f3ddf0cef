import type { Address } from '../../core/address.ts'
import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import { RepeatingTimer } from '../../layers/repeating-timer.ts'
import { groupOf, type Ipv4Endpoint } from '../address-table/endpoint.ts'
import { addressAges } from '../address-table/table-parameters.ts'
import { bitcoinTiming, type BitcoinParameters } from './bitcoin-parameters.ts'
import type { BitcoinLinkKind, Links } from './links.ts'
import type { NodeTable } from './node-table.ts'

const anchorsKey = 'anchors'

/** Seed addresses get a random age between 3 and 7 days. */
const seedAgeMs = { min: 3 * 86_400_000, span: 4 * 86_400_000 } as const

/** We draw at most `max` addresses per dial, and skip recently tried ones during the first `skipRecent` draws. */
const draws = { max: 100, skipRecent: 30 } as const

/**
 * Maintains a node's outbound connections. It dials one address at a time, starting with the anchors and then selecting
 * from the table, with at most one connection per netgroup. It also opens short feeler connections to test addresses.
 */
export class OutboundSlots {
  readonly #host: Host
  readonly #parameters: BitcoinParameters
  readonly #table: NodeTable
  readonly #links: Links
  readonly #seeds: readonly Ipv4Endpoint[]
  readonly #isBanned: (peer: Address) => boolean
  readonly #feeler: RepeatingTimer | undefined
  #anchors: Ipv4Endpoint[] = []
  #startTime: Millis = 0
  #hasAddedSeeds = false
  /** Only one dial is in progress at a time, not counting feelers. */
  #isDialing = false
  #backoffMs: Millis = bitcoinTiming.retry

  constructor(
    host: Host,
    parameters: BitcoinParameters,
    table: NodeTable,
    links: Links,
    seeds: readonly Ipv4Endpoint[],
    isBanned: (peer: Address) => boolean,
  ) {
    this.#host = host
    this.#parameters = parameters
    this.#table = table
    this.#links = links
    this.#seeds = seeds
    this.#isBanned = isBanned
    // Test-before-evict needs feeler connections, even if feelers are disabled for the new table.
    const period = parameters.feelerInterval > 0 ? parameters.feelerInterval : 120_000
    const usesFeelers = parameters.feelerInterval > 0 || parameters.table.testBeforeEvict
    this.#feeler = usesFeelers ? new RepeatingTimer(host, 'feeler', { period, timing: 'poisson' }) : undefined
  }

  start(): void {
    this.#startTime = this.#host.now
    this.#anchors = ((this.#host.storage.get(anchorsKey) ?? []) as Ipv4Endpoint[]).slice(0, this.#parameters.anchors)
    if (this.#table.size === 0) this.#addSeeds()
    this.#scheduleDial()
    this.#feeler?.start()
  }

  opened(peer: Address, kind: BitcoinLinkKind): void {
    this.#table.good(peer)
    if (kind === 'feeler') this.#links.close(peer, 'tested')
    else this.#onDialFinished()
    if (kind === 'block-only') this.#saveAnchors()
  }

  failed(peer: Address, kind: BitcoinLinkKind): void {
    this.#table.failed?.(peer)
    if (kind !== 'feeler') this.#onDialFinished()
  }

  closed(kind: BitcoinLinkKind): void {
    if (kind === 'full-relay' || kind === 'block-only') this.#scheduleDial()
  }

  onTimer(name: string): void {
    if (name === 'feeler') {
      this.#runFeeler()
      this.#feeler!.next(true)
    } else if (!this.#isDialing) {
      this.#dialNext()
    }
  }

  #dialNext(): void {
    const kind = this.#nextOpenSlot()
    if (kind === undefined) return
    const isAlone = this.#links.count('full-relay') === 0
    if (isAlone && this.#host.now - this.#startTime >= bitcoinTiming.seedsAfter && !this.#hasAddedSeeds)
      this.#addSeeds()
    const peer = this.#nextAnchor(kind) ?? this.#choose()
    if (peer === undefined) {
      this.#host.setTimer('open', this.#backoffMs)
      this.#backoffMs = Math.min(2 * this.#backoffMs, bitcoinTiming.maxRetry)
      return
    }
    this.#isDialing = true
    this.#table.attempt(peer)
    this.#links.dial(peer, kind)
  }

  /** Fills the anchor slots first, before an attacker's addresses can take them. */
  #nextOpenSlot(): 'full-relay' | 'block-only' | undefined {
    const { outgoing, blockOnly } = this.#parameters
    const lacksBlockOnly = this.#links.count('block-only') < blockOnly
    if (lacksBlockOnly && this.#anchors.length > 0) return 'block-only'
    if (this.#links.count('full-relay') < outgoing) return 'full-relay'
    return lacksBlockOnly ? 'block-only' : undefined
  }

  #nextAnchor(kind: BitcoinLinkKind): Ipv4Endpoint | undefined {
    if (kind !== 'block-only') return undefined
    for (let anchor = this.#anchors.shift(); anchor !== undefined; anchor = this.#anchors.shift()) {
      if (this.#canDial(anchor)) return anchor
    }
    return undefined
  }

  #choose(): Ipv4Endpoint | undefined {
    const outbound = this.#links.open.filter(({ kind }) => kind === 'full-relay' || kind === 'block-only')
    const groups = new Set(outbound.map(({ peer }) => groupOf(peer)))
    const outgoing = this.#links.count('full-relay')
    for (let i = 0; i < draws.max; i++) {
      const peer = this.#table.select({ outgoing })
      if (peer === undefined) return undefined
      if (groups.has(groupOf(peer)) || !this.#canDial(peer)) continue
      if (i >= draws.skipRecent || !this.#wasJustTried(peer)) return peer
    }
    return undefined
  }

  /** Tests a tried address that's a candidate for eviction or, if there's none, an address in the new table. */
  #runFeeler(): void {
    if (this.#nextOpenSlot() !== undefined) return
    const test = this.#table.selectTriedCollision?.()
    if (test !== undefined && this.#links.to(test) !== undefined) this.#table.good(test) // already connected
    else if (test !== undefined && this.#canDial(test)) return this.#dialFeeler(test)
    if (this.#parameters.feelerInterval === 0) return
    const peer = this.#table.select({ newOnly: true })
    if (peer !== undefined && this.#canDial(peer)) this.#dialFeeler(peer)
  }

  #dialFeeler(peer: Ipv4Endpoint): void {
    this.#table.attempt(peer)
    this.#links.dial(peer, 'feeler')
  }

  #canDial(peer: Ipv4Endpoint): boolean {
    return !this.#links.isTaken(peer) && !this.#isBanned(peer)
  }

  #wasJustTried(peer: Ipv4Endpoint): boolean {
    const { lastTry } = this.#table.find(peer)!
    return lastTry !== undefined && this.#host.now - lastTry < addressAges.recentTry
  }

  #onDialFinished(): void {
    this.#isDialing = false
    this.#scheduleDial()
  }

  #scheduleDial(): void {
    this.#backoffMs = bitcoinTiming.retry
    this.#host.setTimer('open', bitcoinTiming.retry)
  }

  #addSeeds(): void {
    this.#hasAddedSeeds = true
    const { address, now, random } = this.#host
    for (const seed of this.#seeds) {
      if (seed !== address) this.#table.add(seed, address, now - seedAgeMs.min - random.next() * seedAgeMs.span)
    }
  }

  #saveAnchors(): void {
    const peers = this.#links.open.filter(({ kind }) => kind === 'block-only').map(({ peer }) => peer)
    this.#host.storage.set(anchorsKey, peers.slice(-this.#parameters.anchors))
  }
}
