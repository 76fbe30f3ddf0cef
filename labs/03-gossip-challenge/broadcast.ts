import type {
  Address,
  Command,
  Data,
  Host,
  Message,
  Protocol,
} from '@peerlab/engine/lab'

/** Publishes a new rumor from this node. */
export interface Publish extends Command {
  readonly type: 'publish'
  /** Uniquely identifies the rumor across the network. */
  readonly id: string
  readonly payload: Data
}

/**
 * An example message. Change it, and add as many types to `BroadcastMessage` as
 * you need.
 */
interface Rumor extends Message {
  readonly type: 'rumor'
  readonly id: string
  readonly payload: Data
}

type BroadcastMessage = Rumor

export class Broadcast implements Protocol<BroadcastMessage, Publish> {
  readonly #host: Host<BroadcastMessage>

  constructor(host: Host<BroadcastMessage>) {
    this.#host = host
  }

  onCommand(publish: Publish): void {
    // TODO: Report the rumor with this.#host.report('delivered',
    // { id, payload }), and start spreading it.
  }

  onMessage(from: Address, message: BroadcastMessage): void {
    // TODO: Handle your messages, and report each new rumor in the same way.
  }

  onTimer(name: string): void {
    // TODO: Recover from lost packets and crashed neighbors.
  }
}
