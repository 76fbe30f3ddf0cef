import { deriveStream } from '@peerlab/engine'
import { endpointOf, gethLimits, GethTable, type GethNode } from '@peerlab/engine/protocols'
import type { Owner } from '../components/buckets.ts'
import { Flights } from './flights.ts'

const honestNodes = 23
const idBytes = 32
const keysPerMove = 3 * gethLimits.buckets

/** geth's routing table, and an attacker whose hosts each have their own /24. */
export class SybilTable extends Flights<{ readonly host: number; readonly bucket: number }> {
  readonly buckets = Array.from({ length: gethLimits.buckets }, (): Owner[] => [])
  /** The number of slots that each host has taken. */
  readonly slots = new Map<number, number>()
  /** The buckets that refused a key from the latest move because of its subnet. */
  readonly refusing = new Set<number>()
  readonly #random = deriveStream(7, 'sybil')
  readonly #table: GethTable

  constructor(hasSubnetLimits: boolean) {
    super()
    const unlimited = { ...gethLimits, perSubnetInBucket: Infinity, perSubnetInTable: Infinity }
    this.#table = new GethTable(new Uint8Array(idBytes), hasSubnetLimits ? gethLimits : unlimited)
    for (let i = 0; i < honestNodes; i++) {
      const node = this.#createNode(`23.5.${i}.1`)
      if (this.#table.add(node) === 'added') this.buckets[this.#table.bucketOf(node.id)]!.push('good')
    }
  }

  /** Offers a few new keys for every bucket. */
  join(host: number): this {
    this.refusing.clear()
    for (let i = 0; i < keysPerMove; i++) {
      const bucket = (i + 3 * host) % gethLimits.buckets
      const node = this.#createNode(`84.12.${host}.1`)
      // A real attacker generates keys until one has this prefix.
      new DataView(node.id.buffer).setUint32(0, 2 ** (32 - gethLimits.buckets + bucket))
      this.launch({ host, bucket }, 15 * i, () => {
        const result = this.#table.add(node)
        if (result === 'subnet-limit') this.refusing.add(bucket)
        if (result !== 'added') return
        this.buckets[bucket]!.push('bad')
        this.slots.set(host, (this.slots.get(host) ?? 0) + 1)
      })
    }
    return this
  }

  #createNode(ip: string): GethNode {
    return {
      id: Uint8Array.from({ length: idBytes }, () => this.#random.integer(256)),
      endpoint: endpointOf(`${ip}:30303`),
    }
  }
}
