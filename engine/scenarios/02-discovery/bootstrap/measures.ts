import type { Address } from '../../../core/address.ts'
import type { Data } from '../../../core/data.ts'
import type { EventKind } from '../../../core/event-queue.ts'
import type { Observer } from '../../../core/observer.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { Millis } from '../../../core/time.ts'
import { History } from '../../../measures/history.ts'
import type { PeerLinks } from '../../../measures/peer-links.ts'
import type { Curve } from '../../../framework/define-scenario.ts'
import { arrivalTimer, type Role } from '../../shared/bootstrap-roles.ts'
import { ratio } from '../../shared/ratio.ts'

/** Metrics for the `bootstrap` scenario. They cover online honest nodes only, since slow nodes may never connect. */
export class BootstrapMeasures implements Observer {
  readonly #simulation: Simulation
  readonly #roles: readonly Role[]
  readonly #arrivals: readonly Millis[]
  readonly #links: PeerLinks
  readonly #honestCount: number
  /** The honest nodes whose arrival time hasn't come yet, latest first. */
  readonly #awaited: number[]
  readonly #counted = new Set<number>()
  readonly #connected = new Set<number>()
  /** The nodes that the current event may have moved into or out of those two sets. */
  #affected: number[] = []
  readonly #shares = new History()
  #isStale = false
  #time: Millis = 0
  #time95: Millis | null = null

  constructor(
    simulation: Simulation,
    { roles, arrivals }: { readonly roles: readonly Role[]; readonly arrivals: readonly Millis[] },
    links: PeerLinks,
  ) {
    this.#simulation = simulation
    this.#roles = roles
    this.#arrivals = arrivals
    this.#links = links
    this.#awaited = [...roles.keys()].filter((node) => roles[node] === 'honest')
    this.#awaited.sort((a, b) => arrivals[b]! - arrivals[a]!)
    this.#honestCount = this.#awaited.length
  }

  /** Returns true once the node's arrival time has passed or it has been restarted. */
  hasJoined(node: number): boolean {
    return this.#simulation.now >= this.#arrivals[node]! || this.#simulation.incarnation(node) > 0
  }

  /**
   * Returns true if the node reports a peer other than a bootnode or an attacker. Only its own reports matter, so views
   * need to redraw a node only after that node's events.
   */
  reportsPeers(node: number): boolean {
    return [...this.#links.linksOf(node).keys()].some((peer) => {
      const role = this.#roles[this.#simulation.addresses.nodeOf(peer)]
      return role !== undefined && role !== 'bootnode' && role !== 'liar'
    })
  }

  now(): { readonly [name: string]: number | null } {
    this.#recordShare()
    const nodes = [...this.#counted]
    const connected = this.#connected.size
    const parts = this.#links.parts((node) => this.#isCounted(node))
    const outgoing = nodes.flatMap((node) =>
      [...this.#links.linksOf(node)].flatMap(([peer, { isOutgoing }]) => (isOutgoing ? [peer] : [])),
    )
    const known = nodes.flatMap((node) => [...this.#links.knownTo(node).keys()])
    const roleAt = (address: (typeof known)[number]): Role | undefined =>
      this.#roles[this.#simulation.addresses.nodeOf(address)]
    const isDead = (address: (typeof known)[number]): boolean => {
      const node = this.#simulation.addresses.nodeOf(address)
      return node < 0 || !this.#simulation.isUp(node)
    }
    const reportsAddresses = this.#links.hasKnown && nodes.length > 0
    return {
      connected: ratio(connected, nodes.length),
      together: ratio(parts[0] ?? 0, nodes.length),
      alone: nodes.length - connected,
      outgoing: ratio(outgoing.length, nodes.length),
      messages: this.#simulation.packets.sent,
      known: reportsAddresses ? known.length / nodes.length : null,
      deadEntries: ratio(known.filter(isDead).length, known.length),
      liarEntries: ratio(known.filter((address) => roleAt(address) === 'liar').length, known.length),
      fooled: ratio(outgoing.filter((address) => roleAt(address) === 'liar').length, outgoing.length),
      time95: this.#time95,
    }
  }

  /**
   * Returns the fraction of connected nodes over time, up to the last event, downsampled to at most `points` points.
   */
  history(points: number): Curve['points'] {
    this.#recordShare()
    return this.#shares.points(points, this.#time)
  }

  onEvent(_number: number, time: Millis, kind: EventKind, node: number, _peer: number, subject: unknown): void {
    this.#recordShare()
    this.#time = time
    const isArrival = kind === 'start' || kind === 'restart' || (kind === 'timer' && subject === arrivalTimer)
    const changesNode = isArrival || kind === 'crash'
    this.#affected = changesNode ? [node, ...this.#links.peersOf(node)] : []
    if (changesNode) this.#isStale = true
  }

  onReport(_time: Millis, node: number, event: string, detail: Data | undefined): void {
    if (event !== 'connected' && event !== 'disconnected') return
    this.#isStale = true
    // Lab code can report anything as the peer, but that only yields node -1, which is never counted.
    const { peer } = (detail ?? {}) as { readonly peer: Address }
    this.#affected.push(node, this.#simulation.addresses.nodeOf(peer))
  }

  /** Records the fraction of connected nodes if the previous event may have changed it. */
  #recordShare(): void {
    while (this.#awaited.length > 0 && this.#arrivals[this.#awaited.at(-1)!]! <= this.#simulation.now)
      this.#recount(this.#awaited.pop()!)
    for (const node of this.#affected) this.#recount(node)
    if (!this.#isStale) return
    this.#isStale = false
    if (this.#counted.size === 0) return
    const share = this.#connected.size / this.#counted.size
    if (share === this.#shares.latest) return
    this.#shares.note(this.#time, share)
    const isComplete = this.#counted.size === this.#honestCount
    if (this.#time95 === null && isComplete && share >= 0.95) this.#time95 = this.#time
  }

  #recount(node: number): void {
    this.#counted.delete(node)
    this.#connected.delete(node)
    if (!this.#isCounted(node)) return
    this.#counted.add(node)
    if (this.#links.peersOf(node).some((peer) => this.#isCounted(peer))) this.#connected.add(node)
  }

  #isCounted(node: number): boolean {
    return this.#roles[node] === 'honest' && this.#simulation.isUp(node) && this.hasJoined(node)
  }
}
