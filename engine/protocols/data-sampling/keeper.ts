/**
 * Keeps columns of blocks, and shows them to whoever asks. One that is given half of a block's columns or more computes the
 * others, and gives them to their keepers: so an author hides nothing by withholding half or less. PeerDAS (EIP-7594) calls
 * it reconstruction and cross-seeding. What is simplified stands in light-client.ts.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { ErasureCode } from '../../crypto/erasure-code.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { Requests } from '../../layers/requests.ts'
import { sameId } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import { isSamplingMessage, peerDas, type BlockHeader, type ColumnMessage, type SamplingMessage } from './messages.ts'

interface KeptBlock {
  readonly hashes: BlockHeader['hashes']
  readonly columns: Map<number, Uint8Array>
}

/** By then all columns that were sent have come. */
const rebuildAfter = 500
/** Columns that wait for their header at most: anyone can send any number. */
const maxEarly = 1000

export class ColumnKeeper implements Protocol<SamplingMessage> {
  readonly #host: Host<SamplingMessage>
  readonly #requests: Requests
  readonly #keepersOf: (column: number) => readonly Address[]
  readonly #blocks = new Map<number, KeptBlock>()
  /** Columns that were faster than their header. Which of them are forged it will tell. */
  readonly #early: ColumnMessage[] = []

  constructor(host: Host<SamplingMessage>, keepersOf: (column: number) => readonly Address[]) {
    this.#host = host
    this.#requests = new Requests(host as unknown as Host)
    this.#keepersOf = keepersOf
  }

  onMessage(from: Address, message: Message): void {
    if (!isSamplingMessage(message)) return reportMalformed(this.#host as unknown as Host, message)
    const kept = this.#blocks.get(message.block)
    if (message.type === 'get-column') {
      const bytes = kept?.columns.get(message.index) ?? null
      this.#requests.reply(from, message, { type: 'sample', bytes })
    } else if (message.type === 'header') {
      if (kept === undefined) this.#begin(message)
    } else if (kept !== undefined) {
      keep(kept, message)
    } else {
      this.#early.push(message)
      if (this.#early.length > maxEarly) this.#early.shift()
    }
  }

  onTimer(name: string): void {
    const block = Number(name)
    const { hashes, columns } = this.#blocks.get(block)!
    if (columns.size < peerDas.needed || columns.size === peerDas.columns) return
    const code = new ErasureCode({ needed: peerDas.needed, total: peerDas.columns })
    const given = [...columns]
    this.#host.report('rebuilt', { block, columns: peerDas.columns - given.length })
    for (let index = 0; index < peerDas.columns; index++) {
      if (columns.has(index)) continue
      const bytes = code.rebuild(index, given)
      if (!sameId(sha256(bytes), hashes[index]!)) return this.#host.report('invalid', { block }) // it was coded wrongly
      columns.set(index, bytes)
      for (const keeper of this.#keepersOf(index)) {
        if (keeper !== this.#host.address) this.#host.send(keeper, { type: 'column', block, index, bytes })
      }
    }
  }

  #begin({ block, hashes }: BlockHeader): void {
    const kept = { hashes, columns: new Map<number, Uint8Array>() }
    this.#blocks.set(block, kept)
    for (const column of this.#early) if (column.block === block) keep(kept, column)
    this.#host.setTimer(String(block), rebuildAfter)
  }
}

/** Columns of one block are equally long. */
function keep({ hashes, columns }: KeptBlock, { index, bytes }: ColumnMessage): void {
  const [first = bytes] = columns.values()
  if (bytes.length === first.length && sameId(sha256(bytes), hashes[index]!)) columns.set(index, bytes)
}
