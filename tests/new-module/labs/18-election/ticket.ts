import type { Address, Host, Message, Protocol } from '@peerlab/engine/lab'

interface TicketMessage extends Message {
  readonly type: 'ticket'
  readonly ticket: number
}

export class HighestTicket implements Protocol<TicketMessage> {
  #highest = -1

  constructor(readonly host: Host<TicketMessage>) {}

  onStart(): void {
    this.follow(this.host.random.integer(2 ** 32))
  }

  onMessage(from: Address, message: TicketMessage): void {
    // TODO: If the message's ticket is higher than yours, follow it.
  }

  /** Adopts a ticket and forwards it to every neighbor except the sender. */
  follow(ticket: number, from?: Address): void {
    this.#highest = ticket
    this.host.report('follows', { ticket })
    for (const peer of this.host.neighbors) if (peer !== from) this.host.send(peer, { type: 'ticket', ticket })
  }
}
