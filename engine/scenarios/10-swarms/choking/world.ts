import type { Address } from '../../../core/address.ts'
import type { Data } from '../../../core/data.ts'
import { exponential } from '../../../core/distributions.ts'
import { constantLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import { star } from '../../../core/topologies.ts'
import { History } from '../../../measures/history.ts'
import type { SwarmConnection } from '../../../protocols/swarm/connection.ts'
import type { SwarmOptions } from '../../../protocols/swarm/options.ts'
import { SwarmPeer } from '../../../protocols/swarm/swarm-peer.ts'
import { Tracker } from '../../../protocols/swarm/tracker.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { kibibyte } from '../../shared/swarm-parts.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { barterPeer, barterTopology, ReportedPeer, type Role } from './barter.ts'
import type { Values } from './parameters.ts'

const tracker = 0

/** Settings for the large view exploit: announce often (the interval is in ms) and accept every peer. */
const largeViewOptions = { announceInterval: 10_000, peersWanted: 200, maxPeers: 1_000_000 }

/** Per-node history is recorded only up to this network size, because larger swarms can't be drawn legibly. */
const maxDrawnNodes = 300

/** The free riders and each node's piece count over time. Node 0 is the tracker, followed by the seeds. */
export type ChokingHistory = {
  readonly size: number
  readonly seeds: number
  readonly pieces: number
  readonly freeRiders: readonly number[]
  /** A flat list of (time, node, piece count) triples. */
  readonly held: readonly number[]
}

/** Download statistics for either the contributors or the free riders. */
class PeerGroup {
  /** The mean fraction of the file per peer, over time. */
  readonly held = new History()
  readonly size: number
  pieces = 0
  finished = 0
  #downloads = 0
  #totalDownloadMs: Millis = 0

  constructor(size: number) {
    this.size = size
    this.held.note(0, 0)
  }

  /**
   * The mean download time. It's null until every peer finishes, because averaging only the early finishers would
   * underestimate the time.
   */
  get meanTime(): Millis | null {
    return this.finished === 0 || this.finished < this.size ? null : this.#totalDownloadMs / this.#downloads
  }

  finish(downloadMs: Millis): void {
    this.finished++
    this.#downloads++
    this.#totalDownloadMs += downloadMs
  }
}

export function chokingWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, seeds, way, pieces, latency } = values
  if (seeds > size - 2)
    throw new RangeError(
      `Too many seeds (${seeds}) for ${size} nodes. Leave room for the tracker and at least one downloader.`,
    )
  const isSeed = (node: number): boolean => node > tracker && node <= seeds
  const uploadOf = (node: number): number => (isSeed(node) ? values.seedUpload : values.upload)
  const peers = Array.from({ length: size - 1 - seeds }, (_, i) => seeds + 1 + i)
  const freeRiders = new Set(
    deriveStream(seed, 'free riders').sample(peers, Math.round(values.freeRiders * peers.length)),
  )
  const contributors = new PeerGroup(peers.length - freeRiders.size)
  const riders = new PeerGroup(freeRiders.size)
  const groupOf = (node: number): PeerGroup => (freeRiders.has(node) ? riders : contributors)
  const joinTimes = drawJoinTimes(values, seed)
  const nodes: (SwarmPeer | ReportedPeer | undefined)[] = []
  const left = new Set<number>()
  const held: number[] = []
  const recordProgress = (node: number, count: number): void => {
    const group = groupOf(node)
    group.held.note(simulation.now, group.pieces / (group.size * pieces))
    if (size <= maxDrawnNodes) held.push(simulation.now, node, count)
  }
  /** Discards a restarted node's progress, since it starts the download again. */
  const resetProgress = (node: number): void => {
    const before = nodes[node]
    if (before === undefined || isSeed(node)) return
    const group = groupOf(node)
    if (before.pieces.isComplete) group.finished--
    group.pieces -= before.pieces.count
    left.delete(node)
    joinTimes[node] = simulation.now
    recordProgress(node, 0)
  }

  const simulation = simulate({
    topology: way === 'barter' ? barterTopology(size) : star(size),
    latency: constantLatency(latency),
    joinsAt: (node) => joinTimes[node]!,
    bandwidth: (node) =>
      node === tracker
        ? { up: Infinity, down: Infinity }
        : { up: uploadOf(node) * kibibyte, down: values.download * kibibyte },
    protocol(host, node, _incarnation, lab) {
      if (node === tracker) return new Tracker(host)
      resetProgress(node)
      const role = { isSeed: isSeed(node), isFreeRider: freeRiders.has(node), upload: uploadOf(node) }
      if (way === 'barter') {
        nodes[node] = new ReportedPeer(pieces, role.isSeed)
        return barterPeer(host, lab, values, role)
      }
      nodes[node] = new SwarmPeer(host, swarmOptions(values, role, simulation.addresses.addressOf(tracker)))
      return nodes[node]
    },
  })
  simulation.observe({
    onSend(_time, from, to, { type }) {
      const peer = nodes[from]
      if (!(peer instanceof ReportedPeer)) return
      if (type === 'unchoke') peer.serves.add(to)
      if (type === 'choke') peer.serves.delete(to)
    },
  })

  /** Pieces that at least one contributor has received. */
  const distributedPieces = new Set<number>()
  const markDistributed = (received: readonly number[]): void => {
    if (!values.seedLeaves || distributedPieces.size === pieces) return
    for (const piece of received) distributedPieces.add(piece)
    if (distributedPieces.size < pieces) return
    simulation.schedule(simulation.now, 'every piece is out: the seed leaves', () => {
      for (let node = 1; node <= seeds; node++) simulation.crash(node)
    })
  }
  const connectionsOf = (node: number): readonly SwarmConnection[] =>
    simulation.isUp(node) ? Array.from(nodes[node]?.connections ?? []) : []
  const numberOf = ({ address }: SwarmConnection): number => simulation.addresses.nodeOf(address)
  let wasted = 0

  return worldOf(simulation, 'contributors', {
    hasOwnStates: true,
    on: {
      duplicate: () => void wasted++,
      complete: (node, _detail, time) => groupOf(node).finish(time - joinTimes[node]!),
      left(node, _detail, time) {
        left.add(node)
        simulation.schedule(time, `node ${node} leaves`, () => void simulation.crash(node))
      },
      piece(node, detail: Data | undefined, time) {
        const peer = nodes[node]!
        const isReported = peer instanceof ReportedPeer
        const received = isReported ? newlyReported(peer, detail) : (detail as PiecesDetail).pieces
        if (received.length === 0) return
        const group = groupOf(node)
        group.pieces += received.length
        if (isReported && peer.pieces.isComplete) group.finish(time - joinTimes[node]!)
        recordProgress(node, peer.pieces.count)
        if (group === contributors) markDistributed(received)
      },
    },
    measures: {
      givers: () => contributors.held.latest!,
      riders: () => (riders.size === 0 ? null : riders.held.latest!),
      giversTime: () => contributors.meanTime,
      ridersTime: () => riders.meanTime,
      complete: () => contributors.finished + riders.finished,
      wasted: () => wasted,
      messages: () => simulation.packets.sent,
    },
    measured: (points) => contributors.held.points(points, simulation.now),
    state(node) {
      if (left.has(node)) return 'left'
      if (node === tracker) return 'tracker'
      if (nodes[node]!.pieces.isComplete) return 'complete'
      return freeRiders.has(node) ? 'rider' : 'giver'
    },
    stateWhenDown: (node) => (left.has(node) ? 'left' : 'down'),
    showsRestarts: false,
    inspect: (node) => ({
      isFreeRider: freeRiders.has(node),
      pieces: simulation.isUp(node) ? (nodes[node]?.pieces.count ?? 0) : 0,
      peers: connectionsOf(node).map((each) => ({
        node: numberOf(each),
        has: each.pieces.count,
        wants: each.isInterested,
        isServed: !each.amChoking,
        servesUs: !each.isChoking,
        received: each.received.total,
        sent: each.sent.total,
      })),
    }),
    /** Shows the peers that a node uploads to as `connected`, and all of its connections as `known`. */
    peers(node) {
      const peer = nodes[node]
      if (peer instanceof ReportedPeer) return { connected: simulation.isUp(node) ? [...peer.serves] : [] }
      const all = connectionsOf(node)
      const served = all.filter((each) => each.isInterested && !each.amChoking)
      return { connected: served.map(numberOf), known: all.map(numberOf) }
    },
    history: (): ChokingHistory => ({ size, seeds, pieces, freeRiders: [...freeRiders], held }),
    /**
     * Choking rounds never stop, so end the run once all peers have the file and no events remain at the current time.
     */
    isOver() {
      if (contributors.finished + riders.finished < contributors.size + riders.size) return false
      return simulation.nextTime > simulation.lastEventTime
    },
  })
}

function swarmOptions(values: Values, { isSeed, isFreeRider, upload }: Role, trackerAddress: Address): SwarmOptions {
  const { pieceLength, neighbors, slots, seedsFor, ...rest } = values
  return {
    ...rest,
    tracker: trackerAddress,
    pieceLength: Math.round(pieceLength * kibibyte),
    isSeed,
    uploadRate: upload * kibibyte,
    peersWanted: neighbors,
    slots: isFreeRider ? 0 : slots,
    seedsFor: isSeed ? Infinity : seedsFor,
    ...(isFreeRider && values.askAll && largeViewOptions),
  }
}

type PiecesDetail = {
  readonly pieces: readonly number[]
}

/** Validates the report, because student code can report anything. */
function newlyReported({ pieces }: ReportedPeer, detail: Data | undefined): readonly number[] {
  const { piece } = (detail ?? {}) as { readonly piece?: unknown }
  const isPiece = Number.isInteger(piece) && Number(piece) >= 0 && Number(piece) < pieces.size
  return isPiece && pieces.add(Number(piece)) ? [Number(piece)] : []
}

/** The tracker and the seeds always join at time 0. */
function drawJoinTimes({ size, seeds, arrivals }: Values, seed: number): Float64Array {
  const times = new Float64Array(size)
  if (arrivals === 0) return times
  const random = deriveStream(seed, 'arrivals')
  for (let node = seeds + 1; node < size; node++) {
    times[node] = times[node - 1]! + exponential(random, 1000 / arrivals)
  }
  return times
}
