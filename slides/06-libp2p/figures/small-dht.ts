/** A Kademlia network that's small enough to draw. A peer's five-bit ID is also its node index and its address. */
import {
  checkAddress,
  constantLatency,
  deriveStream,
  drop,
  pass,
  topologyFromEdges,
  type Millis,
} from '@peerlab/engine'
import { Kademlia, RoutingTable, type KademliaMessage } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'
import { bitsOf, prefixesOf } from '../components/id-tree.ts'

export const idBits = 5
export const leaves = Array.from({ length: 2 ** idBits }, (_, id) => id)
export const peers = [0, 2, 5, 6, 7, 9, 11, 14, 17, 18, 19, 22, 25, 27, 28, 31]
export const alice = 5
export const bob = 11
export const fileKey = 21
export const bits = (id: number): string => bitsOf(id, idBits)

export interface Query {
  readonly peer: number
  /** The fraction of the round trip that has passed. */
  readonly progress: number
  readonly reply: { readonly contacts: readonly number[]; readonly hasRecord: boolean } | undefined
}

/** Chosen so that the lookup for `fileKey` takes three hops. */
const seed = 61
const roundTripMs = 900
const idOf = (leaf: number): Uint8Array => Uint8Array.of(leaf << (8 - idBits))

/** Returns the members in the order in which `self` met them, which decides who gets into a full bucket. */
function acquaintancesOf(self: number, members: readonly number[]) {
  const random = deriveStream(seed, self)
  const ranks = leaves.map(() => random.next())
  return members
    .toSorted((a, b) => ranks[a]! - ranks[b]!)
    .map((address) => ({ id: idOf(address), address: checkAddress(address) }))
}

export function bucketsOf(self: number, k: number) {
  const table = new RoutingTable(idOf(self), { k })
  for (const contact of acquaintancesOf(self, peers)) table.seen(contact, 0)
  return prefixesOf(bits(self)).map((own, level) => {
    const prefix = own.slice(0, -1) + (own.endsWith('0') ? '1' : '0')
    const population = peers.filter((id) => bits(id).startsWith(prefix)).length
    return { prefix, population, contacts: table.bucket(level).map(({ address }): number => address) }
  })
}

/** Bob has published a provider record under `key`, and Alice wants it. */
export class SmallDht extends LiveNetwork {
  readonly key: number
  offline: readonly number[] = []
  readonly #nodes = new Map<number, Kademlia>()
  readonly #askedAt = new Map<number, Millis>()
  readonly #replies = new Map<number, Query['reply']>()

  /** @param sybils additional peers, which route correctly but store nothing */
  constructor(key: number, sybils: readonly number[] = []) {
    const members = [...peers, ...sybils]
    super({
      seed,
      topology: topologyFromEdges(leaves.length, []),
      latency: constantLatency(roundTripMs / 2),
      protocol: (host, id) => {
        const contacts = members.includes(id) ? acquaintancesOf(id, members) : []
        const options = { k: 2, alpha: 1, attempts: 1, refreshInterval: 0, maxRecords: sybils.includes(id) ? 0 : 1 }
        const node = new Kademlia(host, { ...options, republishInterval: roundTripMs, id: idOf(id), contacts })
        this.#nodes.set(id, node)
        return node
      },
    })
    this.key = key
    this.simulation.addRule({ name: 'offline', judge: ({ to }) => (this.offline.includes(to) ? drop : pass) })
    this.simulation.observe({
      onSend: (time, _from, to, { type }) => type === 'get-providers' && this.#askedAt.set(to, time),
      onDrop: (time, _from, to, { type }) => type === 'get-providers' && this.#askedAt.set(to, time),
      onEvent: (_number, _time, kind, node, peer, subject) => {
        const message = subject as KademliaMessage
        if (kind !== 'message' || node !== alice || message.type !== 'nodes') return
        const contacts = message.contacts.map(({ address }) => address)
        this.#replies.set(peer, { contacts, hasRecord: Boolean(message.providers?.length) })
      },
    })
    this.publish()
  }

  get holders(): number[] {
    return peers.filter((id) => this.#nodes.get(id)!.providersOf(idOf(this.key)).length > 0)
  }

  get queries(): Query[] {
    return [...this.#askedAt].map(([peer, time]) => ({
      peer,
      progress: Math.min(1, (this.simulation.now - time) / roundTripMs),
      reply: this.#replies.get(peer),
    }))
  }

  /** The peers that Alice knows of and hasn't queried, in ascending order. */
  get candidates(): number[] {
    const known: number[] = this.#nodes.get(alice)!.table.contacts.map(({ address }) => address)
    const learned = this.queries.flatMap(({ reply }) => reply?.contacts ?? [])
    return leaves.filter((id) => (known.includes(id) || learned.includes(id)) && !this.#askedAt.has(id))
  }

  get isFound(): boolean {
    return this.queries.some(({ reply }) => reply?.hasRecord)
  }

  /** Publishes Bob's record once, without scheduling the next time. */
  publish(): void {
    for (const type of ['provide', 'withdraw']) this.simulation.command(bob, { type, target: idOf(this.key) })
    this.simulation.run()
  }

  /** Sends one query from Alice. */
  ask(peer: number): void {
    const query = { type: 'get-providers', target: idOf(this.key), sender: idOf(alice), requestId: peer }
    this.simulation.inject(alice, peer, query)
  }

  /** Lets Alice's node run the whole lookup. */
  lookUp(): this {
    this.simulation.command(alice, { type: 'find-providers', target: idOf(this.key) })
    this.simulation.run()
    return this
  }
}
