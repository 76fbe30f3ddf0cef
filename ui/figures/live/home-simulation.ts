import { topologyFromEdges, uniformLatency } from '@peerlab/engine'
import { Flooding, type Rumor } from '@peerlab/engine/protocols'
import { LiveNetwork, type MovingPacket } from './live-network.ts'
import { layOutNetwork, type Point } from '../network.ts'

/** A smaller canvas has no room for all the peers, so it shows only part of the network. */
const minSizePx = 200

/**
 * A small flooding simulation for the home page. It imports only the simulator and one protocol, so it loads quickly.
 */
export class HomeSimulation extends LiveNetwork {
  readonly peers: readonly Point[]
  readonly links: readonly (readonly [from: number, to: number])[]
  /** The peers that have received the latest message. */
  readonly informed = new Set<number>()
  publisher = -1
  /** The number of packets sent for the latest message. */
  sent = 0
  /** The IDs of the packets whose receiver already had the message when they were sent. */
  readonly duplicates = new Set<number>()
  #messageCount = 0
  #publishedAt = 0

  /** Lays out the peers in an area of this size, in pixels, leaving a margin at the edges. */
  constructor(canvasWidth: number, canvasHeight: number) {
    const width = Math.max(canvasWidth, minSizePx)
    const height = Math.max(canvasHeight, minSizePx)
    const marginPx = 24
    const { peers, links } = layOutNetwork({
      seed: 11,
      peers: width < 600 ? 44 : 70,
      width,
      height,
      inside: ({ x, y }) => x > marginPx && x < width - marginPx && y > marginPx && y < height - marginPx,
      publisherAt: { x: width / 2, y: height / 2 },
      hops: 0,
      deadEvery: Infinity,
    })
    const indexOf = ({ x, y }: Point): number => peers.findIndex((peer) => peer.x === x && peer.y === y)
    const edges = links.map(([a, b]) => [indexOf(a), indexOf(b)] as const)
    super({
      seed: 11,
      topology: topologyFromEdges(peers.length, edges),
      protocol: (host) => new Flooding(host, { ttl: 255 }),
      latency: uniformLatency(20, 80),
    })
    this.peers = peers
    this.links = edges
    this.simulation.observe({
      onSend: (_time, _from, to, message, _arrival, _cause, id) => {
        if ((message as Rumor).id !== this.#messageId) return
        this.sent++
        if (this.informed.has(to)) this.duplicates.add(id)
      },
      onReport: (_time, node, event, detail) => {
        const { id } = (detail ?? {}) as { readonly id?: string }
        if (event === 'delivered' && id === this.#messageId) this.informed.add(node)
      },
    })
  }

  get #messageId(): string {
    return `message ${this.#messageCount}`
  }

  override get packets(): MovingPacket[] {
    return super.packets.filter(({ message }) => (message as Rumor).id === this.#messageId)
  }

  /** The simulated milliseconds since the latest message was published. */
  get age(): number {
    return this.simulation.now - this.#publishedAt
  }

  get livePeerCount(): number {
    return this.peers.filter((_, peer) => this.isUp(peer)).length
  }

  isUp(peer: number): boolean {
    return this.simulation.isUp(peer)
  }

  /**
   * Restarts the peer if it has crashed. Otherwise, the peer publishes a new message, and we stop tracking the previous
   * message.
   */
  touch(peer: number): void {
    if (this.simulation.restart(peer)) return
    this.#messageCount++
    this.duplicates.clear()
    this.informed.clear()
    this.publisher = peer
    this.sent = 0
    this.#publishedAt = this.simulation.now
    this.simulation.command(peer, { type: 'publish', id: this.#messageId, payload: null })
  }

  /** Crashes every `step`th peer, except for the publisher. */
  crashEvery(step: number): void {
    for (let peer = 0; peer < this.peers.length; peer += step) {
      if (peer === this.publisher) continue
      this.simulation.crash(peer)
      this.informed.delete(peer)
    }
  }

  repair(): void {
    for (const peer of this.peers.keys()) this.simulation.restart(peer)
  }

  nearest(at: Point): number {
    const distances = this.peers.map(({ x, y }) => Math.hypot(x - at.x, y - at.y))
    return distances.indexOf(Math.min(...distances))
  }
}
