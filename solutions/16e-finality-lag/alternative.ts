/** A second correct fix: it resends every missing vote, but only to a peer whose own votes arrive on time. */
import type { Address, Host, Protocol } from '@peerlab/engine/lab'

type VoterMessage =
  /** Arrives once the machine has checked the block. Heights count up from 1. */
  | { readonly type: 'block'; readonly height: number }
  /** Approves a block, and tells the recipient the sender's highest finalized block. */
  | { readonly type: 'vote'; readonly height: number; readonly finalized: number }

const quorum = 3
const blockIntervalMs = 2000
const tickMs = 2000
const resendIntervalMs = 10_000
/** In blocks. */
const lagThreshold = 4

/** Votes for each block, and finalizes blocks in order as they reach a quorum. */
export class ApprovalVoter implements Protocol<VoterMessage> {
  readonly #host: Host<VoterMessage>
  /** The voters for each block that isn't finalized yet. */
  readonly #voters = new Map<number, Set<Address>>()
  /** The highest finalized block that each other validator has reported. */
  readonly #peers: Map<Address, number>
  /** The highest block that each peer has voted for. */
  readonly #peerHeads = new Map<Address, number>()
  readonly #resentAt = new Map<Address, number>()
  #head = 0
  #finalized = 0

  constructor(host: Host<VoterMessage>, options: { readonly validators: readonly Address[] }) {
    this.#host = host
    this.#peers = new Map(options.validators.map((peer) => [peer, 0]))
  }

  onStart(): void {
    this.#host.setTimer('tick', tickMs)
  }

  onMessage(from: Address, message: VoterMessage): void {
    if (message.type === 'block') {
      this.#head = Math.max(this.#head, message.height)
      this.#count(this.#host.address, message.height)
      for (const peer of this.#peers.keys()) this.#sendVote(peer, message.height)
    } else if (this.#peers.has(from)) {
      this.#peers.set(from, Math.max(this.#peers.get(from)!, message.finalized))
      this.#peerHeads.set(from, Math.max(this.#peerHeads.get(from) ?? 0, message.height))
      this.#count(from, message.height)
    }
  }

  onTimer(): void {
    this.#host.setTimer('tick', tickMs)
    for (const [peer, finalized] of this.#peers) {
      if (this.#head - finalized < lagThreshold) continue
      this.#host.report('log', { level: 'warn', text: `peer is ${this.#head - finalized} blocks behind`, peer })
      // A peer that's also late with its own votes is overloaded, so our votes are in its inbox rather than lost.
      if ((this.#peerHeads.get(peer) ?? 0) < this.#host.now / blockIntervalMs - 1) continue
      if (this.#host.now < (this.#resentAt.get(peer) ?? -Infinity) + resendIntervalMs) continue
      this.#resentAt.set(peer, this.#host.now)
      for (let height = finalized + 1; height <= this.#head; height++) this.#sendVote(peer, height)
    }
  }

  #sendVote(peer: Address, height: number): void {
    this.#host.send(peer, { type: 'vote', height, finalized: this.#finalized })
  }

  #count(voter: Address, height: number): void {
    if (height <= this.#finalized) return
    this.#voters.set(height, (this.#voters.get(height) ?? new Set<Address>()).add(voter))
    while ((this.#voters.get(this.#finalized + 1)?.size ?? 0) >= quorum) this.#voters.delete(++this.#finalized)
  }
}
