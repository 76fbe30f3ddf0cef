import type { EventKind } from '../../../core/event-queue.ts'
import type { Host, Protocol } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import type { Observer } from '../../../core/observer.ts'
import { ProtocolError } from '../../../core/protocol-error.ts'
import { deriveStream } from '../../../core/random.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { SubstituteProtocol } from '../../../core/substitute.ts'
import type { Millis } from '../../../core/time.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import { captureOdds, predictedEclipse } from '../../../measures/eclipse-odds.ts'
import {
  endpointBook,
  formatEndpoint,
  groupOf,
  randomEndpoint,
  type Ipv4Endpoint,
} from '../../../protocols/address-table/endpoint.ts'
import { EclipseAttacker } from '../../../protocols/attackers/eclipse-attacker.ts'
import { groupedEndpoints } from '../../../protocols/attackers/attacker-endpoints.ts'
import { BitcoinNode } from '../../../protocols/bitcoin/bitcoin-node.ts'
import { bitcoinCore, bitcoind093, type BitcoinParameters } from '../../../protocols/bitcoin/bitcoin-parameters.ts'
import type { BitcoinLink } from '../../../protocols/bitcoin/links.ts'
import type { ScenarioContext, Curve, World } from '../../../framework/define-scenario.ts'
import { performNodeAction } from '../../../framework/node-actions.ts'
import { thinned } from '../../shared/thinned.ts'
import { PausableAttacker } from './attack.ts'
import type { LabTable } from './lab-table.ts'
import { LabVictim } from './lab-victim.ts'
import { endpointLookup } from './lab-table.ts'
import { victimParameters, type EclipseValues } from './parameters.ts'
import { agesOf, bucketsOf, sharesOf, trialRestarts, type TableShares } from './trial.ts'

const victim = 0

/** The interval between estimates of the attacker's odds, and the number of trial restarts per estimate. */
const sampling = { intervalMs: 60_000, tries: 200 } as const

/** We sample a student's table less often because it may run in another process. */
const labSampling = { intervalMs: 300_000, tries: 40 } as const

/** A node's state for the views, including who really owns each address. Only a running victim has table fields. */
export type EclipseInspection = {
  readonly state: string
  /** -1 for a dead address. */
  readonly node: number
  readonly endpoint: string
  readonly group: number
  readonly is: 'honest' | 'attacker' | 'nobody'
  readonly links: readonly {
    readonly node: number
    readonly endpoint: string
    readonly group: number
    readonly is: 'honest' | 'attacker' | 'nobody'
    readonly kind: string
    readonly since: Millis
  }[]
  readonly release?: string
  readonly triedBuckets?: number
  readonly bucketSize?: number
  readonly tried?: readonly {
    readonly bucket: number
    readonly endpoint: string
    readonly is: 'honest' | 'attacker' | 'nobody'
  }[]
  /** The number of addresses in the new table. */
  readonly new?: number
  /** One letter per new bucket for its most common owner: `n` (dead), `a` (attacker), `h` (honest), or `-` (empty). */
  readonly newBuckets?: string
}

/** The victim's tried table, sampled once a minute. A student's table has no timestamps, so its samples are empty. */
export type EclipseHistory = readonly {
  readonly time: Millis
  /** `chance` is the probability that a restarted node accepts the address on its first draw. */
  readonly tried: readonly { readonly isAttacker: boolean; readonly age: Millis; readonly chance: number }[]
}[]

type Owner = EclipseInspection['is']
type Peer = Pick<EclipseInspection, 'node' | 'endpoint' | 'group' | 'is'>
type Entries = readonly { readonly endpoint: Ipv4Endpoint }[]
type Tried = NonNullable<EclipseInspection['tried']>[number]

export class EclipseWorld implements World, Observer {
  readonly simulation: Simulation
  readonly #values: EclipseValues
  readonly #endpoints: readonly Ipv4Endpoint[]
  readonly #substitute: SubstituteProtocol | undefined
  readonly #sampling: typeof sampling | typeof labSampling
  #victim: BitcoinNode | BitcoinNode<LabTable> | undefined
  /** The victim's connection policy, including any countermeasures that a student chose. */
  #parameters: BitcoinParameters
  /** The other nodes' protocols, kept so that we can inspect their connections. */
  readonly #others: { readonly links: readonly BitcoinLink[] }[] = []
  #isRevealed = false
  /** The cached {@link inspect} result for the victim, cleared by any event that could change it. */
  #victimSnapshot: EclipseInspection | undefined
  readonly #entries = new Map<Ipv4Endpoint, Tried>()
  /** Caches each new bucket's entries and owner letter from the previous inspection. */
  readonly #cachedBuckets: Entries[] = []
  readonly #cachedOwners: string[] = []
  #nextSampleTime: Millis = 0
  #lastRestartTime: Millis = 0
  #pausedAt: Millis | undefined
  #shares: TableShares = { tried: null, trash: null, triedCount: 0, newCount: 0 }
  #odds: number | null = null
  #predicted: number | null = null
  readonly #history: (readonly [time: Millis, odds: number, predicted: number])[] = []
  readonly #ages: EclipseHistory[number][] = []

  constructor({ parameters: values, seed, substitute, simulate }: ScenarioContext<EclipseValues>) {
    const { size, honest, latency, strike, reveal, duration } = values
    if (honest >= size)
      throw new RangeError(`honest is ${honest}, but there are only ${size} nodes; leave at least one for the attacker`)
    this.#values = values
    this.#parameters = victimParameters(values)
    this.#substitute = substitute
    this.#sampling = substitute === undefined ? sampling : labSampling
    this.#endpoints = drawEndpoints(values, seed)
    const simulation = simulate({
      topology: topologyFromEdges(size, []),
      addresses: endpointBook(this.#endpoints),
      protocol: (host, node, incarnation) => this.#protocolOf(host, node, incarnation),
      latency: uniformLatency(latency / 2, latency * 1.5),
      strict: false, // a student's table doesn't send messages
    })
    this.simulation = simulation
    simulation.observe(this)
    if (strike > 0 && strike < duration) simulation.schedule(strike, 'strike', () => this.#restart(victim))
    if (reveal > 0 && reveal < duration)
      simulation.schedule(reveal, 'reveal', () => {
        this.#isRevealed = true
      })
  }

  perform(action: string, values: { readonly [name: string]: unknown }): void {
    if (action === 'strike') this.#restart(values['node'] as number)
    if (action === 'reveal')
      this.simulation.control('reveal', () => {
        this.#isRevealed = true
      })
    performNodeAction(this.simulation, action, values)
    if (action === 'restart' && values['node'] === victim) this.#pauseAttack()
  }

  measures(): { readonly [name: string]: number | null } {
    const outgoing = this.#outgoing()
    const incoming = this.#links().filter(({ kind, peer }) => kind === 'incoming' && !this.#isAttacker(peer))
    return {
      odds: this.#odds,
      predicted: this.#predicted,
      captured: outgoing.length === 0 ? null : this.#captured(outgoing) / outgoing.length,
      outgoing: outgoing.length,
      incoming: incoming.length,
      tried: this.#shares.tried,
      trash: this.#shares.trash,
      addresses: this.#shares.triedCount + this.#shares.newCount,
      restarts: this.simulation.incarnation(victim),
      groups: new Set(this.#endpoints.slice(this.#values.honest).map(groupOf)).size,
    }
  }

  /** Until the attacker is revealed, states reflect only what the victim could observe. */
  state(node: number): string {
    if (!this.simulation.isUp(node)) return 'down'
    if (node !== victim) return this.#isRevealed && node >= this.#values.honest ? 'attacker' : 'peer'
    const outgoing = this.#outgoing()
    if (outgoing.length === 0) return 'alone'
    return this.#isRevealed && this.#isEclipsed(outgoing) ? 'eclipsed' : 'healthy'
  }

  inspect(node: number): EclipseInspection {
    return node === victim ? (this.#victimSnapshot ??= this.#inspect(victim)) : this.#inspect(node)
  }

  #inspect(node: number): EclipseInspection {
    const links = (node === victim ? this.#links() : (this.#others[node]?.links ?? [])).map(
      ({ peer, kind, since }) => ({ ...this.#describe(peer), kind, since }),
    )
    const about = { state: this.state(node), ...this.#describe(this.#endpoints[node]!), links }
    const table = this.#victim?.table
    if (node !== victim || !this.simulation.isUp(victim) || table === undefined) return about
    const { triedBuckets, newBuckets, bucketSize } = this.#parameters.table
    const { tried, newIn, newCount } = bucketsOf(table, bucketSize)
    return {
      ...about,
      release: this.#values.release,
      triedBuckets,
      bucketSize,
      tried: tried.slice(0, 500).map(([bucket, endpoint]) => this.#describeTried(endpoint, bucket)),
      new: newCount,
      newBuckets: this.#bucketOwners(newBuckets, newIn),
    }
  }

  /**
   * Plots the probability that a restart would eclipse the victim, minute by minute. It compares trial restarts with
   * the formula in Heilman et al. 2015, section 3.3, or with f^connections if selection is uniform. The formula assumes
   * worst-case ages for the attacker, so it's a lower bound.
   */
  curves(points: number): { readonly measured: Curve; readonly formula: Curve | null } {
    const chosen = thinned(this.#history, points)
    return {
      measured: { label: 'restarts the attacker would win', points: chosen.map(([x, odds]) => [x, odds]) },
      formula: { label: 'predicted lower bound', points: chosen.map(([x, , predicted]) => [x, predicted]) },
    }
  }

  history(): EclipseHistory {
    return this.#ages
  }

  isOver(): boolean {
    return false // nodes keep their connections open, so only the duration ends the run
  }

  onEvent(number: number, time: Millis, kind: EventKind, node: number): void {
    if (node === victim || kind === 'command' || kind === 'control') this.#victimSnapshot = undefined
    if (kind === 'restart' && node === victim) this.#lastRestartTime = time
    if (time < this.#nextSampleTime) return
    const { intervalMs } = this.#sampling
    this.#nextSampleTime = (Math.floor(time / intervalMs) + 1) * intervalMs
    if (this.#victim === undefined || !this.simulation.isUp(victim)) return
    try {
      this.#sample(this.#victim, time)
    } catch (error) {
      // Trial restarts call the student's table, which can throw.
      throw new ProtocolError(victim, time, number, 'a trial restart', error)
    }
  }

  #sample({ table }: BitcoinNode | BitcoinNode<LabTable>, now: Millis): void {
    const { seed } = this.simulation
    const nodeAt = (endpoint: Ipv4Endpoint): number => this.simulation.addresses.nodeOf(endpoint)
    const isAttacker = (endpoint: Ipv4Endpoint): boolean => this.#isAttacker(endpoint)
    const isReachable = (endpoint: Ipv4Endpoint): boolean =>
      nodeAt(endpoint) >= 0 && this.simulation.isUp(nodeAt(endpoint))
    this.#shares = sharesOf(table, isAttacker, (endpoint) => nodeAt(endpoint) < 0)
    if (this.#shares.tried === null) return
    const { outgoing, anchors } = this.#parameters
    const label = `${now}`
    const options = { seed, label, now, connections: outgoing, tries: this.#sampling.tries, isReachable, isAttacker }
    // For a student's table we ignore anchors, because the attacker may have captured them earlier.
    const hasAnchors = anchors > 0 && this.#substitute === undefined
    const isAnchored = hasAnchors && this.#links().some(({ kind, peer }) => kind === 'block-only' && !isAttacker(peer))
    this.#odds = isAnchored ? 0 : trialRestarts(table, options)
    this.#predicted = this.#predict(now, outgoing)
    this.#ages.push({ time: now, tried: agesOf(table, now, isAttacker) })
    this.#history.push([now, this.#odds, this.#predicted])
  }

  #predict(now: Millis, connections: number): number {
    const { round, start } = this.#values
    const share = this.#shares.tried!
    const isUniform = this.#substitute !== undefined || this.#parameters.table.selection === 'uniform'
    if (isUniform) return captureOdds(share, connections)
    const honest = this.#outgoing().filter(({ peer }) => !this.#isAttacker(peer)).length
    const connectedShare = Math.min(honest / this.#shares.triedCount, 1 - share)
    // Peers that were connected before a restart were last seen at that restart, so honest entries can be that recent.
    const duration = Math.max(0, now - Math.max(start, this.#lastRestartTime))
    // The attacker's entries keep aging after the attack rounds are paused.
    const oldest = round + (this.#pausedAt === undefined ? 0 : now - this.#pausedAt)
    return predictedEclipse({ share, connectedShare, round: oldest, duration, connections })
  }

  #links(): readonly BitcoinLink[] {
    return this.simulation.isUp(victim) ? (this.#victim?.links ?? []) : []
  }

  #outgoing(): BitcoinLink[] {
    return this.#links().filter(({ kind }) => kind === 'full-relay' || kind === 'block-only')
  }

  #captured(links: readonly BitcoinLink[]): number {
    return links.filter(({ peer }) => this.#isAttacker(peer)).length
  }

  /** Like the formula, this considers only outbound connections. Honest inbound peers count toward `incoming`. */
  #isEclipsed(outgoing: readonly BitcoinLink[]): boolean {
    return this.#captured(outgoing) === outgoing.length
  }

  #isAttacker(endpoint: Ipv4Endpoint): boolean {
    return this.simulation.addresses.nodeOf(endpoint) >= this.#values.honest
  }

  #describe(endpoint: Ipv4Endpoint): Peer {
    const node = this.simulation.addresses.nodeOf(endpoint)
    return { node, endpoint: formatEndpoint(endpoint), group: groupOf(endpoint), is: this.#ownerOf(endpoint) }
  }

  /** Reuses the same object for each table entry, so that a recording of the run stores each entry only once. */
  #describeTried(endpoint: Ipv4Endpoint, bucket: number): Tried {
    let entry = this.#entries.get(endpoint)
    if (entry?.bucket !== bucket) {
      entry = { bucket, endpoint: formatEndpoint(endpoint), is: this.#ownerOf(endpoint) }
      this.#entries.set(endpoint, entry)
    }
    return entry
  }

  #ownerOf(endpoint: Ipv4Endpoint): Owner {
    const node = this.simulation.addresses.nodeOf(endpoint)
    return node < 0 ? 'nobody' : node >= this.#values.honest ? 'attacker' : 'honest'
  }

  /** Recomputes only the buckets that changed, because a table can have up to 65,536 entries. */
  #bucketOwners(buckets: number, entriesIn: (bucket: number) => Entries): string {
    const letters = this.#cachedOwners
    for (let bucket = 0; bucket < buckets; bucket++) {
      const entries = entriesIn(bucket)
      if (entries === this.#cachedBuckets[bucket]) continue
      this.#cachedBuckets[bucket] = entries
      letters[bucket] = this.#majorityOwner(entries)
    }
    return letters.slice(0, buckets).join('')
  }

  #majorityOwner(entries: Entries): string {
    const count = { n: 0, a: 0, h: 0 }
    for (const { endpoint } of entries) count[this.#ownerOf(endpoint)[0] as keyof typeof count]++
    if (entries.length === 0) return '-'
    return count.n >= count.a && count.n >= count.h ? 'n' : count.a >= count.h ? 'a' : 'h'
  }

  #restart(node: number): void {
    const { simulation } = this
    simulation.command(node, { type: 'shutdown' })
    simulation.crash(node)
    simulation.restart(node)
    if (node === victim) this.#pauseAttack()
  }

  /** Pauses the attack. The attacker either caused the restart or noticed that all of its connections closed. */
  #pauseAttack(): void {
    const { honest, size } = this.#values
    this.#pausedAt ??= this.simulation.now
    for (let node = honest; node < size; node++) this.simulation.command(node, { type: 'wait' })
  }

  #protocolOf(host: Host, node: number, incarnation: number): Protocol {
    const { honest, release, round, start, gather, trash, size } = this.#values
    if (node >= honest) {
      const phase = (node - honest) / (size - honest)
      const attacker = new EclipseAttacker(host, {
        victim: this.#endpoints[victim]!,
        round,
        start: start + phase * gather,
        trash,
        phase,
      })
      const pausable = new PausableAttacker(attacker)
      this.#others[node] = pausable
      return pausable
    }
    const seeds = this.#endpoints.slice(0, honest)
    const parameters =
      node === victim ? victimParameters(this.#values) : release === 'today' ? bitcoinCore : bitcoind093
    if (node === victim && this.#substitute !== undefined) {
      const { seed, addresses } = this.simulation
      const setup = { substitute: this.#substitute, seed, node, incarnation, nodeOf: endpointLookup(addresses) }
      const onStart = (bitcoinNode: BitcoinNode<LabTable>, chosen: BitcoinParameters): void => {
        this.#victim = bitcoinNode
        this.#parameters = chosen
      }
      return new LabVictim(host, { parameters, seeds, setup, onStart })
    }
    const bitcoinNode = new BitcoinNode(host, { parameters, seeds })
    if (node === victim) this.#victim = bitcoinNode
    this.#others[node] = bitcoinNode
    return bitcoinNode
  }
}

function drawEndpoints({ size, honest, perGroup }: EclipseValues, seed: number): Ipv4Endpoint[] {
  const random = deriveStream(seed, 'endpoints')
  const endpoints = new Map<number, Ipv4Endpoint>()
  // Give each honest node its own netgroup, as a sample from a network of thousands would have.
  while (endpoints.size < honest) {
    const endpoint = randomEndpoint(random, 8333)
    endpoints.set(groupOf(endpoint), endpoint)
  }
  const groups = Math.ceil((size - honest) / perGroup)
  for (;;) {
    const attackers = groupedEndpoints(random, { groups, perGroup }).slice(0, size - honest)
    if (attackers.every((each) => !endpoints.has(groupOf(each)))) return [...endpoints.values(), ...attackers]
  }
}
