/** Floods a message from Ana through nine nodes on three continents. Each node dials one peer. */
import { bitcoinRegions2019, topologyFromEdges, type Millis } from '@peerlab/engine'
import { Flooding } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'

export const regions = ['Europe', 'North America', 'Australia']
export const people = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hal', 'Ivy']
export const arbitraryPeers = [3, 2, 7, 4, 5, 6, 8, 6, 7]
export const nearestPeers = [1, 2, 0, 4, 5, 3, 7, 8, 6]

export function directMs(from: number, to: number): Millis {
  const regionOf = (node: number): number => bitcoinRegions2019.names.indexOf(regions[Math.floor(node / 3)]!)
  return bitcoinRegions2019.latencies[regionOf(from)]![regionOf(to)]!
}

export class WorldFlood extends LiveNetwork {
  /** When each node first received the message. */
  readonly arrivals = new Map<number, Millis>()

  /** @param peers the node that each node dials */
  constructor(peers: readonly number[]) {
    super({
      seed: 1,
      topology: topologyFromEdges(people.length, peers.entries()),
      latency: { micros: (from, to) => 1000 * directMs(from, to) },
      protocol: (host) => new Flooding(host, { ttl: people.length }),
    })
    this.simulation.observe({
      onReport: (time, node, event) => {
        if (event === 'delivered') this.arrivals.set(node, time)
      },
    })
    this.simulation.command(0, { type: 'publish', id: 'hello', payload: null })
  }
}
