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
    // Which of your nodes is affected?
    node: '',
    // How many seconds into the run was it first killed?
    firstKilledAt: 0,
    // How many seconds into the run did the trend that led to this begin
    // (within 10 s)?
    beganAt: 0,
    // Why is the node killed? README.md lists the options.
    cause: '',
    // Which peer triggers the problem?
    peer: '',
  }
}

// ── Step 2: the node, as it runs in production ───────────────────────────────

/** A batch of other nodes' messages. Each batch reaches this node once. */
type Gossip = {
  readonly type: 'gossip'
  readonly id: number
  readonly data: string
}
/** A block that this node has produced, so no other node has it yet. */
type Block = {
  readonly type: 'block'
  readonly id: number
  readonly data: string
}

type RouterMessage =
  // Between peers:
  | Gossip
  | Block
  | { readonly type: 'subscribe' }
  // From this node's machine, each time that it has written a message to a
  // peer:
  | { readonly type: 'sent'; readonly peer: Address; readonly queued: number }

/**
 * Forwards gossip to the node's mesh peers, and publishes its own blocks to
 * them.
 */
export class GossipRouter implements Protocol<RouterMessage, Block> {
  readonly #host: Host<RouterMessage>
  readonly #mesh: readonly Address[]

  constructor(host: Host<RouterMessage>) {
    this.#host = host
    this.#mesh = Array.from(host.neighbors)
  }

  onStart(): void {
    for (const peer of this.#mesh) {
      this.#host.report('log', {
        level: 'info',
        text: 'added to the mesh',
        peer,
      })
    }
  }

  onCommand(block: Block): void {
    for (const peer of this.#mesh) this.#send(peer, block)
    this.#host.report('log', {
      level: 'info',
      text: `published block ${block.id}`,
    })
  }

  onMessage(from: Address, message: RouterMessage): void {
    if (message.type === 'gossip') this.#forward(from, message)
  }

  #forward(from: Address, gossip: Gossip): void {
    for (const peer of this.#mesh) if (peer !== from) this.#send(peer, gossip)
  }

  #send(peer: Address, message: Gossip | Block): void {
    this.#host.send(peer, message)
  }
}
