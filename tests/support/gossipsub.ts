import {
  deriveStream,
  randomRegular,
  uniformLatency,
  type Address,
  type Command,
  type Data,
  type Host,
  type Message,
  type SimulationOptions,
  type Topology,
} from '@peerlab/engine'
import { Spread } from '@peerlab/engine/measures'
import { GossipSub, type GossipSubMessage, type GossipSubOptions } from '@peerlab/engine/protocols'
import { RecordedNetwork } from './network.ts'

export interface Setup {
  readonly seed?: number
  /** Defaults to 60 nodes with 20 neighbors each. */
  readonly topology?: Topology
  /** If omitted, nodes use the protocol's defaults. */
  readonly options?: GossipSubOptions | ((node: number) => GossipSubOptions)
  /** The protocol to run at `otherNodes`. Defaults to {@link stubPeer}. */
  readonly others?: SimulationOptions['protocol']
  readonly otherNodes?: readonly number[]
  /** By default, bandwidth is unlimited. */
  readonly links?: Pick<SimulationOptions, 'bandwidth' | 'connections'>
  readonly minLatency?: number
  readonly maxLatency?: number
}

/** A test network of GossipSub nodes. */
export class GossipSubNetwork extends RecordedNetwork<GossipSubMessage> {
  /** The current instance at each node, or undefined if the node runs another protocol. */
  readonly nodes: (GossipSub | undefined)[] = []
  readonly spread: Spread

  constructor({ seed = 1, topology, options = {}, otherNodes = [], links, ...rest }: Setup = {}) {
    const { minLatency = 20, maxLatency = 80, others = stubPeer() } = rest
    super({
      seed,
      topology: topology ?? randomRegular(60, 20, deriveStream(seed, 'topology')),
      latency: uniformLatency(minLatency, maxLatency),
      ...links,
      protocol: (host, node, incarnation) => {
        if (otherNodes.includes(node)) return others(host, node, incarnation)
        const own = typeof options === 'function' ? options(node) : options
        this.nodes[node] = new GossipSub(host, own)
        return this.nodes[node]
      },
    })
    this.spread = new Spread(this.simulation.size)
    this.simulation.observe(this.spread)
    this.simulation.observe({
      onDrop: (time, from, to, message, reason) => {
        // A packet that a network rule drops still counts as sent.
        if (reason !== 'receiver down') this.sent.push({ time, from, to, message: message as GossipSubMessage })
      },
    })
  }

  publish(node: number, id: string, topic?: string): void {
    const command = { type: 'publish', id, payload: `payload of ${id}`, ...(topic === undefined ? {} : { topic }) }
    this.simulation.command(node, command as Command)
  }

  command(node: number, command: Message & { readonly [field: string]: Data }): void {
    this.simulation.command(node, command)
  }

  node(index: number): GossipSub {
    return this.nodes[index]!
  }

  meshOf(node: number, topic = 'news'): readonly number[] {
    return this.nodes[node]?.meshOf(topic) ?? []
  }

  /** Describes each asymmetric mesh link between online GossipSub nodes. */
  asymmetricLinks(topic = 'news'): string[] {
    return this.nodes.flatMap((_, node) =>
      this.simulation.isUp(node)
        ? this.meshOf(node, topic)
            .filter((peer) => this.nodes[peer] !== undefined && !this.meshOf(peer, topic).includes(node))
            .map((peer) => `${node} has ${peer} in its mesh, but not vice versa`)
        : [],
    )
  }

  /** Number of missed deliveries, summed over all published messages and online nodes. */
  get missedDeliveries(): number {
    let holes = 0
    for (const { times } of this.spread.rumors.values()) {
      times.forEach((time, node) => (holes += Number.isNaN(time) && this.simulation.isUp(node) ? 1 : 0))
    }
    return holes
  }
}

export function addressOf(node: number): Address {
  return node as Address
}

/**
 * Creates a stub peer that subscribes to the topic, acknowledges control messages, and passes every message to `act`.
 * To make the stub send anything else, use `inject`.
 */
export function stubPeer(
  act: (host: Host<GossipSubMessage>, from: number, message: Message) => void = () => undefined,
): SimulationOptions['protocol'] {
  return ((host: Host<GossipSubMessage>) => ({
    onStart() {
      for (const peer of Array.from(host.neighbors)) {
        host.send(peer, { type: 'subscribe', number: 1, born: 1, topics: ['news'] })
      }
    },
    onMessage(from: number, message: Message) {
      const { number } = message as { readonly number?: number }
      if (number !== undefined && message.type !== 'ack') host.send(addressOf(from), { type: 'ack', number })
      act(host, from, message)
    },
  })) as unknown as SimulationOptions['protocol']
}
