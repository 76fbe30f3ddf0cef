/**
 * Push gossip with repair. A node pushes a new rumor to a few neighbors immediately, and then periodically announces
 * its ID so that nodes that missed it can request it. The push is fast but leaves gaps, and the announcements fill them
 * cheaply.
 *
 * Birman et al.: "Bimodal multicast", ACM TOCS 17(2), 1999 (unreliable multicast followed by gossip about what was
 * received). `have` and `want` correspond to GossipSub's IHAVE and IWANT (libp2p/specs, gossipsub v1.0).
 * Simplifications: seen IDs are evicted by count rather than age, and each repair round contacts only one neighbor.
 */
import type { Address } from '../core/address.ts'
import type { Host, Protocol } from '../core/host.ts'
import type { Message } from '../core/data.ts'
import type { Millis } from '../core/time.ts'
import { samplePeers } from '../layers/sample-peers.ts'
import {
  isIdList,
  isRumor,
  createRumor,
  reportDelivered,
  reportDuplicate,
  reportMalformed,
  type Publish,
  type Rumor,
} from './rumor.ts'

export type GossipOptions = {
  /** Number of neighbors that a new rumor is pushed to. */
  readonly fanout: number
  /** Maximum number of hops for the push, from 1 to 255. */
  readonly ttl: number
  /** Interval between repair rounds. 0 disables repair. */
  readonly repairInterval: Millis
  /** Number of repair rounds in which a node announces a rumor after receiving it. */
  readonly repairRounds: number
}

/** Announces the IDs of rumors that the sender has. */
export interface Have extends Message {
  readonly type: 'have'
  readonly ids: readonly string[]
}

/** Requests rumors by ID. */
export interface Want extends Message {
  readonly type: 'want'
  readonly ids: readonly string[]
}

export type GossipMessage = Rumor | Have | Want

/** A node forgets the oldest rumor beyond this many, and would accept it again. */
const maxRumors = 10_000

/** Spreads messages to every node by forwarding them to neighbors, as in lab 03. */
export class Gossip implements Protocol<GossipMessage, Publish> {
  readonly #host: Host<GossipMessage>
  readonly #options: GossipOptions
  readonly #rumors = new Map<string, Rumor>()
  /** Remaining announcement rounds for each rumor ID. */
  readonly #roundsLeft = new Map<string, number>()

  constructor(host: Host<GossipMessage>, options: GossipOptions) {
    this.#host = host
    this.#options = options
  }

  /** @internal Shows this object's state to the debugger, but not to the checks. */
  'peerlab:debugState'(): object {
    return { rumors: this.#rumors, roundsLeft: this.#roundsLeft }
  }

  onCommand(publish: Publish): void {
    this.#accept(createRumor(publish, this.#options.ttl + 1))
  }

  onMessage(from: Address, message: Message): void {
    if (isRumor(message)) this.#onRumor(from, message)
    else if (isHaveOrWant(message)) this.#onHaveOrWant(from, message)
    else reportMalformed(this.#host, message)
  }

  onTimer(): void {
    const ids = [...this.#roundsLeft.keys()]
    for (const peer of samplePeers(this.#host.random, this.#host.neighbors, 1))
      this.#host.send(peer, { type: 'have', ids })
    for (const [id, rounds] of this.#roundsLeft) {
      if (rounds > 1) this.#roundsLeft.set(id, rounds - 1)
      else this.#roundsLeft.delete(id)
    }
    if (this.#roundsLeft.size > 0) this.#host.setTimer('repair', this.#options.repairInterval)
  }

  #onRumor(from: Address, rumor: Rumor): void {
    if (this.#rumors.has(rumor.id)) reportDuplicate(this.#host, rumor.id)
    else this.#accept(rumor, from)
  }

  #onHaveOrWant(from: Address, { type, ids }: Have | Want): void {
    const unique = [...new Set(ids)]
    if (type === 'have') {
      const missing = unique.filter((id) => !this.#rumors.has(id))
      if (missing.length > 0) this.#host.send(from, { type: 'want', ids: missing })
    } else {
      for (const id of unique) {
        const rumor = this.#rumors.get(id)
        // The push phase is over by now, so a TTL of 1 makes the requester announce the rumor without pushing it.
        if (rumor !== undefined) this.#host.send(from, { ...rumor, ttl: 1 })
      }
    }
  }

  #accept(rumor: Rumor, from?: Address): void {
    this.#rumors.set(rumor.id, rumor)
    if (this.#rumors.size > maxRumors) this.#rumors.delete(this.#rumors.keys().next().value!)
    reportDelivered(this.#host, rumor)
    this.#push(rumor, from)
    const { repairInterval, repairRounds } = this.#options
    if (repairInterval === 0 || repairRounds === 0) return
    if (this.#roundsLeft.size === 0) this.#host.setTimer('repair', repairInterval)
    this.#roundsLeft.set(rumor.id, repairRounds)
  }

  #push(rumor: Rumor, from?: Address): void {
    if (rumor.ttl === 1) return
    // Decrement the received TTL without capping it at our own TTL, which matches the rules of lab 03-gossip.
    const onward = { ...rumor, ttl: rumor.ttl - 1 }
    for (const peer of samplePeers(this.#host.random, this.#host.neighbors, this.#options.fanout, from)) {
      this.#host.send(peer, onward)
    }
  }
}

function isHaveOrWant(message: Message): message is Have | Want {
  return (message.type === 'have' || message.type === 'want') && isIdList((message as Partial<Have | Want>).ids)
}
