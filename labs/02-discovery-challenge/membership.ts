import type { Address, Host, Message, Protocol } from '@peerlab/engine/lab'

/**
 * The bootnode answers `hello` with `welcome`, and `get-peers` with `peers`.
 */
interface Signal extends Message {
  readonly type: 'hello' | 'welcome' | 'get-peers'
}

interface Peers extends Message {
  readonly type: 'peers'
  readonly peers: readonly Address[]
}

/** Add as many types as you need for the messages between peers. */
type MembershipMessage = Signal | Peers

export class Membership implements Protocol<MembershipMessage> {
  readonly #host: Host<MembershipMessage>

  constructor(host: Host<MembershipMessage>) {
    this.#host = host
  }

  onStart(): void {
    // TODO: Contact the bootnode at this.#host.neighbors[0], and try again if a
    // packet is lost.
  }

  onMessage(from: Address, message: MembershipMessage): void {
    // TODO: Handle your messages, and report each new address with
    // this.#host.report('learned', { peer }).
  }

  onTimer(name: string): void {
    // TODO: Detect crashes, and report each one with
    // this.#host.report('forgot', { peer }).
  }
}
