/**
 * Makes blocks, codes them into columns, and gives each column to those who are to keep it: Ethereum's PeerDAS (EIP-7594).
 * An author may withhold columns. What is simplified stands in light-client.ts.
 */
import type { Address } from '../../core/address.ts'
import { ErasureCode } from '../../crypto/erasure-code.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { peerDas, type PublishBlock, type SamplingMessage } from './messages.ts'

export class BlockAuthor implements Protocol<SamplingMessage, PublishBlock> {
  readonly #host: Host<SamplingMessage>
  readonly #keepersOf: (column: number) => readonly Address[]

  constructor(host: Host<SamplingMessage>, keepersOf: (column: number) => readonly Address[]) {
    this.#host = host
    this.#keepersOf = keepersOf
  }

  onCommand({ block, data, withheld }: PublishBlock): void {
    const { random, neighbors } = this.#host
    const columns = new ErasureCode({ needed: peerDas.needed, total: peerDas.columns }).encode(data)
    const hidden = random.sample([...columns.keys()], withheld)
    this.#host.report('published', { block, withheld: hidden })
    const hashes = columns.map((bytes) => sha256(bytes))
    for (const peer of Array.from(neighbors)) this.#host.send(peer, { type: 'header', block, hashes })
    for (const [index, bytes] of columns.entries()) {
      if (hidden.includes(index)) continue
      for (const keeper of this.#keepersOf(index)) this.#host.send(keeper, { type: 'column', block, index, bytes })
    }
  }

  onMessage(): void {
    // An author only speaks.
  }
}
