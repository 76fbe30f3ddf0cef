import type { Address, Host, Message, Protocol } from '@peerlab/engine/lab'

// The messages in this protocol. The `type` field distinguishes them.
interface HelloMessage extends Message {
  readonly type: 'hello' | 'welcome'
}

// A protocol is a class whose handlers the simulator calls. It talks to the
// network through its host.
export class Hello implements Protocol<HelloMessage> {
  readonly #host: Host<HelloMessage> // the # prefix makes a field private

  constructor(host: Host<HelloMessage>) {
    this.#host = host
  }

  // Called whenever your node receives a message.
  onMessage(from: Address, message: HelloMessage): void {
    if (message.type !== 'hello') return
    // TODO: Uncomment the next line by removing the two slashes.
    // this.#host.send(from, { type: 'welcome' })
  }
}
