/** A second correct fix: shreds expire. The cache still overflows, but a loop dies out once its shreds are too old. */
import type { Address, Host, Protocol } from '@peerlab/engine/lab'

export interface RelayOptions {
  /** The peers below this node in the tree. Each of them needs every shred. */
  readonly downstream: readonly Address[]
}

/** One piece of the block in a slot. Only that slot's leader can sign it. */
type Shred = { readonly type: 'shred'; readonly slot: number; readonly index: number; readonly signature: number }

const recentShredCount = 32
const maxAgeInSlots = 4

/** Retransmits each new shred to the peers below this node. */
export class ShredRelay implements Protocol<Shred> {
  readonly #host: Host<Shred>
  readonly #downstream: readonly Address[]
  /** Oldest first. */
  readonly #recent = new Set<string>()
  #highestSlot = 0

  constructor(host: Host<Shred>, options: RelayOptions) {
    this.#host = host
    this.#downstream = options.downstream
  }

  onMessage(from: Address, shred: Shred): void {
    if (shred.slot > this.#highestSlot) {
      this.#highestSlot = shred.slot
      this.#host.report('log', { level: 'debug', text: `first shred of slot ${shred.slot}`, peer: from })
    }
    if (!this.#isNew(shred)) return
    for (const peer of this.#downstream) this.#host.send(peer, shred)
  }

  #isNew({ slot, index }: Shred): boolean {
    if (slot < this.#highestSlot - maxAgeInSlots) return false
    const id = `${slot}/${index}`
    if (this.#recent.has(id)) return false
    this.#recent.add(id)
    const [oldest] = this.#recent
    if (this.#recent.size > recentShredCount) this.#recent.delete(oldest!)
    return true
  }
}
