/**
 * Finds peers for GossipSub subnets, as an Ethereum node does with discv5. The DHT can't look up a topic, so the node
 * collects random node records (ENRs) and dials the nodes whose records list a subnet that it needs.
 *
 * Simplifications: FINDNODE returns random entries of a fixed table instead of those at a given distance, which
 * approximates a lookup for a random target. Records list their subnets by name and aren't signed.
 */
import { isAddress, type Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import type { Host } from '../../core/host.ts'
import { listOf, messages, record, type MessageOf } from '../../layers/message-schema.ts'
import { isName, reportMalformed } from '../rumor.ts'

export type NodeRecord = { readonly address: Address; readonly subnets: readonly string[] }

// discv5's limit on the records in a response, and its lookup concurrency.
const maxRecords = 16
const concurrency = 3

const schema = messages({
  nodes: { records: listOf(record({ address: isAddress, subnets: listOf(isName, 0, 256) }), 0, maxRecords) },
})

type Nodes = MessageOf<typeof schema.kinds, 'nodes'>

export interface SubnetDiscoveryOptions {
  /** The node's routing table. */
  readonly table: readonly NodeRecord[]
  /** The number of peers that the node wants in each subnet. */
  readonly wanted: ReadonlyMap<string, number>
  readonly dial: (peer: Address) => void
}

export const discoveryTimer = 'discover'

const roundMs = 250
/** A small network may not have as many peers in a subnet as the node wants. */
const maxRounds = 4

/** Reports `subnets found` when it has dialed enough peers, or has run out of rounds with at least one per subnet. */
export class SubnetDiscovery {
  readonly #host: Host
  readonly #options: SubnetDiscoveryOptions
  readonly #missing: Map<string, number>
  readonly #dialed = new Set<Address>()
  readonly #pending = new Set<Address>()
  #rounds = 0

  constructor(host: Host, options: SubnetDiscoveryOptions) {
    this.#host = host
    this.#options = options
    this.#missing = new Map(options.wanted)
  }

  /** Starts a round of queries. Call this at startup, and when {@link discoveryTimer} fires. */
  search(): void {
    const { table, wanted } = this.#options
    if (this.#missing.size === 0) return
    if (this.#rounds++ === maxRounds) {
      if ([...this.#missing].every(([subnet, count]) => count < wanted.get(subnet)!)) this.#host.report('subnets found')
      return
    }
    for (const { address } of this.#host.random.sample(table, concurrency)) {
      this.#pending.add(address)
      this.#host.send(address, { type: 'findnode' })
    }
    this.#host.setTimer(discoveryTimer, roundMs)
  }

  /** Returns false if the message belongs to another protocol. */
  onMessage(from: Address, message: Message): boolean {
    if (message.type === 'findnode') {
      const reply: Nodes = { type: 'nodes', records: this.#host.random.sample(this.#options.table, maxRecords) }
      this.#host.send(from, reply)
    } else if (message.type !== 'nodes') return false
    else if (!schema.has(message)) reportMalformed(this.#host, message)
    else if (this.#pending.delete(from)) for (const record of message.records) this.#consider(record)
    return true
  }

  #consider({ address, subnets }: NodeRecord): void {
    const useful = new Set(subnets.filter((subnet) => this.#missing.has(subnet)))
    if (useful.size === 0 || address === this.#host.address || this.#dialed.has(address)) return
    this.#dialed.add(address)
    this.#options.dial(address)
    for (const subnet of useful) {
      const count = this.#missing.get(subnet)! - 1
      if (count > 0) this.#missing.set(subnet, count)
      else this.#missing.delete(subnet)
    }
    if (this.#missing.size === 0) this.#host.report('subnets found')
  }
}
