/**
 * A light client that checks a block's data availability by requesting a few random columns, which it doesn't reveal in
 * advance. Any half of the erasure-coded columns can reconstruct the block, so a producer has to withhold more than
 * half to hide even one byte. Each sample then detects the withholding with a probability of about 1/2.
 *
 * See Al-Bassam, Sonnino, and Buterin, "Fraud and data availability proofs", 2018. The constants come from PeerDAS
 * (EIP-7594). Simplifications:
 * - The header lists a hash per column. Ethereum uses KZG commitments, which also prove that the encoding is correct.
 * - Headers aren't signed, and the first one received for a block wins.
 * - The producer sends columns directly to the custody nodes instead of gossiping them.
 * - Clients store nothing, whereas a real node samples the columns that it has custody of.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkInteger } from '../../core/validation.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { Requests } from '../../layers/requests.ts'
import { sameId } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import { isColumnReply, isSamplingMessage, peerDas, type BlockHeader, type SamplingMessage } from './messages.ts'

export interface LightClientOptions {
  /** The number of columns to sample, from 1 to 128. Defaults to 8. */
  readonly samples?: number
  /** Returns the custody nodes for a column. */
  readonly keepersOf: (column: number) => readonly Address[]
}

/** Gives the columns time to reach their custody nodes. */
const sampleDelayMs = 1000

export class LightClient implements Protocol<SamplingMessage> {
  readonly #host: Host<SamplingMessage>
  readonly #samples: number
  readonly #custodiansOf: LightClientOptions['keepersOf']
  readonly #requests: Requests
  readonly #headers = new Map<string, BlockHeader>()

  constructor(host: Host<SamplingMessage>, { samples = peerDas.samples, keepersOf }: LightClientOptions) {
    this.#host = host
    this.#samples = checkInteger('samples', samples, { min: 1, max: peerDas.columns })
    this.#custodiansOf = keepersOf
    this.#requests = new Requests(host, { timeout: 500, attempts: 1 })
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (!isSamplingMessage(message)) return reportMalformed(this.#host, message)
    if (message.type !== 'header' || this.#headers.has(String(message.block))) return
    this.#headers.set(String(message.block), message)
    this.#host.setTimer(String(message.block), sampleDelayMs)
  }

  /** Reports `sampled` for each column, then `checked` with the client's verdict on the block. */
  onTimer(name: string): void {
    if (this.#requests.onTimer(name)) return
    const { block, hashes } = this.#headers.get(name)!
    const columns = this.#host.random.sample([...hashes.keys()], this.#samples)
    let pending = columns.length
    let found = 0
    for (const index of columns) {
      this.#requestColumn({ block, index, hash: hashes[index]! }, this.#custodiansOf(index), (isFound) => {
        this.#host.report('sampled', { block, index, isFound })
        if (isFound) found++
        if (--pending === 0) this.#host.report('checked', { block, isAvailable: found === columns.length })
      })
    }
  }

  /** Tries each custody node in turn until one returns a column with the expected hash. */
  #requestColumn(column: Column, [custodian, ...others]: readonly Address[], onDone: (isFound: boolean) => void): void {
    if (custodian === undefined) return onDone(false)
    const { block, index, hash } = column
    this.#requests.ask(custodian, { type: 'get-column', block, index }, isColumnReply, (reply) => {
      if (reply?.bytes && sameId(sha256(reply.bytes), hash)) onDone(true)
      else this.#requestColumn(column, others, onDone)
    })
  }
}

interface Column {
  readonly block: number
  readonly index: number
  readonly hash: Uint8Array
}
