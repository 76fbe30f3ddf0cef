/** One search for a song among twelve users, in any of the chapter's four designs. */
import { type Address, constantLatency, topologyFromEdges, type Host, type Protocol } from '@peerlab/engine'
import { closestContacts, DhtSearch, idOf, IndexSearch } from '@peerlab/engine/protocols'
import { LiveNetwork, type LivePacket } from '@peerlab/ui/figures'
import type { Link, RingNetwork } from '../components/user-ring.ts'

export const designs = ['Central index', 'Supernodes', 'Flooding', 'DHT'] as const
export type Design = (typeof designs)[number]

const song = 'Yesterday'
const seats = Array.from({ length: 12 }, (_, seat) => seat)
const seatsWithSong = [1, 6]
const anaSeat = 11
const replicas = 2
const hopMs = 500

const key = idOf(song, 1)
export const songKey = key[0]!
export const dhtIdOf = (seat: number): number => (songKey + 89 + 21 * seat) % 256
const contacts = seats.map((seat) => ({ id: Uint8Array.of(dhtIdOf(seat)), address: seat as Address }))

const networks: Record<Design, RingNetwork> = {
  'Central index': { size: 13, hubs: 1, links: seats.map((seat) => [0, seat + 1]) },
  Supernodes: {
    size: 15,
    hubs: 3,
    links: [[0, 1], [1, 2], [0, 2], ...seats.map((seat): Link => [Math.floor(seat / 4), seat + 3])],
  },
  Flooding: {
    size: 12,
    hubs: 0,
    links: seats.flatMap((seat) => [1, 4].map((step): Link => [seat, (seat + step) % 12])),
  },
  DHT: { size: 12, hubs: 0, links: [] },
}

export class SongSearch extends LiveNetwork {
  readonly network: RingNetwork
  readonly searcher: number
  readonly holders: readonly number[]
  /** The nodes that index the song for others. */
  readonly indexes: readonly number[]
  readonly sent: Pick<LivePacket, 'from' | 'to' | 'message' | 'arrival'>[] = []
  result: 'found' | 'not-found' | undefined

  /** @param off the nodes that crash after the song is indexed, and before the search starts */
  constructor(design: Design, off: Iterable<number> = [], searcherSeat = anaSeat) {
    const network = networks[design]
    super({
      seed: 1,
      topology: topologyFromEdges(network.size, network.links),
      latency: constantLatency(hopMs),
      protocol: (host, node) => createNode(host, design, node - network.hubs),
    })
    this.network = network
    this.searcher = network.hubs + searcherSeat
    this.holders = seatsWithSong.map((seat) => network.hubs + seat)
    this.indexes =
      design === 'DHT'
        ? closestContacts(contacts, key, replicas).map((contact) => contact.address)
        : seats.slice(0, network.hubs)

    this.advance(40 * hopMs)
    for (const node of off) this.simulation.crash(node)
    this.simulation.observe({
      onSend: (_time, from, to, message, arrival) => this.sent.push({ from, to, message, arrival }),
      onReport: (_time, _node, event) => {
        if (event === 'found' || event === 'not-found') this.result = event
      },
    })
    this.simulation.command(this.searcher, { type: 'search', id: 'search', item: song })
  }

  override get isIdle(): boolean {
    return this.result !== undefined && this.packets.length === 0
  }

  finish(): this {
    while (!this.isIdle) this.advance(hopMs)
    return this
  }
}

/** Returns the running users whose search would fail. */
export function usersCutOff(design: Design, off: ReadonlySet<number>): number[] {
  return seats
    .filter((seat) => !off.has(networks[design].hubs + seat) && !seatsWithSong.includes(seat))
    .map((seat) => new SongSearch(design, off, seat).finish())
    .filter(({ result }) => result === 'not-found')
    .map(({ searcher }) => searcher)
}

/** Hubs have negative seats. */
function createNode(host: Host, design: Design, seat: number): Protocol {
  const items = seatsWithSong.includes(seat) ? [song] : []
  if (design === 'DHT') {
    const dht = {
      id: contacts[seat]!.id,
      contacts,
      k: replicas,
      alpha: 1,
      refreshInterval: 0,
      timeout: 2.2 * hopMs,
      attempts: 1,
    }
    return new DhtSearch(host, { items, dht })
  }
  const isFlooding = design === 'Flooding'
  const patience = (isFlooding ? 15 : 5) * hopMs
  return new IndexSearch(host, { items, isIndex: isFlooding || seat < 0, patience, announceInterval: 1000 * hopMs })
}
