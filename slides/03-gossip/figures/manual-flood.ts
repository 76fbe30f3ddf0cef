/** A flood in which each node holds the message until the reader tells it to forward. */
import type { Address } from '@peerlab/engine'
import { Flooding, type Rumor } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'
import { nodes, publisher, smallNetwork } from './small-network.ts'

const rumor: Rumor = { type: 'rumor', id: 'news', payload: null, ttl: 255 }

export class ManualFlood extends LiveNetwork {
  /** For each node, the sender of every copy that it has received. The publisher's first copy is its own. */
  readonly senders: number[][]
  /** For each node, the number of times that it has forwarded. */
  readonly forwards = nodes.map(() => 0)
  readonly #deduplicates: boolean

  constructor(deduplicates: boolean) {
    const senders = nodes.map((node) => (node === publisher ? [publisher] : []))
    super({
      ...smallNetwork,
      seed: 1,
      protocol(host, node) {
        let next = 0
        return {
          onMessage: (from) => void senders[node]!.push(from),
          // A fresh instance has seen nothing, which leaves deduplication to `canForward`.
          onCommand: () => new Flooding(host, rumor).onMessage(senders[node]![next++]! as Address, rumor),
        }
      },
    })
    this.senders = senders
    this.#deduplicates = deduplicates
  }

  get reached(): number {
    return this.senders.filter((copies) => copies.length > 0).length - 1
  }

  get duplicates(): number[] {
    return this.senders.map((copies) => Math.max(0, copies.length - 1))
  }

  canForward(node: number): boolean {
    return this.forwards[node]! < Math.min(this.senders[node]!.length, this.#deduplicates ? 1 : Infinity)
  }

  forward(node: number): void {
    if (!this.canForward(node)) return
    this.forwards[node]!++
    this.simulation.command(node, { type: 'forward' })
  }
}
