import type { Address } from './address.ts'
import { describe } from './validation.ts'
import { maxPort, type Port } from './host.ts'
import { NatBox, type Endpoint, type NatMapping, type NatOptions } from './nat.ts'
import { deriveStream } from './random.ts'
import { toMicros, type Micros, type Millis } from './time.ts'
import type { Departure, Route, Underlay } from './underlay.ts'

/** A node's location in the simulated {@link Internet}. */
export interface Site {
  /**
   * The node's IPv4 address in its own network. Hosts behind different NATs can have the same address. Default: a
   * unique address.
   */
  readonly ip?: string
  /** The node's UDP port. Default: 4001. */
  readonly port?: Port
  /** The index of the NAT that the node is behind. Default: none, which puts the node on the public internet. */
  readonly nat?: number
}

/** A NAT's location and behavior. Both hosts and other NATs can be behind it. */
export interface NatSite extends NatOptions {
  /** The NAT's external IPv4 address. Default: a unique address. */
  readonly ip?: string
  /** The index of an upstream NAT, such as a carrier-grade NAT, which must come earlier in the list. Default: none. */
  readonly nat?: number
}

/** An address realm, which is either the public internet or the private network behind a NAT. */
interface Realm {
  /** Undefined for the public internet. */
  readonly gateway: Gateway | undefined
  readonly owners: Map<string, IpOwner>
}

/** The owner of an IP address, which is either a node or the external interface of a NAT. */
type IpOwner = { readonly node: number } | { readonly gateway: Gateway }

interface Gateway {
  readonly index: number
  readonly ip: string
  readonly box: NatBox
  readonly outside: Realm
  readonly inside: Realm
  /** A representative node behind this NAT. We use it to compute latency when the real recipient isn't known yet. */
  fallbackNode: number
}

interface InternetRoute extends Route {
  readonly owner: IpOwner
  readonly from: Endpoint
  readonly target: Endpoint
}

/**
 * An underlay that models IPv4 endpoints and NATs. Each {@link Address} stands for an IP address and a port.
 *
 * Outbound translation happens when a packet is sent, and inbound translation and filtering happen when it arrives. So,
 * as on the real internet, whether a packet gets through a NAT depends on what was sent out before it arrived.
 *
 * The model is UDP only, it has no fragmentation or ICMP, and every host listens on all ports.
 */
export class Internet implements Underlay {
  readonly #public: Realm = { gateway: undefined, owners: new Map() }
  readonly #gateways: Gateway[] = []
  readonly #hosts: { readonly realm: Realm; readonly endpoint: Endpoint }[] = []
  readonly #addresses = new Map<string, Address>()
  readonly #endpoints: Endpoint[] = []
  readonly #firstAddress: number

  /**
   * @param seed seeds the NATs' random port allocation
   * @param sites the location of each node, by node index
   * @param nats the NATs, with each upstream NAT listed before the ones behind it
   * @param firstAddress the first address to allocate; the others follow it
   */
  constructor(seed: number, sites: readonly Site[], nats: readonly NatSite[] = [], firstAddress = 0) {
    this.#firstAddress = firstAddress
    for (const [index, nat] of nats.entries()) {
      const outside = this.#realmBehind(nat.nat, `NAT ${index}`)
      const ip = nat.ip ?? defaultIp(outside, index, 'gateway')
      const inside: { gateway: Gateway | undefined; owners: Map<string, IpOwner> } = {
        gateway: undefined,
        owners: new Map(),
      }
      const box = new NatBox(nat, deriveStream(seed, 'nat', index))
      const gateway: Gateway = { index, ip, box, outside, inside, fallbackNode: -1 }
      inside.gateway = gateway
      assignIp(outside, ip, { gateway })
      this.#gateways.push(gateway)
    }
    for (const [node, site] of sites.entries()) {
      const realm = this.#realmBehind(site.nat, `node ${node}`)
      const ip = site.ip ?? defaultIp(realm, node, 'host')
      assignIp(realm, ip, { node })
      this.#hosts.push({ realm, endpoint: { ip, port: checkPort(site.port ?? 4001) } })
      for (let { gateway } = realm; gateway !== undefined; gateway = gateway.outside.gateway)
        if (gateway.fallbackNode < 0) gateway.fallbackNode = node
    }
  }

  /** Returns the address of a node's local endpoint, before any translation. */
  addressOf(node: number): Address {
    return this.intern(this.#hosts[node]!.endpoint)
  }

  /**
   * Returns a node's local endpoint. Views must use this instead of `addressOf`, which can allocate an address and so
   * change the run.
   */
  endpointAt(node: number): Endpoint {
    return this.#hosts[node]!.endpoint
  }

  addressesOf(nodes: ArrayLike<number>): Address[] {
    return Array.from(nodes, (node) => this.addressOf(node))
  }

  /** Returns the node at a public address, or -1 if there isn't one. */
  nodeOf(address: Address): number {
    const endpoint = this.endpointOf(address)
    const owner = endpoint && this.#public.owners.get(endpoint.ip)
    return owner !== undefined && 'node' in owner ? owner.node : -1
  }

  /** Returns this run's address for an endpoint, allocating one on first use. */
  intern(endpoint: Endpoint): Address {
    const key = `${endpoint.ip}:${endpoint.port}`
    let address = this.#addresses.get(key)
    if (address === undefined) {
      address = (this.#firstAddress + this.#endpoints.push(endpoint) - 1) as Address
      this.#addresses.set(key, address)
    }
    return address
  }

  /** Returns the endpoint that an address stands for, or `undefined` if the address hasn't been allocated. */
  endpointOf(address: Address): Endpoint | undefined {
    return this.#endpoints[address - this.#firstAddress]
  }

  /** Returns the mappings of a NAT that haven't expired by `now`, for display. */
  mappings(nat: number, now: Millis): NatMapping[] {
    return this.#gateways[nat]!.box.mappings(toMicros('now', now))
  }

  route({ from, fromPort, claimed, to }: Departure, now: Micros): Route | string {
    const target = this.endpointOf(to)
    if (target === undefined) return 'no such address'
    const host = this.#hosts[from]!
    // A spoofed source address is translated like any other, so spoofing doesn't work from behind a NAT.
    let source = (claimed !== undefined && this.endpointOf(claimed)) || {
      ip: host.endpoint.ip,
      port: fromPort ?? host.endpoint.port,
    }
    let lastGateway: Gateway | undefined
    for (let { realm } = host; ;) {
      const owner = realm.owners.get(target.ip)
      if (owner !== undefined) return this.#routeTo(owner, source, target, lastGateway, now)
      const { gateway } = realm
      if (gateway === undefined) return 'no such address'
      const port = gateway.box.outbound(source, target, now)
      if (port === undefined) return 'NAT has no free port'
      source = { ip: gateway.ip, port }
      realm = gateway.outside
      lastGateway = gateway
    }
  }

  arrive(route: Route, now: Micros): number | string {
    let { owner, target } = route as InternetRoute
    const { from } = route as InternetRoute
    while ('gateway' in owner) {
      const inside = owner.gateway.box.inbound(target.port, from, now)
      if (typeof inside === 'string') return inside
      target = inside
      owner = owner.gateway.inside.owners.get(inside.ip)!
    }
    return owner.node
  }

  #routeTo(
    owner: IpOwner,
    from: Endpoint,
    target: Endpoint,
    lastGateway: Gateway | undefined,
    now: Micros,
  ): InternetRoute | string {
    const isHairpin = 'gateway' in owner && owner.gateway === lastGateway
    if (isHairpin && !owner.gateway.box.hairpinning) return 'NAT does not hairpin'
    return { source: this.intern(from), to: predictRecipient(owner, target, now), owner, from, target }
  }

  #realmBehind(nat: number | undefined, name: string): Realm {
    if (nat === undefined) return this.#public
    const gateway = this.#gateways[nat]
    if (gateway === undefined)
      throw new RangeError(`${name} is behind unknown NAT ${describe(nat)}. List each NAT before the ones behind it`)
    return gateway.inside
  }
}

/** Predicts which node will receive a packet, based on the current NAT mappings. */
function predictRecipient(owner: IpOwner, { port }: Endpoint, now: Micros): number {
  if ('node' in owner) return owner.node
  const { gateway } = owner
  const internalEndpoint = gateway.box.behind(port, now)
  const inner = internalEndpoint && gateway.inside.owners.get(internalEndpoint.ip)
  return inner === undefined ? gateway.fallbackNode : predictRecipient(inner, internalEndpoint!, now)
}

function assignIp(realm: Realm, ip: string, owner: IpOwner): void {
  if (!isIpv4(ip)) throw new RangeError(`${describe(ip)} isn't a valid IPv4 address`)
  if (realm.owners.has(ip)) throw new RangeError(`${ip} is assigned twice in the same network`)
  realm.owners.set(ip, owner)
}

/**
 * Generates a default IP address. Each public address gets its own /24, and private addresses come from 10.0.0.0/8 (RFC
 * 1918).
 */
function defaultIp(realm: Realm, index: number, kind: 'host' | 'gateway'): string {
  const high = (index >> 8) & 255
  const low = index & 255
  const upper = (index >> 16) & 255
  if (realm.gateway !== undefined) return `10.${upper}.${high}.${low}`
  return kind === 'host' ? `${20 + upper}.${high}.${low}.1` : `${120 + upper}.${high}.${low}.1`
}

function isIpv4(ip: string): boolean {
  const parts = ip.split('.')
  return parts.length === 4 && parts.every((part) => /^(?:0|[1-9]\d{0,2})$/.test(part) && Number(part) <= 255)
}

function checkPort(port: Port): Port {
  if (Number.isInteger(port) && port >= 1 && port <= maxPort) return port
  throw new RangeError(`port is ${describe(port)}; it must be an integer from 1 to ${maxPort}`)
}
