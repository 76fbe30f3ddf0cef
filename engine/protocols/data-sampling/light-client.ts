/**
 * Is all data of a block there? A light client does not download it. It asks for a few columns, drawn at random and told to
 * nobody before. The data is coded, so that any half of the columns gives it back: an author who wants to hide one byte has
 * to hide more than half, and then each sample finds that out with a chance of one half.
 *
 * Al-Bassam, Sonnino, Buterin: "Fraud and data availability proofs", 2018; constants of PeerDAS (EIP-7594). Simplified: the
 * header has a hash of each column, where Ethereum has KZG commitments, which also prove that the author has coded rightly;
 * nobody signs the header, and the first one of a block counts; columns go from the author to their keepers directly, and
 * not over gossip; a real node samples the columns of which it is a keeper itself.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkInteger } from '../../core/errors.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { Requests } from '../../layers/requests.ts'
import { sameId } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import { isColumnReply, isSamplingMessage, peerDas, type BlockHeader, type SamplingMessage } from './messages.ts'

export interface LightClientOptions {
  /** Columns that it asks for, 1 to 128. Default 8. */
  readonly samples?: number
  /** Who keeps a column. */
  readonly keepersOf: (column: number) => readonly Address[]
}

/** Time for the columns to reach their keepers. */
const sampleAfter = 1000

export class LightClient implements Protocol<SamplingMessage> {
  readonly #host: Host<SamplingMessage>
  readonly #samples: number
  readonly #keepersOf: LightClientOptions['keepersOf']
  readonly #requests: Requests
  readonly #headers = new Map<string, BlockHeader>()

  constructor(host: Host<SamplingMessage>, { samples = peerDas.samples, keepersOf }: LightClientOptions) {
    this.#host = host
    this.#samples = checkInteger('samples', samples, { min: 1, max: peerDas.columns })
    this.#keepersOf = keepersOf
    this.#requests = new Requests(host as unknown as Host, { timeout: 500, attempts: 1 })
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (!isSamplingMessage(message)) return reportMalformed(this.#host as unknown as Host, message)
    if (message.type !== 'header' || this.#headers.has(String(message.block))) return
    this.#headers.set(String(message.block), message)
    this.#host.setTimer(String(message.block), sampleAfter)
  }

  /** Reports `sampled` for each column, and `checked` with what the client believes of the block. */
  onTimer(name: string): void {
    if (this.#requests.onTimer(name)) return
    const { block, hashes } = this.#headers.get(name)!
    const columns = this.#host.random.sample([...hashes.keys()], this.#samples)
    let [waiting, found] = [columns.length, 0]
    for (const index of columns) {
      this.#ask({ block, index, hash: hashes[index]! }, this.#keepersOf(index), (isFound) => {
        this.#host.report('sampled', { block, index, isFound })
        if (isFound) found++
        if (--waiting === 0) this.#host.report('checked', { block, isAvailable: found === columns.length })
      })
    }
  }

  /** Asks one keeper after the other, until one has the column that belongs to this hash. */
  #ask(column: Column, [keeper, ...others]: readonly Address[], onDone: (isFound: boolean) => void): void {
    if (keeper === undefined) return onDone(false)
    const { block, index, hash } = column
    this.#requests.ask(keeper, { type: 'get-column', block, index }, isColumnReply, (reply) => {
      if (reply?.bytes && sameId(sha256(reply.bytes), hash)) onDone(true)
      else this.#ask(column, others, onDone)
    })
  }
}

interface Column {
  readonly block: number
  readonly index: number
  readonly hash: Uint8Array
}
