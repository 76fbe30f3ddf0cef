/**
 * Random linear network coding, as in Avalanche (Gkantsidis and Rodriguez
 * 2005). Nodes push the XOR of a random subset of what they have. Almost any
 * such block is new to the receiver, so nobody has to request a particular
 * piece or find out which packets were lost, and no round trip delays the
 * download.
 */
import type { Address, Host, Protocol } from '@peerlab/engine/lab'

export interface TransferOptions {
  readonly hashes: readonly Uint8Array[]
  readonly pieces: readonly Uint8Array[]
}

/**
 * The XOR of the pieces whose bits are set in `mask`. One integer is enough for
 * the file's 32 pieces.
 */
interface Block {
  mask: number
  readonly words: Int32Array
}

type TransferMessage =
  | { readonly type: 'block'; readonly mask: number; readonly data: Uint8Array }
  | { readonly type: 'done' }

/**
 * The time that one block takes on each kind of uplink. Sending faster would
 * only queue up stale blocks.
 */
const sendIntervalMs = { server: 16.6, peer: 33.2 }

export class Transfer implements Protocol<TransferMessage> {
  readonly #host: Host<TransferMessage>
  readonly #pieceCount: number
  readonly #isServer: boolean
  /**
   * Linearly independent blocks, keyed by a pivot bit that no other block has
   * (reduced row echelon form).
   */
  readonly #basis = new Map<number, Block>()
  /**
   * The neighbors that may still need blocks, with the next recipient first.
   */
  #recipients: Address[] = []

  constructor(
    host: Host<TransferMessage>,
    { hashes, pieces }: TransferOptions,
  ) {
    this.#host = host
    this.#pieceCount = hashes.length
    this.#isServer = pieces.length > 0
    for (const [piece, data] of pieces.entries()) {
      this.#basis.set(1 << piece, toBlock(1 << piece, data))
    }
  }

  onStart(): void {
    this.#recipients = Array.from(this.#host.neighbors)
    if (this.#isServer) this.onTimer()
  }

  onMessage(from: Address, message: TransferMessage): void {
    if (message.type === 'done') {
      this.#recipients = this.#recipients.filter((peer) => peer !== from)
    } else if (this.#isComplete) {
      this.#host.send(from, { type: 'done' })
    } else if (this.#insert(toBlock(message.mask, message.data))) {
      if (this.#basis.size === 1) this.onTimer()
      if (this.#isComplete) this.#reportFile()
    }
  }

  onTimer(): void {
    const peer = this.#recipients.shift()
    if (peer === undefined) return
    this.#recipients.push(peer)
    const { mask, words } = this.#randomCombination()
    this.#host.send(peer, {
      type: 'block',
      mask,
      data: new Uint8Array(words.buffer),
    })
    this.#host.setTimer(
      'send',
      this.#isServer ? sendIntervalMs.server : sendIntervalMs.peer,
    )
  }

  get #isComplete(): boolean {
    return this.#basis.size === this.#pieceCount
  }

  #randomCombination(): Block {
    const blocks = [...this.#basis.values()]
    const chosen = blocks.filter(() => this.#host.random.next() < 0.5)
    const [first = blocks.at(-1)!, ...rest] = chosen
    const sum = { mask: first.mask, words: first.words.slice() }
    for (const block of rest) xorInto(sum, block)
    return sum
  }

  /**
   * Performs one step of Gauss-Jordan elimination. Returns false if the block
   * adds no information.
   */
  #insert(block: Block): boolean {
    for (const [pivot, known] of this.#basis) {
      if (block.mask & pivot) xorInto(block, known)
    }
    if (block.mask === 0) return false
    const pivot = block.mask & -block.mask
    for (const known of this.#basis.values()) {
      if (known.mask & pivot) xorInto(known, block)
    }
    this.#basis.set(pivot, block)
    return true
  }

  /**
   * Once the basis is complete, each block has only its pivot bit left, so it's
   * an original piece.
   */
  #reportFile(): void {
    for (const [pivot, { words }] of this.#basis) {
      this.#host.report('piece', {
        piece: 31 - Math.clz32(pivot),
        data: new Uint8Array(words.buffer),
      })
    }
  }
}

function toBlock(mask: number, data: Uint8Array): Block {
  return { mask, words: new Int32Array(data.slice().buffer) }
}

function xorInto(target: Block, { mask, words }: Block): void {
  const sum = target.words
  target.mask ^= mask
  for (let i = 0; i < sum.length; i++) sum[i]! ^= words[i]!
}
