/** Alice, Bob, and a public server. Each NAT is a node of its own, so that a packet visibly travels to it and beyond. */
import { complete, deriveStream, NatBox, type Endpoint, type Host, type Millis, type NatOptions } from '@peerlab/engine'
import { LiveNetwork } from '@peerlab/ui/figures'

export const natTypes = {
  'full cone': { filtering: 'endpoint-independent' },
  restricted: { filtering: 'address-dependent' },
  'port-restricted': {},
  symmetric: { mapping: 'address-and-port-dependent' },
} as const satisfies Record<string, NatOptions>
export type NatType = keyof typeof natTypes

const names = ['Alice', 'Bob', 'server'] as const
export type Name = (typeof names)[number]
export type NatTypes = Readonly<Partial<Record<Name, NatType>>>
export const publicIps = { Alice: '198.51.100.1', Bob: '203.0.113.1', server: '192.0.2.1' } as const
export const listenPort = 4001

export interface Move {
  readonly from: Name
  readonly to: Name
  readonly fromPort?: number
  /** Defaults to the port that the sender last learned for the receiver. */
  readonly toPort?: number
  /** Asks the server to forward the packet. */
  readonly relayTo?: Name
}

export interface Datagram extends Move {
  readonly type: 'datagram'
  readonly fromPort: number
  readonly toPort: number
  /** The sender's side of its NAT, the internet, or the receiver's side of its NAT. */
  readonly leg: 'leaving' | 'crossing' | 'entering'
  /** The peer whose packet the server is forwarding. */
  readonly author?: Name
  /** True if the server is reporting the endpoint that it saw. */
  readonly isEcho?: boolean
}

export interface Trail extends Datagram {
  readonly drop: 'no mapping' | 'wrong port' | 'not invited' | undefined
}

export interface Mapping {
  readonly port: number
  readonly remainingMs: Millis
  /** The sources that the filter accepts. A missing field matches everything. */
  readonly guests: readonly { readonly name?: Name; readonly port?: number }[]
}

const natNodeOf = (name: Name): number => names.length + names.indexOf(name)
const titleOf = (name: Name): string => (name === 'server' ? 'the server' : name)
const oneYearMs = 365 * 86_400_000

export class NatNetwork extends LiveNetwork {
  readonly types: NatTypes
  /** The latest packet on each route across the internet. */
  readonly trails = new Map<string, Trail>()
  readonly delivered: Datagram[] = []
  status = ''
  readonly #nats = new Map<Name, NatBox>()
  readonly #knownPorts = new Map<`${Name} ${Name}`, number>()
  readonly #hasTimeout: boolean

  /** @param timeout how long an idle mapping lasts. By default, it outlasts the reader. */
  constructor(types: NatTypes, timeout?: Millis) {
    super({
      seed: 7,
      topology: complete(2 * names.length),
      latency: { micros: (from, to) => (Math.abs(from - to) === names.length ? 650_000 : 1_400_000) },
      protocol: (host) => ({ onMessage: (_from, message) => this.#arrive(host, message as Datagram) }),
    })
    this.types = types
    this.#hasTimeout = timeout !== undefined
    for (const name of names.filter((each) => each in types)) {
      const options = { ...natTypes[types[name]!], ports: 'random', timeout: timeout ?? oneYearMs } as const
      this.#nats.set(name, new NatBox(options, deriveStream(3, name)))
    }
  }

  override get isIdle(): boolean {
    return super.isIdle && !(this.#hasTimeout && this.mappingsOf('Alice').length > 0)
  }

  /** Lists every open port and the senders that it admits. */
  get description(): string {
    const describeGuest = ({ name, port }: Mapping['guests'][number]): string =>
      (name ? titleOf(name) : 'anyone') + (port ? ` from port ${port}` : '')
    return [...this.#nats.keys()]
      .map((owner) => {
        const ports = this.mappingsOf(owner).map(
          ({ port, guests }) => `port ${port} lets in ${guests.map(describeGuest).join(' and ')}`,
        )
        return `${owner}’s NAT: ${ports.join('; ') || 'no open ports'}.`
      })
      .join(' ')
  }

  override advance(millis: Millis): void {
    const before = this.mappingsOf('Alice').length
    super.advance(millis)
    if (this.mappingsOf('Alice').length >= before) return
    this.trails.clear()
    this.status = 'Alice went quiet, so the NAT forgot the mapping. Nobody told the server.'
  }

  send(move: Move): void {
    const { from, to } = move
    const toPort = this.#knownPorts.get(`${from} ${to}`) ?? this.#knownPorts.get(`server ${to}`) ?? listenPort
    const leg = from in this.types ? 'leaving' : 'crossing'
    const packet: Datagram = { type: 'datagram', fromPort: listenPort, toPort, leg, ...move }
    this.simulation.inject(names.indexOf(from), this.#nextNode(packet), packet)
    this.status = `A packet sets off for ${publicIps[to]}, port ${packet.toPort}.`
  }

  /** Makes each move and skips to its outcome. */
  replay(moves: readonly Move[]): this {
    for (const move of moves) {
      this.send(move)
      this.simulation.run()
    }
    return this
  }

  mappingsOf(owner: Name): Mapping[] {
    const type = this.types[owner]
    return (this.#nats.get(owner)?.mappings(this.#micros) ?? []).map(({ port, contacted, expires }) => {
      const guests = [...contacted].flatMap((remote): Mapping['guests'] => {
        const [ip, remotePort] = remote.split(':')
        const name = names.find((each) => publicIps[each] === ip)!
        if (type === 'restricted') return remotePort ? [] : [{ name }]
        return remotePort ? [{ name, port: Number(remotePort) }] : []
      })
      return { port, remainingMs: (expires - this.#micros) / 1000, guests: type === 'full cone' ? [{}] : guests }
    })
  }

  localEndpointOf(name: Name): Endpoint {
    return { ip: name in this.types ? `10.0.0.${2 + names.indexOf(name)}` : publicIps[name], port: listenPort }
  }

  get #micros(): number {
    return Math.round(1000 * this.simulation.now)
  }

  #nextNode({ leg, from, to }: Datagram): number {
    if (leg === 'leaving') return natNodeOf(from)
    return leg === 'crossing' && to in this.types ? natNodeOf(to) : names.indexOf(to)
  }

  #arrive(host: Host, packet: Datagram): void {
    const next = this.#route(packet)
    if (next) host.send(this.simulation.addresses.addressOf(this.#nextNode(next)), next)
  }

  /** Returns the packet that travels on, if any. */
  #route(packet: Datagram): Datagram | undefined {
    if (packet.leg === 'leaving') return this.#translate(packet)
    if (packet.leg === 'entering') return this.#receive(packet)
    const drop = this.#filter(packet)
    this.trails.set(`${packet.from}:${packet.fromPort} ${packet.to}`, { ...packet, drop })
    if (drop) return undefined
    return packet.to in this.types ? { ...packet, leg: 'entering' } : this.#receive(packet)
  }

  #translate(packet: Datagram): Datagram {
    const { from, to, toPort } = packet
    const destination = { ip: publicIps[to], port: toPort }
    const fromPort = this.#nats.get(from)!.outbound(this.localEndpointOf(from), destination, this.#micros)!
    this.status = `${from}’s NAT swaps in its own address, and holds port ${fromPort} open for ${titleOf(to)}.`
    for (const [route, trail] of this.trails) {
      const isNowWelcome = trail.from === to && trail.fromPort === toPort && trail.toPort === fromPort
      if (trail.drop === 'no mapping' || (trail.drop && isNowWelcome)) this.trails.delete(route)
    }
    return { ...packet, fromPort, leg: 'crossing' }
  }

  #filter({ from, fromPort, to, toPort }: Datagram): Trail['drop'] {
    const verdict = this.#nats.get(to)?.inbound(toPort, { ip: publicIps[from], port: fromPort }, this.#micros)
    if (typeof verdict !== 'string') return undefined
    if (verdict === 'no NAT mapping') {
      this.status = `Dropped. Port ${toPort} has no mapping, so the NAT can’t tell whom the packet is for.`
      return 'no mapping'
    }
    const { guests } = this.mappingsOf(to).find(({ port }) => port === toPort)!
    const expected = guests.find(({ name }) => name === from)
    this.status = expected
      ? `Dropped. ${to}’s NAT expects ${from} from port ${expected.port}, and this came from ${fromPort}.`
      : `Dropped. ${to} has never sent anything to ${from} through port ${toPort}.`
    if (!expected && from in this.types) this.status += ` But ${from}’s own wall is open now.`
    return expected ? 'wrong port' : 'not invited'
  }

  #receive(packet: Datagram): Datagram | undefined {
    const { from, fromPort, to, toPort, relayTo } = packet
    this.delivered.push(packet)
    if (from in this.types && (to === 'server' || to in this.types)) this.#knownPorts.set(`${to} ${from}`, fromPort)
    if (to === 'server') {
      const reply = { type: 'datagram', from: to, fromPort: listenPort, leg: 'crossing' } as const
      this.status = relayTo ? `The server relays it to ${relayTo}.` : 'The server replies with the source that it saw.'
      if (!relayTo) return { ...reply, to: from, toPort: fromPort, isEcho: true }
      return { ...reply, to: relayTo, toPort: this.#knownPorts.get(`server ${relayTo}`)!, author: from }
    }
    if (packet.isEcho) this.status = `The reply gets in. To the world, ${to} is ${publicIps[to]}:${toPort}.`
    else if (packet.author) this.status = `Delivered, at the relay’s expense. ${to}’s NAT saw only the server.`
    else if (!(to in this.types)) this.status = `Delivered. ${to} has no NAT to object.`
    else if (this.types[to] === 'full cone') this.status = 'Delivered. A full cone doesn’t ask who’s there.'
    else this.status = `Delivered from port ${fromPort}. ${to} has sent to ${titleOf(from)}, so it passes for a reply.`
    return undefined
  }
}
