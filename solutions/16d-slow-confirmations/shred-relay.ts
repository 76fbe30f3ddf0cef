import type { Address, Host, Protocol } from '@peerlab/engine/lab'

// ── Step 1: your diagnosis ───────────────────────────────────────────────────

/**
 * Your answers describe the original run, so they stay correct after you fix
 * the node.
 */
export function diagnosis() {
  return {
    // The seed at the top of your dashboard.
    seed: 424242,
    // In which slot does the trouble start?
    slot: 189505,
    // Which node is that slot's leader?
    leader: 'leader-d',
    // Why do confirmations stay slow? README.md lists the options.
    cause: 'recirculation',
    // Which peer outside your fleet keeps the trouble going?
    peer: 'service-x',
  }
}

// ── Step 2: the fixed node ───────────────────────────────────────────────────

export interface RelayOptions {
  /** The peers below this node in the tree. Each of them needs every shred. */
  readonly downstream: readonly Address[]
}

/** One piece of the block in a slot. Only that slot's leader can sign it. */
type Shred = {
  readonly type: 'shred'
  readonly slot: number
  readonly index: number
  readonly signature: number
}

const recentShredCount = 32

/** Retransmits each new shred to the peers below this node. */
export class ShredRelay implements Protocol<Shred> {
  readonly #host: Host<Shred>
  readonly #downstream: readonly Address[]
  /** Oldest first. */
  readonly #recent = new Set<string>()
  #highestSlot = 0
  /** The highest slot from which a shred has been evicted. */
  #forgottenSlot = -1

  constructor(host: Host<Shred>, options: RelayOptions) {
    this.#host = host
    this.#downstream = options.downstream
  }

  onMessage(from: Address, shred: Shred): void {
    if (shred.slot > this.#highestSlot) {
      this.#highestSlot = shred.slot
      this.#host.report('log', {
        level: 'debug',
        text: `first shred of slot ${shred.slot}`,
        peer: from,
      })
    }
    if (!this.#isNew(shred)) return
    for (const peer of this.#downstream) this.#host.send(peer, shred)
  }

  #isNew({ slot, index }: Shred): boolean {
    // We can no longer tell whether such a shred is new. Dropping one costs a
    // block, but relaying one can start a loop.
    if (slot <= this.#forgottenSlot) return false
    const id = `${slot}/${index}`
    if (this.#recent.has(id)) return false
    this.#recent.add(id)
    if (this.#recent.size > recentShredCount) this.#evictOldest()
    return true
  }

  #evictOldest(): void {
    const [oldest] = this.#recent
    this.#recent.delete(oldest!)
    this.#forgottenSlot = Math.max(this.#forgottenSlot, parseInt(oldest!))
  }
}
