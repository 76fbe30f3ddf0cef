/** A second correct fix: expiry. It has no size limit and no priorities, but drops gossip that has waited for 2 s. */
import type { Address, Host, Protocol } from '@peerlab/engine/lab'

/** A batch of other nodes' messages. Each batch reaches this node once. */
type Gossip = { readonly type: 'gossip'; readonly id: number; readonly data: string }
/** A block that this node has produced, so no other node has it yet. */
type Block = { readonly type: 'block'; readonly id: number; readonly data: string }

type RouterMessage =
  // Between peers:
  | Gossip
  | Block
  | { readonly type: 'subscribe' }
  // From this node's machine, each time that it has written a message to a peer:
  | { readonly type: 'sent'; readonly peer: Address; readonly queued: number }

const maxWaitMs = 2000

/** Forwards gossip to the node's mesh peers, and publishes its own blocks to them. */
export class GossipRouter implements Protocol<RouterMessage, Block> {
  readonly #host: Host<RouterMessage>
  readonly #mesh: readonly Address[]
  readonly #busy = new Set<Address>()
  #waiting: { readonly peer: Address; readonly message: Gossip | Block; readonly since: number }[] = []

  constructor(host: Host<RouterMessage>) {
    this.#host = host
    this.#mesh = Array.from(host.neighbors)
  }

  onStart(): void {
    for (const peer of this.#mesh) this.#host.report('log', { level: 'info', text: 'added to the mesh', peer })
  }

  onCommand(block: Block): void {
    for (const peer of this.#mesh) this.#send(peer, block)
    this.#host.report('log', { level: 'info', text: `published block ${block.id}` })
  }

  onMessage(from: Address, message: RouterMessage): void {
    if (message.type === 'gossip') this.#forward(from, message)
    if (message.type !== 'sent') return
    this.#busy.delete(message.peer)
    this.#flush(message.peer)
  }

  #forward(from: Address, gossip: Gossip): void {
    for (const peer of this.#mesh) if (peer !== from) this.#send(peer, gossip)
  }

  #send(peer: Address, message: Gossip | Block): void {
    this.#waiting.push({ peer, message, since: this.#host.now })
    this.#flush(peer)
  }

  #flush(peer: Address): void {
    const oldest = this.#host.now - maxWaitMs
    this.#waiting = this.#waiting.filter(({ message, since }) => message.type === 'block' || since >= oldest)
    const index = this.#waiting.findIndex((each) => each.peer === peer)
    if (index < 0 || this.#busy.has(peer)) return
    this.#busy.add(peer)
    this.#host.send(peer, this.#waiting.splice(index, 1)[0]!.message)
  }
}
