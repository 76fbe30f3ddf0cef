import type { Address, Host, Message, Protocol } from '@peerlab/engine/lab'

export interface TransferOptions {
  /**
   * The SHA-256 hash of each piece. Piece indexes run from 0 to hashes.length -
   * 1.
   */
  readonly hashes: readonly Uint8Array[]
  /**
   * The node's initial data: every piece on the server, and none on the peers.
   */
  readonly pieces: readonly Uint8Array[]
}

/**
 * An example message. Change it, and add as many types to `TransferMessage` as
 * you need.
 */
interface Piece extends Message {
  readonly type: 'piece'
  readonly piece: number
  readonly data: Uint8Array
}

type TransferMessage = Piece

export class Transfer implements Protocol<TransferMessage> {
  readonly #host: Host<TransferMessage>
  readonly #options: TransferOptions

  constructor(host: Host<TransferMessage>, options: TransferOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    // TODO: Start the transfer. The server is the node whose
    // this.#options.pieces isn't empty.
  }

  onMessage(from: Address, message: TransferMessage): void {
    // TODO: Handle your messages, and report each new piece with
    // this.#host.report('piece', { piece, data }).
  }

  onTimer(name: string): void {
    // TODO: Keep your uplink busy, and make up for lost packets.
  }
}
