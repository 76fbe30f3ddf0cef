import type { Address, Millis } from '@peerlab/engine/lab'
import type { Block, EdgeHost } from './types.ts'

/**
 * Pushes verified blocks to every client. Each write holds a copy of its block
 * in memory, so a window limits them.
 */
export class Publisher {
  readonly #host: EdgeHost
  readonly #clients: readonly Address[]
  readonly #window: number
  readonly #waiting: { readonly client: Address; readonly block: Block }[] = []
  readonly #writes: { readonly client: Address; readonly startedAt: Millis }[] =
    []

  constructor(host: EdgeHost, clients: readonly Address[], window: number) {
    this.#host = host
    this.#clients = clients
    this.#window = window
  }

  publish(block: Block): void {
    for (const client of this.#clients) this.#waiting.push({ client, block })
    this.#flush()
  }

  /**
   * The machine has finished writing the oldest message for this peer or
   * client.
   */
  onSent(recipient: Address): void {
    const write = this.#writes.find(({ client }) => client === recipient)
    if (write === undefined) return
    this.#writes.splice(this.#writes.indexOf(write), 1)
    this.#flush()
  }

  #flush(): void {
    while (this.#waiting.length > 0 && this.#writes.length < this.#window) {
      const { client, block } = this.#waiting.shift()!
      this.#writes.push({ client, startedAt: this.#host.now })
      this.#host.send(client, { type: 'push', block })
    }
  }
}
