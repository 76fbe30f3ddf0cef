/** Runs GossipSub over the connection model, on a network that's small enough to rerun whenever the reader moves. */
import { constantLatency, Simulation, topologyFromEdges, type Host, type LatencyModel } from '@peerlab/engine'
import { GossipSub, type GossipSubMessage } from '@peerlab/engine/protocols'

export interface SmallMesh {
  readonly size: number
  /** Every link is in the mesh. */
  readonly links: readonly (readonly [number, number])[]
  readonly kilobytes: number
  /** The nodes that get the block from outside this mesh, and when, from 1,500 ms on. */
  readonly sources: readonly (readonly [node: number, time: number])[]
  readonly dataCenters?: readonly number[]
  readonly idontwant?: boolean
  readonly latency?: LatencyModel
}

export interface Delivery {
  readonly type: string
  readonly from: number
  readonly to: number
  readonly sent: number
  readonly arrived: number
}

const home = { up: 25e6 / 8, down: 50e6 / 8 }
const dataCenter = { up: 1e9 / 8, down: 1e9 / 8 }
const fullMesh = { d: 20, dLow: 20, dHigh: 20, floodPublish: false }

/** Returns the copies of the block and the IDONTWANT messages, in order of arrival. */
export function spreadBlock(mesh: SmallMesh): Delivery[] {
  const { size, links, kilobytes, sources, dataCenters = [], idontwant = false, latency = constantLatency(40) } = mesh
  const simulation = new Simulation({
    seed: 1,
    topology: topologyFromEdges(size, links),
    latency,
    bandwidth: (node) => (dataCenters.includes(node) ? dataCenter : home),
    connections: { warm: true, restartAfterIdle: false },
    protocol: (host) => new GossipSub(host as Host<GossipSubMessage>, { ...fullMesh, idontwant, onDeliver() {} }),
  })
  const sentAt = new Map<number, { type: string; sent: number }>()
  const deliveries: Delivery[] = []
  simulation.observe({
    onSend(sent, _from, _to, { type }, _arrival, _cause, sequence) {
      if (type === 'publish' || type === 'idontwant') sentAt.set(sequence, { type, sent })
    },
    onEvent(_number, arrived, _kind, to, from, _subject, _cause, sequence) {
      if (sentAt.has(sequence)) deliveries.push({ ...sentAt.get(sequence)!, from, to, arrived })
    },
  })
  const block = { type: 'publish', id: 'block', payload: new Uint8Array(1000 * kilobytes) }
  for (const [node, time] of sources) simulation.schedule(time, 'publish', () => simulation.command(node, block))
  simulation.runUntil(12_000)
  return deliveries
}

/** Returns the copies of a 1 MB block that a home staker, node 0, forwards to some of its eight peers at 2 s. */
export function forwardTo(peers: readonly number[]): Delivery[] {
  return spreadBlock({ size: 9, links: peers.map((peer) => [0, peer]), kilobytes: 1000, sources: [[0, 2000]] })
}
