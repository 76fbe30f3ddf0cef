import type { Address } from '../../core/address.ts'
import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import type { GossipSubParameters } from './parameters.ts'
import type { PeerScore } from './peer-score.ts'
import type { Peers } from './peers.ts'

interface FanoutEntry {
  readonly peers: Set<Address>
  lastPublished: Millis
}

/** Tracks the fanout peers for topics that this node publishes to without subscribing. */
export class Fanout {
  readonly #host: Host
  readonly #parameters: GossipSubParameters
  readonly #peers: Peers
  readonly #score: PeerScore
  readonly #entries = new Map<string, FanoutEntry>()

  constructor(host: Host, parameters: GossipSubParameters, peers: Peers, score: PeerScore) {
    this.#host = host
    this.#parameters = parameters
    this.#peers = peers
    this.#score = score
  }

  get topics(): string[] {
    return [...this.#entries.keys()]
  }

  of(topic: string): ReadonlySet<Address> | undefined {
    return this.#entries.get(topic)?.peers
  }

  /** Returns the peers to publish to, and resets the topic's fanout TTL. */
  publish(topic: string): ReadonlySet<Address> {
    let entry = this.#entries.get(topic)
    if (entry === undefined) {
      entry = { peers: new Set(), lastPublished: 0 }
      this.#entries.set(topic, entry)
    }
    entry.lastPublished = this.#host.now
    if (entry.peers.size === 0) this.#fill(topic, entry.peers)
    return entry.peers
  }

  /** Removes and returns the topic's fanout peers, so that they can seed the mesh when the node subscribes. */
  take(topic: string): Address[] {
    const peers = [...(this.#entries.get(topic)?.peers ?? [])]
    this.#entries.delete(topic)
    return peers
  }

  /** Expires idle topics and replaces unsuitable peers. Call this on every heartbeat. */
  maintain(): void {
    for (const [topic, { peers, lastPublished }] of this.#entries) {
      if (this.#host.now - lastPublished > this.#parameters.fanoutTtl) {
        this.#entries.delete(topic)
        continue
      }
      for (const peer of peers)
        if (!this.#meetsPublishThreshold(peer) || !this.#peers.isIn(topic, peer)) peers.delete(peer)
      this.#fill(topic, peers)
    }
  }

  #fill(topic: string, peers: Set<Address>): void {
    const missing = this.#parameters.d - peers.size
    if (missing <= 0) return
    const candidates = this.#peers.in(topic).filter((peer) => !peers.has(peer) && this.#meetsPublishThreshold(peer))
    for (const peer of this.#host.random.sample(candidates, missing)) peers.add(peer)
  }

  #meetsPublishThreshold(peer: Address): boolean {
    return this.#score.of(peer) >= this.#score.thresholds.publish
  }
}
