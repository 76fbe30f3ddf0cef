/** Topology, legends, and inspector data shared by the file-swarming scenarios. */
import type { AddressBook } from '../../core/address.ts'
import type { Data } from '../../core/data.ts'
import type { Random } from '../../core/random.ts'
import { randomRegular } from '../../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../../core/topology.ts'
import { PieceExchange } from '../../protocols/piece-exchange/piece-exchange.ts'
import type { PieceSet } from '../../protocols/piece-exchange/piece-set.ts'
import type { MessageKind } from '../../framework/define-scenario.ts'

/** These scenarios specify sizes in KiB and rates in KiB/s. */
export const kibibyte = 1024

/** Links node 0 to every peer, as if a tracker had listed it, and gives each peer `degree` random neighbors. */
export function swarmTopology(size: number, degree: number, random: Random): Topology {
  const edges: [number, number][] = Array.from({ length: size - 1 }, (_, i) => [0, i + 1])
  const peers = size - 1
  // The degree can't exceed the number of other peers, and a regular graph needs an even degree sum.
  const cappedDegree = Math.min(degree, peers - 1)
  const evenDegree = (cappedDegree * peers) % 2 === 0 ? cappedDegree : cappedDegree - 1
  if (evenDegree > 0) {
    const peerGraph = randomRegular(peers, evenDegree, random)
    for (let peer = 0; peer < peers; peer++) {
      for (const other of peerGraph.neighbors(peer)) if (peer < other) edges.push([peer + 1, other + 1])
    }
  }
  return topologyFromEdges(size, edges)
}

export const swarmMessages: readonly MessageKind[] = [
  { type: 'piece', label: 'piece', tone: 'good' },
  { type: 'request', label: 'request: ask for a piece', tone: 'special' },
  { type: 'have', label: 'have: announce a piece', tone: 'second' },
  { type: 'bitfield', label: 'bitfield: list all pieces', tone: 'second' },
  { type: 'interested', label: 'interested', tone: 'idle' },
  { type: 'not-interested', label: 'not interested', tone: 'idle' },
  { type: 'unchoke', label: 'unchoke: requests allowed', tone: 'idle' },
  { type: 'choke', label: 'choke: requests refused', tone: 'bad' },
  { type: 'cancel', label: 'cancel', tone: 'idle' },
  { type: 'keep-alive', label: 'keep-alive', tone: 'idle' },
]

export const swarmMarks = [
  { report: 'duplicate', label: 'duplicate', tone: 'bad' },
  { report: 'unrequested', label: 'not requested', tone: 'bad' },
  { report: 'banned', label: 'corrupt piece', tone: 'bad' },
  { report: 'malformed', label: 'malformed', tone: 'bad' },
] as const

/** Returns the indexes of the missing pieces. */
export function missingFrom(pieces: PieceSet): number[] {
  return Array.from({ length: pieces.size }, (_, piece) => piece).filter((piece) => !pieces.has(piece))
}

/** Returns a node's per-peer connection state, or an empty list if it isn't running `PieceExchange`. */
export function peersOf(node: object | undefined, addresses: AddressBook): Data {
  if (!(node instanceof PieceExchange)) return []
  return node.peers.map((peer) => ({
    node: addresses.nodeOf(peer.address),
    has: peer.pieces.count,
    wants: peer.isInterested,
    isServed: !peer.amChoking,
    servesUs: !peer.isChoking,
    asked: [...peer.asked.keys()],
  }))
}
