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
    // Which of your nodes is affected?
    node: 'gateway-b',
    // How many seconds into the run was it first killed?
    firstKilledAt: 76,
    // How many seconds into the run did the trend that led to this begin
    // (within 10 s)?
    beganAt: 40,
    // Why is the node killed? README.md lists the options.
    cause: 'outbound-backlog',
    // Which peer triggers the problem?
    peer: 'peer-02',
  }
}

// ── Step 2: the fixed node ───────────────────────────────────────────────────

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

/** Enough for a burst, yet small enough for every queue to be full at once. */
const maxQueued = 8

/**
 * Forwards gossip to the node's mesh peers, and publishes its own blocks to
 * them.
 */
export class GossipRouter implements Protocol<RouterMessage, Block> {
  readonly #host: Host<RouterMessage>
  readonly #mesh: readonly Address[]
  /** The waiting messages of each peer that has a write in progress. */
  readonly #queues = new Map<Address, (Gossip | Block)[]>()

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
    if (message.type === 'sent') this.#sendNext(message.peer)
  }

  #forward(from: Address, gossip: Gossip): void {
    for (const peer of this.#mesh) if (peer !== from) this.#send(peer, gossip)
  }

  #send(peer: Address, message: Gossip | Block): void {
    const queue = this.#queues.get(peer)
    if (queue === undefined) {
      this.#queues.set(peer, [])
      return this.#host.send(peer, message)
    }
    // Other nodes can forward the gossip, but only we have our block.
    if (message.type === 'block') queue.unshift(message)
    else queue.push(message)
    if (queue.length > maxQueued) queue.pop()
  }

  /** Sends one at a time, as we can't reorder or trim the machine's queue. */
  #sendNext(peer: Address): void {
    const next = this.#queues.get(peer)?.shift()
    if (next === undefined) this.#queues.delete(peer)
    else this.#host.send(peer, next)
  }
}
