import type { EventKind } from '../../core/event-queue.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { uniformLatency } from '../../core/latency.ts'
import type { Observer } from '../../core/observer.ts'
import { ProtocolError } from '../../core/protocol-error.ts'
import { deriveStream } from '../../core/random.ts'
import type { Simulation } from '../../core/simulation.ts'
import type { SubstituteProtocol } from '../../core/substitute.ts'
import type { Millis } from '../../core/time.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { captureOdds, predictedEclipse } from '../../measures/eclipse-odds.ts'
import {
  endpointBook,
  formatEndpoint,
  groupOf,
  randomEndpoint,
  type Ipv4Endpoint,
} from '../../protocols/address-table/endpoint.ts'
import { EclipseAttacker } from '../../protocols/attackers/eclipse-attacker.ts'
import { groupedEndpoints } from '../../protocols/attackers/false-endpoints.ts'
import { BitcoinNode } from '../../protocols/bitcoin/bitcoin-node.ts'
import { bitcoinCore, bitcoind093, type BitcoinParameters } from '../../protocols/bitcoin/bitcoin-parameters.ts'
import type { BitcoinLink } from '../../protocols/bitcoin/links.ts'
import type { ScenarioContext, Curve, World } from '../define-scenario.ts'
import { performNodeAction } from '../shared/node-actions.ts'
import { thinned } from '../shared/thinned.ts'
import { PatientAttacker } from './attack.ts'
import type { LabTable } from './lab-table.ts'
import { LabVictim } from './lab-victim.ts'
import { victimParameters, type EclipseValues } from './parameters.ts'
import { bucketsOf, sharesOf, trialRestarts, type TableShares } from './trial.ts'

const victim = 0

/** How often odds are looked at, and with how many tries. */
const look = { every: 60_000, tries: 200 } as const

/** The same for the table of a lab, which may run in another process. */
const labLook = { every: 300_000, tries: 40 } as const

/** What a node shows, with who is behind each address. Only the victim has a table, and only while it is up. */
export type EclipseLook = {
  readonly state: string
  /** -1 where nobody is. */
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
  /** How many addresses it only heard of. */
  readonly new?: number
  /** For each bucket of them who most are, as a letter: `n`obody, `a`ttacker, `h`onest; `-` where it is empty. */
  readonly newBuckets?: string
}
type Who = EclipseLook['is']
type Peer = Pick<EclipseLook, 'node' | 'endpoint' | 'group' | 'is'>
type Entries = readonly { readonly endpoint: Ipv4Endpoint }[]
type Tried = NonNullable<EclipseLook['tried']>[number]

export class EclipseWorld implements World, Observer {
  readonly simulation: Simulation
  readonly #values: EclipseValues
  readonly #endpoints: readonly Ipv4Endpoint[]
  readonly #substitute: SubstituteProtocol | undefined
  readonly #look: typeof look | typeof labLook
  #victim: BitcoinNode | BitcoinNode<LabTable> | undefined
  /** How the victim keeps its connections. A lab chooses some of it. */
  #parameters: BitcoinParameters
  /** What runs at the others: to look at their connections. */
  readonly #others: { readonly links: readonly BitcoinLink[] }[] = []
  #isRevealed = false
  /** What {@link inspect} last said of the victim; forgotten with each event that can change it. */
  #shown: EclipseLook | undefined
  readonly #entries = new Map<Ipv4Endpoint, Tried>()
  /** For each bucket of the new table: its entries at the last look, and their letter. */
  readonly #lettered: Entries[] = []
  readonly #letters: string[] = []
  #nextLook: Millis = 0
  #restarted: Millis = 0
  #waitsSince: Millis | undefined
  #shares: TableShares = { tried: null, trash: null, triedCount: 0, newCount: 0 }
  #odds: number | null = null
  #predicted: number | null = null
  readonly #history: (readonly [time: Millis, odds: number, predicted: number])[] = []

  constructor({ parameters: values, seed, substitute, simulate }: ScenarioContext<EclipseValues>) {
    const { size, honest, latency, strike, reveal, duration } = values
    if (honest >= size) throw new RangeError(`honest is ${honest} of ${size} nodes; leave the attacker one`)
    this.#values = values
    this.#parameters = victimParameters(values)
    this.#substitute = substitute
    this.#look = substitute === undefined ? look : labLook
    this.#endpoints = drawEndpoints(values, seed)
    const simulation = simulate({
      topology: topologyFromEdges(size, []),
      addresses: endpointBook(this.#endpoints),
      protocol: (host, node, incarnation) => this.#protocolOf(host, node, incarnation),
      latency: uniformLatency(latency / 2, latency * 1.5),
      strict: false, // a lab's table sends nothing itself
    })
    this.simulation = simulation
    simulation.observe(this)
    if (strike > 0 && strike < duration) simulation.schedule(strike, 'strike', () => this.#restart(victim))
    if (reveal > 0 && reveal < duration) simulation.schedule(reveal, 'reveal', () => void (this.#isRevealed = true))
  }

  perform(action: string, values: { readonly [name: string]: unknown }): void {
    if (action === 'strike') this.#restart(values['node'] as number)
    if (action === 'reveal') this.simulation.control('reveal', () => void (this.#isRevealed = true))
    performNodeAction(this.simulation, action, values)
    if (action === 'restart' && values['node'] === victim) this.#wait()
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

  /** What the victim could know itself, until who is who is shown. */
  state(node: number): string {
    if (!this.simulation.isUp(node)) return 'down'
    if (node !== victim) return this.#isRevealed && node >= this.#values.honest ? 'attacker' : 'peer'
    const outgoing = this.#outgoing()
    if (outgoing.length === 0) return 'alone'
    return this.#isRevealed && this.#isEclipsed(outgoing) ? 'eclipsed' : 'healthy'
  }

  inspect(node: number): EclipseLook {
    return node === victim ? (this.#shown ??= this.#inspect(victim)) : this.#inspect(node)
  }

  #inspect(node: number): EclipseLook {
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
      newBuckets: this.#lettersOf(newBuckets, newIn),
    }
  }

  /**
   * How likely a restart now would be the end of it, minute by minute: tries on its table against Heilman et al. 2015,
   * section 3.3, or f^connections where fresh addresses are not preferred. The formula takes all ages at their worst
   * for the attacker, and so is a lower bound.
   */
  curves(points: number): { readonly measured: Curve; readonly formula: Curve | null } {
    const chosen = thinned(this.#history, points)
    return {
      measured: { label: 'restarts the attacker would win', points: chosen.map(([x, odds]) => [x, odds]) },
      formula: { label: 'expected at least', points: chosen.map(([x, , predicted]) => [x, predicted]) },
    }
  }

  isOver(): boolean {
    return false // connections are kept for ever: the duration ends it
  }

  onEvent(number: number, time: Millis, kind: EventKind, node: number): void {
    if (node === victim || kind === 'command' || kind === 'control') this.#shown = undefined
    if (kind === 'restart' && node === victim) this.#restarted = time
    if (time < this.#nextLook) return
    const { every } = this.#look
    this.#nextLook = (Math.floor(time / every) + 1) * every
    if (this.#victim === undefined || !this.simulation.isUp(victim)) return
    try {
      this.#lookAt(this.#victim, time)
    } catch (error) {
      // A lab's table is asked here as well.
      throw new ProtocolError(victim, time, number, 'a restart that is tried out', error)
    }
  }

  #lookAt({ table }: BitcoinNode | BitcoinNode<LabTable>, now: Millis): void {
    const { seed } = this.simulation
    const nodeAt = (endpoint: Ipv4Endpoint): number => this.simulation.addresses.nodeOf(endpoint)
    const isAttacker = (endpoint: Ipv4Endpoint): boolean => this.#isAttacker(endpoint)
    const answers = (endpoint: Ipv4Endpoint): boolean => nodeAt(endpoint) >= 0 && this.simulation.isUp(nodeAt(endpoint))
    this.#shares = sharesOf(table, isAttacker, (endpoint) => nodeAt(endpoint) < 0)
    if (this.#shares.tried === null) return
    const { outgoing, anchors } = this.#parameters
    const label = `${now}`
    const options = { seed, label, now, connections: outgoing, tries: this.#look.tries, answers, isAttacker }
    // Of a lab the table alone counts: its anchors may have been the attacker's before.
    const hasAnchors = anchors > 0 && this.#substitute === undefined
    const isAnchored = hasAnchors && this.#links().some(({ kind, peer }) => kind === 'block-only' && !isAttacker(peer))
    this.#odds = isAnchored ? 0 : trialRestarts(table, options)
    this.#predicted = this.#predict(now, outgoing)
    this.#history.push([now, this.#odds, this.#predicted])
  }

  #predict(now: Millis, connections: number): number {
    const { round, start } = this.#values
    const share = this.#shares.tried!
    const isUniform = this.#substitute !== undefined || this.#parameters.table.selection === 'uniform'
    if (isUniform) return captureOdds(share, connections)
    const honest = this.#outgoing().filter(({ peer }) => !this.#isAttacker(peer)).length
    const connectedShare = Math.min(honest / this.#shares.triedCount, 1 - share)
    // Who was connected before a restart has been seen since then at the latest: others are older than that.
    const duration = Math.max(0, now - Math.max(start, this.#restarted))
    // Attackers who wait were seen before that.
    const oldest = round + (this.#waitsSince === undefined ? 0 : now - this.#waitsSince)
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

  /** All that it opened, as the formula counts it. Honest nodes that have come to it are shown as `incoming`. */
  #isEclipsed(outgoing: readonly BitcoinLink[]): boolean {
    return this.#captured(outgoing) === outgoing.length
  }

  #isAttacker(endpoint: Ipv4Endpoint): boolean {
    return this.simulation.addresses.nodeOf(endpoint) >= this.#values.honest
  }

  #describe(endpoint: Ipv4Endpoint): Peer {
    const node = this.simulation.addresses.nodeOf(endpoint)
    return { node, endpoint: formatEndpoint(endpoint), group: groupOf(endpoint), is: this.#whoIs(endpoint) }
  }

  /** The same object each time: a recording of a whole run keeps it once. */
  #describeTried(endpoint: Ipv4Endpoint, bucket: number): Tried {
    let entry = this.#entries.get(endpoint)
    if (entry?.bucket !== bucket) {
      entry = { bucket, endpoint: formatEndpoint(endpoint), is: this.#whoIs(endpoint) }
      this.#entries.set(endpoint, entry)
    }
    return entry
  }

  #whoIs(endpoint: Ipv4Endpoint): Who {
    const node = this.simulation.addresses.nodeOf(endpoint)
    return node < 0 ? 'nobody' : node >= this.#values.honest ? 'attacker' : 'honest'
  }

  /** A table has up to 65,536 entries, and few of its buckets change between two looks. */
  #lettersOf(buckets: number, entriesIn: (bucket: number) => Entries): string {
    const letters = this.#letters
    for (let bucket = 0; bucket < buckets; bucket++) {
      const entries = entriesIn(bucket)
      if (entries === this.#lettered[bucket]) continue
      this.#lettered[bucket] = entries
      letters[bucket] = this.#mostOf(entries)
    }
    return letters.slice(0, buckets).join('')
  }

  #mostOf(entries: Entries): string {
    const count = { n: 0, a: 0, h: 0 }
    for (const { endpoint } of entries) count[this.#whoIs(endpoint)[0] as keyof typeof count]++
    if (entries.length === 0) return '-'
    return count.n >= count.a && count.n >= count.h ? 'n' : count.a >= count.h ? 'a' : 'h'
  }

  #restart(node: number): void {
    const { simulation } = this
    simulation.command(node, { type: 'shutdown' })
    simulation.crash(node)
    simulation.restart(node)
    if (node === victim) this.#wait()
  }

  /** Whoever attacks has seen all of its connections to the victim end, or has brought it about. */
  #wait(): void {
    const { honest, size } = this.#values
    this.#waitsSince ??= this.simulation.now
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
      const patient = new PatientAttacker(attacker)
      this.#others[node] = patient
      return patient
    }
    const seeds = this.#endpoints.slice(0, honest)
    const parameters =
      node === victim ? victimParameters(this.#values) : release === 'today' ? bitcoinCore : bitcoind093
    if (node === victim && this.#substitute !== undefined) {
      const setup = { substitute: this.#substitute, seed: this.simulation.seed, node, incarnation }
      const onStart = (own: BitcoinNode<LabTable>, chosen: BitcoinParameters): void => {
        this.#victim = own
        this.#parameters = chosen
      }
      return new LabVictim(host, { parameters, seeds, setup, onStart })
    }
    const own = new BitcoinNode(host, { parameters, seeds })
    if (node === victim) this.#victim = own
    this.#others[node] = own
    return own
  }
}

function drawEndpoints({ size, honest, perGroup }: EclipseValues, seed: number): Ipv4Endpoint[] {
  const random = deriveStream(seed, 'endpoints')
  const endpoints = new Map<number, Ipv4Endpoint>()
  // One honest node a group: as a network of thousands looks from one node.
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
