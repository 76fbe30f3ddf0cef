import type { Random } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import type { BucketGrid } from './bucket-grid.ts'
import { isRoutable, type Ipv4Endpoint } from './endpoint.ts'
import { EntryStore } from './entry-store.ts'
import type { PlacementKey } from './placement.ts'
import { getChance, isTerrible, newEntry, type TableEntry } from './table-entry.ts'
import { addressAges, bitcoind093Table, checkTableParameters, type TableParameters } from './table-parameters.ts'
import { TriedCollisions } from './tried-collisions.ts'

export interface AddressTableOptions {
  readonly random: Random
  /** Returns the current time. */
  readonly now: () => Millis
  /** Default: {@link bitcoind093Table}. */
  readonly parameters?: TableParameters
  /** The secret key that maps addresses to buckets. Default: random. */
  readonly key?: PlacementKey
}

/**
 * Bitcoin's address manager (addrman). The new table holds unverified addresses from gossip, and the tried table holds
 * addresses that the node has connected to. Each netgroup (a /16) maps to only a few tried buckets, and gossip from one
 * netgroup maps to only a few new buckets, so an attacker with many addresses in few netgroups can't fill either table.
 *
 * Based on Heilman et al., "Eclipse Attacks on Bitcoin's Peer-to-Peer Network", USENIX Security 2015, sections 2.2 and
 * 2.3, and on src/addrman.cpp in Bitcoin Core. We support only IPv4 and ignore service flags. Eviction from the tried
 * table follows the paper and picks the oldest timestamp among four entries, whereas addrman.cpp in 0.9.3 compares the
 * last successful connections and, because of a bug, evicts a different entry.
 */
export class AddressTable {
  readonly parameters: TableParameters
  /** The secret key that maps addresses to buckets. Persist it along with the addresses. */
  readonly key: PlacementKey
  /** The underlying buckets, exposed for inspection. */
  readonly store: EntryStore
  readonly #random: Random
  readonly #now: () => Millis
  readonly #collisions: TriedCollisions
  /** The time of the last successful connection to any address. */
  #lastGood: Millis | undefined = undefined

  constructor({ random, now, parameters = bitcoind093Table, key }: AddressTableOptions) {
    this.parameters = checkTableParameters(parameters)
    this.key = key ?? [random.integer(2 ** 32), random.integer(2 ** 32)]
    this.store = new EntryStore(parameters, random, this.key)
    this.#random = random
    this.#now = now
    this.#collisions = new TriedCollisions(this.store, random)
  }

  get triedCount(): number {
    return this.store.triedCount
  }

  get newCount(): number {
    return this.store.newCount
  }

  get size(): number {
    return this.triedCount + this.newCount
  }

  /** Returns the entry for an address, or undefined if the address is unknown. */
  find(endpoint: Ipv4Endpoint): Readonly<TableEntry> | undefined {
    return this.store.find(endpoint)
  }

  /**
   * Adds an address that `source` advertised with the timestamp `seen`. Unless the source advertised itself, we
   * backdate the timestamp by two hours. Returns false if the address is unroutable, is already known and gains no
   * further bucket, or doesn't fit.
   */
  add(endpoint: Ipv4Endpoint, source: Ipv4Endpoint, seen: Millis): boolean {
    if (!isRoutable(endpoint) || this.store.isTaken(endpoint)) return false
    const timePenalty = endpoint === source ? 0 : addressAges.timePenalty
    let entry = this.store.find(endpoint)
    if (entry === undefined) {
      entry = newEntry(endpoint, source, seen - timePenalty)
    } else {
      this.#updateTimestamp(entry, seen, timePenalty)
      if (seen <= entry.time || entry.inTried) return false
      const positions = entry.newBuckets.length
      if (positions >= this.parameters.maxNewPositions || this.#random.integer(1 << positions) !== 0) return false
    }
    return this.store.putInNew(entry, this.store.placement.newBucket(endpoint, source), this.#now())
  }

  /** Records a successful inbound or outbound connection, which moves a known address to the tried table. */
  good(endpoint: Ipv4Endpoint): void {
    const now = this.#now()
    this.#lastGood = now
    const entry = this.store.find(endpoint)
    if (entry === undefined) return
    entry.lastSuccess = now
    entry.lastTry = now
    entry.attempts = 0
    if (this.parameters.freshOnSuccess) entry.time = now
    if (entry.inTried) return
    const incumbent = this.store.incumbentOf(entry)
    if (incumbent !== undefined && this.parameters.testBeforeEvict) this.#collisions.add(entry, incumbent)
    else this.store.promote(entry, incumbent)
  }

  /** Records a connection attempt. The attempt counts as a failure until you call {@link good}. */
  attempt(endpoint: Ipv4Endpoint): void {
    const entry = this.store.find(endpoint)
    if (entry === undefined) return
    const now = this.#now()
    entry.lastTry = now
    if (this.parameters.blamesOncePerSuccess && this.#hasCountedFailure(entry)) return
    entry.lastBlamed = now
    entry.attempts++
  }

  /** Refreshes the timestamp of a connected peer, at most once every 20 minutes. */
  connected(endpoint: Ipv4Endpoint): void {
    const entry = this.store.find(endpoint)
    if (entry !== undefined && this.#now() - entry.time > addressAges.refresh) entry.time = this.#now()
  }

  /**
   * Selects an address to dial, or returns undefined if there are no candidates.
   * @param outgoing the current number of outbound connections. Higher values favor the new table.
   */
  select({ outgoing = 0, newOnly = false } = {}): Ipv4Endpoint | undefined {
    if (newOnly ? this.newCount === 0 : this.size === 0) return undefined
    return this.#draw(!newOnly && this.#shouldUseTried(outgoing) ? this.store.tried : this.store.new)
  }

  /** Bitcoin Core's `GetAddr`: returns a random sample of addresses, excluding terrible ones (see {@link isTerrible}). */
  sample(): Readonly<TableEntry>[] {
    const { answerShare, answerMax, horizon } = this.parameters
    const count = Math.min(Math.floor(answerShare * this.size), answerMax)
    const entries = [...this.store.entries].filter((entry) => !isTerrible(entry, this.#now(), horizon))
    return this.#random.sample(entries, count)
  }

  /** Picks the peers to relay an address to. The choice is stable for a day and depends on the secret key. */
  closest(endpoint: Ipv4Endpoint, peers: readonly Ipv4Endpoint[], count: number): Ipv4Endpoint[] {
    return this.store.placement.closest(endpoint, peers, count, this.#now())
  }

  /** Returns a tried address to test before evicting it. Dial it, then call {@link attempt} and {@link good}. */
  selectTriedCollision(): Ipv4Endpoint | undefined {
    this.resolveCollisions()
    return this.#collisions.select()?.endpoint
  }

  /** Resolves collisions whose tests have finished. Call this periodically if test-before-evict is enabled. */
  resolveCollisions(): void {
    this.#collisions.resolve(this.#now())
  }

  /** Uses rejection sampling. As in the paper, each rejection multiplies the acceptance probability by 1.2. */
  #draw(grid: BucketGrid): Ipv4Endpoint {
    for (let factor = 1; ; factor *= 1.2) {
      const entry = grid.draw(this.#random)
      const now = this.#now()
      const chance = getChance(entry, now, this.parameters)
      const roll = this.#random.next()
      if (roll < factor * chance) return entry.endpoint
    }
  }

  /**
   * P(tried) = √ρ (9 - ω) / ((ω + 1) + √ρ (9 - ω)), for ω outbound connections and a ratio ρ of tried to new entries.
   */
  #shouldUseTried(outgoing: number): boolean {
    const { triedCount, newCount } = this
    if (triedCount === 0 || newCount === 0) return newCount === 0
    if (this.parameters.tableChoice === 'even') return this.#random.chance(0.5)
    const connections = Math.min(outgoing, 8)
    const triedWeight = Math.sqrt(triedCount) * (9 - connections)
    const newWeight = Math.sqrt(newCount) * (connections + 1)
    return this.#random.next() * (triedWeight + newWeight) < triedWeight
  }

  /** Whether we've already counted a failure for this entry since the last successful connection to any address. */
  #hasCountedFailure({ lastBlamed }: TableEntry): boolean {
    return lastBlamed !== undefined && (this.#lastGood === undefined || lastBlamed >= this.#lastGood)
  }

  #updateTimestamp(entry: TableEntry, seen: Millis, timePenalty: Millis): void {
    const isOnline = this.#now() - seen < addressAges.online
    const step = isOnline ? addressAges.updateOnline : addressAges.updateOffline
    if (entry.time < seen - step - timePenalty) entry.time = seen - timePenalty
  }
}
