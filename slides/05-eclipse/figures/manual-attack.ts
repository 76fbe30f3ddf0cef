import { deriveStream } from '@peerlab/engine'
import {
  AddressTable,
  bitcoind093Table,
  endpointOf,
  groupOf,
  type Ipv4Endpoint,
  type TableParameters,
} from '@peerlab/engine/protocols'
import type { Buckets, Owner } from '../components/buckets.ts'
import { Flights } from './flights.ts'

/** An address that's going into a bucket or, if it has a `slot`, from a bucket to that outbound slot. */
export interface Transfer {
  readonly owner: Owner
  readonly table: 'new' | 'tried'
  readonly bucket: number
  readonly slot?: number
  readonly netgroup?: string | undefined
}

export const outboundSlots = 8
export const addressesPerMove = 24
const junkPerMove = 64
const maxDraws = 2000
/** Longer than the time for which addrman avoids an address that it has just tried. */
const moveMs = 15 * 60_000

/** A scaled-down addrman from bitcoind 0.9.3, which the reader poisons one move at a time. */
export class ManualAttack extends Flights<Transfer> {
  peers: Owner[] = []
  lastMove: 'dial' | 'junk' | 'restart' = 'restart'
  /** The netgroup of the latest dials, if they shared one. */
  netgroup: string | undefined
  /** The tried bucket of every address that has dialed in, by netgroup. */
  readonly dials = new Map<string | undefined, number[]>()
  #now = 0
  readonly #random = deriveStream(1, 'attack')
  readonly #table: AddressTable
  readonly #owners = new Map<Ipv4Endpoint, Owner>()

  constructor(overrides: Partial<TableParameters> = {}) {
    super()
    const parameters = { ...bitcoind093Table, bucketSize: 1, newBuckets: 64, ...overrides }
    this.#table = new AddressTable({ random: this.#random, now: () => this.#now, parameters })
    for (let i = 0; i < addressesPerMove * parameters.bucketSize; i++) this.#connect(this.#createAddress('good'))
    this.#advertise('good', addressesPerMove)
    this.restart()
    this.settle()
  }

  buckets(name: 'new' | 'tried'): Buckets {
    return Array.from({ length: this.#table.parameters[`${name}Buckets`] }, (_, bucket) =>
      this.#table.store[name].entries(bucket).map(({ endpoint }) => this.#owners.get(endpoint)!),
    )
  }

  /** @param netgroup the first two bytes of every address, such as `84.12`. By default, they're random. */
  dial(netgroup?: string): this {
    this.#begin('dial')
    this.netgroup = netgroup
    const buckets = this.dials.get(netgroup) ?? []
    this.dials.set(netgroup, buckets)
    for (let i = 0; i < addressesPerMove; i++) {
      const address = this.#createAddress('bad', netgroup)
      const bucket = this.#table.store.placement.triedBucket(address)
      buckets.push(bucket)
      this.launch({ owner: 'bad', table: 'tried', bucket, netgroup }, 30 * i, () => this.#connect(address))
    }
    return this
  }

  sendJunk(): this {
    this.#begin('junk')
    this.#advertise('dead', junkPerMove)
    return this
  }

  restart(): void {
    this.settle()
    this.#begin('restart')
    this.peers = []
    for (const [slot, drawn] of this.drawPeers(outboundSlots).entries())
      this.launch({ ...drawn, slot }, 280 * slot, () => this.peers.push(drawn.owner))
  }

  /** Selects live addresses, at most one per netgroup, without changing the tables. */
  drawPeers(count: number): Transfer[] {
    const byNetgroup = new Map<number, Transfer>()
    for (let draw = 0; draw < maxDraws && byNetgroup.size < count; draw++) {
      const address = this.#table.select({ outgoing: byNetgroup.size })!
      const owner = this.#owners.get(address)!
      if (owner === 'dead' || byNetgroup.has(groupOf(address))) continue
      const { inTried, newBuckets } = this.#table.find(address)!
      const bucket = inTried ? this.#table.store.placement.triedBucket(address) : newBuckets[0]!
      byNetgroup.set(groupOf(address), { owner, table: inTried ? 'tried' : 'new', bucket })
    }
    return [...byNetgroup.values()]
  }

  #begin(move: ManualAttack['lastMove']): void {
    this.lastMove = move
    this.#now += moveMs
  }

  #connect(address: Ipv4Endpoint): void {
    this.#table.add(address, address, this.#now)
    this.#table.good(address)
  }

  #advertise(owner: Owner, count: number): void {
    for (let i = 0; i < count; i++) {
      const address = this.#createAddress(owner)
      const source = this.#createAddress(owner === 'good' ? 'good' : 'bad')
      const bucket = this.#table.store.placement.newBucket(address, source)
      this.launch({ owner, table: 'new', bucket }, 12 * i, () => this.#table.add(address, source, this.#now))
    }
  }

  #createAddress(owner: Owner, netgroup?: string): Ipv4Endpoint {
    const byte = (): number => this.#random.integer(256)
    const prefix = netgroup ?? `${11 + this.#random.integer(70)}.${byte()}`
    const address = endpointOf(`${prefix}.${byte()}.${byte()}:8333`)
    this.#owners.set(address, owner)
    return address
  }
}
