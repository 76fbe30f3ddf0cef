import {
  constantLatency,
  Simulation,
  topologyFromEdges,
  type Address,
  type Host,
  type Message,
  type Protocol,
  type Topology,
} from '@peerlab/engine'
import { componentSizes } from '@peerlab/engine/measures'
import { Discovery, type DiscoveryMessage, type DiscoveryOptions } from '@peerlab/engine/protocols'
import type { NetworkOptions } from './network.ts'

export interface DiscoveryNetwork {
  readonly simulation: Simulation
  /** The current protocol instance at each honest node. */
  readonly nodes: readonly Discovery[]
}

export interface Setup extends DiscoveryOptions, Pick<NetworkOptions, 'seed' | 'topology' | 'latency'> {
  readonly size?: number
  /** Replaces the protocol at the given nodes. */
  readonly others?: ReadonlyMap<number, (host: Host<DiscoveryMessage>) => Protocol<DiscoveryMessage>>
}

/**
 * Builds a topology in which the first `count` nodes are bootnodes, and every other node has a one-way link to each.
 */
export function bootnodes(size: number, count = 1): Topology {
  const edges = Array.from({ length: size - count }, (_, i) =>
    Array.from({ length: count }, (_, bootnode) => [i + count, bootnode] as const),
  )
  return topologyFromEdges(size, edges.flat(), { directed: true })
}

/** Starts a discovery network. By default, it has 60 nodes, with node 0 as the only bootnode. */
export function discoveryNetwork(setup: Setup = {}): DiscoveryNetwork {
  const { size = 60, seed = 1, topology, latency, others, ...options } = setup
  const nodes: Discovery[] = []
  const simulation = new Simulation({
    seed,
    topology: topology ?? bootnodes(size),
    latency: latency ?? constantLatency(50),
    strict: true,
    protocol: (host, node) => {
      const other = others?.get(node)
      return other === undefined ? (nodes[node] = new Discovery(host, options)) : other(host)
    },
  })
  simulation.runUntil(0)
  return { simulation, nodes }
}

/** Returns the online honest nodes with their indexes. */
export function upNodes({ simulation, nodes }: DiscoveryNetwork): [node: number, discovery: Discovery][] {
  return [...nodes.entries()].filter(([node, discovery]) => discovery !== undefined && simulation.isUp(node))
}

export function outgoing(discovery: Discovery): Address[] {
  return [...discovery.connections].flatMap(([peer, { isOutgoing }]) => (isOutgoing ? [peer] : []))
}

/** Returns the sizes of the connected components, largest first, ignoring the `excluded` nodes. */
export function componentSizesWithout(run: DiscoveryNetwork, excluded: readonly number[] = []): number[] {
  const { size } = run.simulation
  const edges = upNodes(run).flatMap(([node, { connections }]) =>
    [...connections.keys()].flatMap((peer) => (peer < size && peer !== node ? [[node, peer] as const] : [])),
  )
  const isIncluded = (node: number): boolean => run.simulation.isUp(node) && !excluded.includes(node)
  return componentSizes(topologyFromEdges(size, edges), isIncluded)
}

/** Creates an attacker that accepts every connection and answers get-peers with the addresses from `makePeers`. */
export function addressPoisoner(
  makePeers: () => readonly number[],
): (host: Host<DiscoveryMessage>) => Protocol<DiscoveryMessage> {
  return (host) => ({
    onStart() {
      for (const peer of Array.from(host.neighbors)) host.send(peer, { type: 'hello' })
    },
    onMessage(from: Address, { type }: Message) {
      if (type === 'hello') host.send(from, { type: 'welcome' })
      if (type === 'ping') host.send(from, { type: 'pong' })
      if (type === 'get-peers') host.send(from, { type: 'peers', peers: makePeers() as Address[] })
    },
  })
}
