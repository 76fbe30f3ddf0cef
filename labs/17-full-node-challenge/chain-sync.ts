import type { Address, Host, Millis, Protocol } from '@peerlab/engine/lab'
import {
  Blockchain,
  ChainRules,
  rangeMessages,
  syncMessages,
  unpackRange,
} from '@peerlab/engine/capstone'
import type {
  Block,
  ChainMessage,
  ChainOptions,
} from '@peerlab/engine/capstone'

export interface ChainSyncOptions extends ChainOptions {
  /** How many blocks above your highest imported block you may request. */
  readonly window: number
}

export class ChainSync implements Protocol<ChainMessage> {
  readonly #host: Host<ChainMessage>
  readonly #window: number
  readonly #rules: ChainRules
  readonly #chain: Blockchain

  constructor(host: Host<ChainMessage>, options: ChainSyncOptions) {
    this.#host = host
    this.#window = options.window
    this.#rules = new ChainRules(host, options)
    this.#chain = new Blockchain(this.#rules)
  }

  onStart(): void {
    for (const peer of Array.from(this.#host.neighbors)) {
      this.#host.send(peer, { type: 'sync/get-status' })
    }
  }

  onMessage(from: Address, message: ChainMessage): void {
    if (syncMessages.only('sync/status')(message)) {
      // TODO: Note the height that this peer claims, and request a range.
    } else if (rangeMessages.has(message)) {
      // TODO: Handle sync/range and sync/busy, and report new blocks with
      // this.#host.report('imported', { blocks }).
    }
  }

  onTimer(name: string): void {
    // TODO: Ask another peer when a request takes too long.
  }
}
