import type { Host, Protocol } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import {
  endpointBook,
  formatEndpoint,
  pack,
  randomEndpoint,
  subnetOf,
  type Ipv4Endpoint,
} from '../../../protocols/address-table/endpoint.ts'
import { SybilHost } from '../../../protocols/attackers/sybil-host.ts'
import { idOf, idToHex } from '../../../protocols/contact.ts'
import { GethDiscovery, type GethMessage } from '../../../protocols/geth-discovery.ts'
import { gethLimits } from '../../../protocols/geth-table.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { ratio } from '../../shared/ratio.ts'
import { thinned } from '../../shared/thinned.ts'
import { worldOf } from '../../../framework/world-of.ts'
import type { Values } from './parameters.ts'

// Host and subnet prices are illustrative, and presenters can change them. Keys are always free.

const victim = 0

/** The victim's routing table, for the views. */
export type SybilTable = {
  readonly bucketSize: number
  readonly buckets: readonly {
    readonly bucket: number
    readonly nodes: readonly {
      readonly node: number
      readonly subnet: number
      readonly is: 'attacker' | 'honest'
    }[]
    /** The length of the bucket's replacement list. */
    readonly waiting: number
  }[]
}

export function sybilWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, honest, rented, keys, limits, latency, start, duration, hostPrice, subnetPrice } = values
  if (honest >= size)
    throw new RangeError(`honest is ${honest}, but there are only ${size} nodes; leave at least one for the attacker`)
  if (rented > size - honest) throw new RangeError(`rented is ${rented}, but only ${size - honest} hosts are for rent`)
  const endpoints = drawEndpoints(values, seed)
  const ids = Array.from({ length: honest }, (_, node) => idOf(`node ${seed}/${node}`))
  const target = { id: ids[victim]!, address: endpoints[victim]! }
  const hosts: (SybilHost | undefined)[] = []
  let table: GethDiscovery['table'] | undefined
  const simulation = simulate({
    topology: topologyFromEdges(size, []),
    addresses: endpointBook(endpoints),
    protocol(host: Host<GethMessage>, node): Protocol {
      if (node >= honest) {
        hosts[node] = new SybilHost(host, { victim: target, keys })
        return hosts[node]
      }
      const discovery = new GethDiscovery(host, {
        id: ids[node]!,
        peers: node === victim ? [] : [target],
        limits: limits ? gethLimits : { ...gethLimits, perSubnetInBucket: Infinity, perSubnetInTable: Infinity },
      })
      if (node === victim) table = discovery.table
      return discovery
    },
    latency: uniformLatency(latency / 2, latency * 1.5),
  })

  /** The hosts that the attacker has rented. */
  const rentedHosts = new Set<number>()
  const rent = (node: number): void => {
    if (!simulation.isUp(node)) return
    rentedHosts.add(node)
    simulation.command(node, { type: 'rent' })
  }
  if (rented > 0 && start < duration) {
    simulation.schedule(start, 'rent', () => {
      for (let node = honest; node < honest + rented; node++) rent(node)
    })
  }
  const subnets = (): number => new Set(Array.from(rentedHosts, (node) => subnetOf(endpoints[node]!))).size
  const bill = (): number => subnets() * subnetPrice + (rentedHosts.size - subnets()) * hostPrice

  let places = { attacker: 0, honest: 0 }
  let refused = 0
  const nodeAt = (endpoint: Ipv4Endpoint): number => simulation.addresses.nodeOf(endpoint)
  const countSlots = (): void => {
    const nodes = simulation.isUp(victim) ? (table?.nodes ?? []) : []
    const attacker = nodes.filter(({ endpoint }) => nodeAt(endpoint) >= honest).length
    places = { attacker, honest: nodes.length - attacker }
  }
  const share = (): number | null => ratio(places.attacker, places.attacker + places.honest)
  /**
   * The upper bound on the attacker's share of the routing table. The attacker can take every slot that honest nodes
   * leave free, but subnet limits allow only ten slots per subnet (as in go-ethereum after Marcus et al. 2018).
   */
  const bound = (): number => {
    const free = gethLimits.buckets * gethLimits.bucketSize - places.honest
    const maxSlots = limits ? gethLimits.perSubnetInTable * subnets() : subnets() > 0 ? free : 0
    const taken = Math.min(free, maxSlots)
    return taken / Math.max(1, taken + places.honest)
  }
  const history: (readonly [time: Millis, share: number, bound: number])[] = []
  const recordShare = (time: Millis): void => {
    const now = share()
    if (now !== null) history.push([time, now, bound()])
  }

  const describeTable = (all: GethDiscovery['table']): SybilTable => ({
    bucketSize: gethLimits.bucketSize,
    buckets: Array.from({ length: gethLimits.buckets }, (_, bucket) => ({
      bucket,
      nodes: all.bucket(bucket).nodes.map(({ endpoint }) => {
        const node = nodeAt(endpoint)
        return { node, subnet: subnetOf(endpoint), is: node >= honest ? 'attacker' : 'honest' }
      }),
      waiting: all.bucket(bucket).waiting.length,
    })),
  })

  return worldOf(simulation, "the attacker's share", {
    actions: {
      rent({ node }) {
        if (node! < honest)
          throw new RangeError(`rent: node ${node} is honest; choose a host from ${honest} to ${size - 1}`)
        rent(node!)
      },
      crash({ node }) {
        simulation.crash(node!)
        if (node === victim) countSlots()
      },
      restart({ node }) {
        simulation.restart(node!)
        // A rented host resumes the attack after a restart.
        if (rentedHosts.has(node!)) rent(node!)
      },
    },
    on: {
      bonded(node, { verdict }: { readonly verdict?: string }, time) {
        if (node !== victim) return
        if (verdict === 'subnet-limit') refused++
        if (verdict === 'added') countSlots()
        recordShare(time)
      },
      removed(node, _detail, time) {
        if (node !== victim) return
        countSlots()
        recordShare(time)
      },
    },
    measures: {
      share,
      places: () => places.attacker,
      honestPlaces: () => places.honest,
      keys: () => hosts.reduce((sum, host) => sum + (host?.keys ?? 0), 0),
      subnets,
      bill,
      perPlace: () => ratio(bill(), places.attacker),
      refused: () => refused,
    },
    state: (node) =>
      node === victim ? 'victim' : node < honest ? 'honest' : rentedHosts.has(node) ? 'sybil' : 'offered',
    showsRestarts: false,
    /** Shows a host's address and number of keys. For the victim, also shows each bucket of the routing table. */
    inspect(node) {
      const endpoint = endpoints[node]!
      const about = { endpoint: formatEndpoint(endpoint), subnet: subnetOf(endpoint) }
      if (node >= honest) return { ...about, keys: hosts[node]?.keys ?? 0 }
      const id = idToHex(ids[node]!)
      return node === victim && table !== undefined ? { ...about, id, ...describeTable(table) } : { ...about, id }
    },
    measured: (points) => thinned(history, points).map(([time, now]) => [time, now]),
    formula: (points) => ({
      label: 'maximum possible',
      points: thinned(history, points).map(([time, , maxShare]) => [time, maxShare]),
    }),
  })
}

/** Puts each honest node in its own subnet, and groups the attacker's hosts `perSubnet` to a subnet. */
function drawEndpoints({ size, honest, perSubnet }: Values, seed: number): Ipv4Endpoint[] {
  const random = deriveStream(seed, 'endpoints')
  const subnets = new Set<number>()
  const endpoints: Ipv4Endpoint[] = []
  while (endpoints.length < size) {
    const first = randomEndpoint(random, 30_303)
    const subnet = subnetOf(first)
    if (subnets.has(subnet)) continue
    subnets.add(subnet)
    const inSubnet = endpoints.length < honest ? 1 : Math.min(perSubnet, size - endpoints.length)
    const offset = random.integer(256)
    for (let i = 0; i < inSubnet; i++) endpoints.push(pack(subnet * 256 + ((offset + i) % 256), 30_303))
  }
  return endpoints
}
