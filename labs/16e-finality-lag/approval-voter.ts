import type { Address, Host, Protocol } from '@peerlab/engine/lab'

// ── Step 1: your diagnosis ───────────────────────────────────────────────────

/**
 * Your answers describe the original run, so they stay correct after you fix
 * the node.
 */
export function diagnosis() {
  return {
    // The seed at the top of your dashboard.
    seed: 0,
    // Which parachain starts the trouble?
    parachain: '',
    // What is the height of the block with which the trouble starts?
    firstBlock: 0,
    // Why does finality not catch up? README.md lists the options.
    cause: '',
    // Which type of message uses the most CPU time in the last 30 s?
    work: '',
  }
}

// ── Step 2: the node, as it runs in production ───────────────────────────────

type VoterMessage =
  /**
   * Arrives once the machine has checked the block. Heights count up from 1.
   */
  | { readonly type: 'block'; readonly height: number }
  /**
   * Approves a block, and tells the recipient the sender's highest finalized
   * block.
   */
  | {
      readonly type: 'vote'
      readonly height: number
      readonly finalized: number
    }

const quorum = 3
const tickMs = 2000
/** In blocks. */
const lagThreshold = 4

/**
 * Votes for each block, and finalizes blocks in order as they reach a quorum.
 */
export class ApprovalVoter implements Protocol<VoterMessage> {
  readonly #host: Host<VoterMessage>
  /** The voters for each block that isn't finalized yet. */
  readonly #voters = new Map<number, Set<Address>>()
  /** The highest finalized block that each other validator has reported. */
  readonly #peers: Map<Address, number>
  #head = 0
  #finalized = 0

  constructor(
    host: Host<VoterMessage>,
    options: { readonly validators: readonly Address[] },
  ) {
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
      for (const peer of this.#peers.keys()) {
        this.#sendVote(peer, message.height)
      }
    } else if (this.#peers.has(from)) {
      this.#peers.set(from, Math.max(this.#peers.get(from)!, message.finalized))
      this.#count(from, message.height)
    }
  }

  onTimer(): void {
    this.#host.setTimer('tick', tickMs)
    for (const [peer, finalized] of this.#peers) {
      if (this.#head - finalized < lagThreshold) continue
      this.#host.report('log', {
        level: 'warn',
        text: `peer is ${this.#head - finalized} blocks behind`,
        peer,
      })
      for (let height = finalized + 1; height <= this.#head; height++) {
        this.#sendVote(peer, height)
      }
    }
  }

  #sendVote(peer: Address, height: number): void {
    this.#host.send(peer, { type: 'vote', height, finalized: this.#finalized })
  }

  #count(voter: Address, height: number): void {
    if (height <= this.#finalized) return
    this.#voters.set(
      height,
      (this.#voters.get(height) ?? new Set<Address>()).add(voter),
    )
    while ((this.#voters.get(this.#finalized + 1)?.size ?? 0) >= quorum) {
      this.#voters.delete(++this.#finalized)
    }
  }
}
