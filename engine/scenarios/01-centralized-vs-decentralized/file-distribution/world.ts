import type { Address } from '../../../core/address.ts'
import type { Host, Protocol } from '../../../core/host.ts'
import { constantLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import { loss } from '../../../core/rules.ts'
import { star } from '../../../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../../../core/topology.ts'
import { clientServerTime, peerToPeerTime } from '../../../measures/formulas.ts'
import { History } from '../../../measures/history.ts'
import { FileClient } from '../../../protocols/client-server/file-client.ts'
import { FileServer } from '../../../protocols/client-server/file-server.ts'
import { Download, type DownloadOptions } from '../../../protocols/download.ts'
import { metainfoOf, randomFile } from '../../../protocols/piece-exchange/metainfo.ts'
import { PieceExchange } from '../../../protocols/piece-exchange/piece-exchange.ts'
import { PieceSet } from '../../../protocols/piece-exchange/piece-set.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { ratio } from '../../shared/ratio.ts'
import { kibibyte, peersOf, swarmTopology } from '../../shared/swarm-parts.ts'
import { worldOf } from '../../../framework/world-of.ts'
import type { LabProtocol } from '../../../framework/simulate.ts'
import type { Values } from './parameters.ts'
import { drawLiars, corruptingHost, freeRidingHost } from './roles.ts'

const server = 0

/** Interval between rounds of the `download` protocol, in milliseconds. */
const period = 2000

/** The largest file that fits in a lab node's options. */
const maxLabFileKib = 900

/** We can't inspect a node that runs lab code, so we track its pieces through its reports. */
interface ReportedState {
  readonly pieces: PieceSet
}

/** The detail of a `piece` report. */
interface PieceReport {
  readonly piece: number
  readonly peer: Address
}

export function fileDistributionWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, way, pieces, neighbors, latency, slots, timeout, serverUpload, peerUpload, peerDownload } = values
  const peers = Array.from({ length: size - 1 }, (_, i) => i + 1)
  const freeRiders = new Set(deriveStream(seed, 'free riders').sample(peers, freeRiderCount(values)))
  const malicious = drawLiars(values, seed)
  const file = randomFile({ seed, pieces, pieceLength: pieceBytes(values) })
  const metainfo = metainfoOf(file)
  const uploadOf = (node: number): number => (node === server ? serverUpload * kibibyte : uplinkRate(peerUpload))
  const nodes: (FileClient | FileServer | PieceExchange | ReportedState | undefined)[] = []
  const topology = way === 'server' ? star(size) : swarmTopology(size, neighbors, deriveStream(seed, 'topology'))
  const simulation = simulate({
    topology: withSilentPeers(topology, size, values.silentPeers),
    protocol(host, node, _incarnation, lab) {
      if (node < size) {
        if (way === 'download') return makeDownload(host, node, lab)
        const protocol = makeNode(host, node)
        nodes[node] = protocol
        return protocol
      }
      nodes[node] = { pieces: new PieceSet(pieces) }
      return { onMessage: () => undefined }
    },
    bandwidth: (node) => ({ up: uploadOf(node), down: node === server ? Infinity : peerDownload * kibibyte }),
    latency: constantLatency(latency),
  })
  if (values.loss > 0) simulation.addRule(loss(values.loss))

  const honestPeerCount = size - 1 - malicious.size
  const complete = new Set<number>()
  /** Overall progress, as a fraction of all the pieces that honest peers need. */
  const received = new History()
  received.note(0, 0)
  /** For each node, the number of pieces that it received from each sender. */
  const piecesBySender = Array.from({ length: size + values.silentPeers }, () => new Map<number, number>())
  const count = { held: 0, given: 0, fromServer: 0, wasted: 0 }
  /** Pieces that have reached at least one peer. */
  const seededPieces = new Set<number>()
  const piecesOf = (node: number): PieceSet | undefined => {
    const protocol = nodes[node]
    return protocol === undefined || protocol instanceof FileServer ? undefined : protocol.pieces
  }
  const addHeldPieces = (held: number): void => {
    count.held += held
    received.note(simulation.now, count.held / (pieces * honestPeerCount))
  }
  const countWasted = (): void => void count.wasted++

  /** Inputs to the formulas in Kurose and Ross, "Computer Networking", section 2.5, in bytes and seconds. */
  const distribution = {
    fileSize: pieces * pieceBytes(values),
    peers: honestPeerCount,
    serverUpload: serverUpload * kibibyte,
    slowestDownload: peerDownload * kibibyte,
  }
  const uploaders = peers.filter((node) => !freeRiders.has(node) && !malicious.has(node))
  const serverTime = 1000 * clientServerTime(distribution)
  const swarmTime = 1000 * peerToPeerTime(distribution, uploaders.length * peerUpload * kibibyte)

  return worldOf(simulation, 'received', {
    on: {
      duplicate: countWasted,
      unrequested: countWasted,
      banned: countWasted,
      piece(node, detail: PieceReport | null | undefined) {
        if (node === server || malicious.has(node)) return
        const { piece, peer } = detail ?? ({} as PieceReport) // lab code can report anything
        const set = piecesOf(node)!
        if (way === 'download' && !(isPieceOf(set, piece) && set.add(piece))) return
        const sender = simulation.addresses.nodeOf(peer)
        if (sender !== node) {
          piecesBySender[node]!.set(sender, (piecesBySender[node]!.get(sender) ?? 0) + 1)
          count.given++
          if (sender === server) count.fromServer++
        }
        if (set.isComplete) complete.add(node)
        addHeldPieces(1)
        if (seededPieces.size === pieces || seededPieces.add(piece).size < pieces || !values.serverLeaves) return
        simulation.schedule(simulation.now, 'every piece is out: the server dies', () => void simulation.crash(server))
      },
    },
    measures: {
      received: () => received.latest!,
      complete: () => complete.size,
      time: () => received.timeToReach(1),
      serverTime: () => serverTime,
      swarmTime: () => swarmTime,
      fromServer: () => ratio(count.fromServer, count.given),
      wasted: () => count.wasted,
      messages: () => simulation.packets.sent,
    },
    state(node) {
      if (node === server) return 'server'
      if (malicious.has(node)) return 'liar'
      const { count: held, isComplete } = piecesOf(node)!
      return isComplete ? 'complete' : held > 0 ? 'loading' : 'waiting'
    },
    inspect(node) {
      const set = piecesOf(node)
      return {
        uploadsNothing: freeRiders.has(node),
        pieces: set === undefined ? [] : Array.from({ length: set.size }, (_, piece) => set.has(piece)),
        from: Array.from(piecesBySender[node]!, ([sender, given]) => ({ node: sender, pieces: given })),
        bytes: { ...simulation.bytes(node) },
        peers: peersOf(simulation.isUp(node) ? nodes[node] : undefined, simulation.addresses),
      }
    },
    measured: (points) => received.points(points, simulation.now),
    /** The fluid model, in which every link is saturated from start to finish. */
    formula() {
      const time = way === 'server' ? serverTime : swarmTime
      const fluid = [[0, 0] as const, [time, 1] as const]
      if (simulation.now > time) fluid.push([simulation.now, 1])
      return { label: 'theoretical best', points: fluid }
    },
    /** Keep-alives never stop, so the event queue never drains. */
    isOver: () => complete.size === honestPeerCount,
  })

  function makeNode(host: Host, node: number): FileClient | FileServer | PieceExchange {
    const uploadRate = uploadOf(node)
    if (way === 'server' && node === server) return new FileServer(host, { metainfo, pieces: file, uploadRate })
    if (way === 'server') return new FileClient(host, { metainfo })
    const isMalicious = malicious.has(node)
    return new PieceExchange(isMalicious ? corruptingHost(host) : host, {
      metainfo,
      ...((node === server || isMalicious) && { pieces: file }),
      slots: freeRiders.has(node) ? 0 : slots,
      uploadRate,
    })
  }

  /** Runs the lab's protocol if there is one, or the built-in one otherwise. Malicious peers never run lab code. */
  function makeDownload(host: Host, node: number, lab: LabProtocol | undefined): Protocol {
    const isMalicious = malicious.has(node)
    const options = { hashes: metainfo.hashes, pieces: node === server || isMalicious ? file : [], timeout, period }
    if (isMalicious) return new Download(corruptingHost(host), options)
    // A restarted node has no pieces until it reports them again.
    const lost = piecesOf(node)?.count ?? 0
    nodes[node] = { pieces: new PieceSet(pieces) }
    complete.delete(node)
    if (lost > 0) addHeldPieces(-lost)
    const nodeHost = freeRiders.has(node) ? freeRidingHost(host) : host
    return lab === undefined ? new Download(nodeHost, options) : lab(options satisfies DownloadOptions, nodeHost)
  }
}

export function checkForLab(values: Values): void {
  if (values.way !== 'download') throw new RangeError(`Lab code can't run with way=${values.way}. Use way=download.`)
  const kib = values.pieces * values.pieceLength
  if (kib > maxLabFileKib)
    throw new RangeError(
      `The file is too large for lab code (${kib} KiB). Reduce pieces or pieceLength so that it's at most ${maxLabFileKib} KiB.`,
    )
}

/** Adds `count` nodes and connects each of them to all of the `size` existing nodes. */
function withSilentPeers(topology: Topology, size: number, count: number): Topology {
  if (count === 0) return topology
  const silent = Array.from({ length: count }, (_, i) => size + i)
  const edges = Array.from({ length: size }, (_, node) =>
    [...Array.from(topology.neighbors(node)), ...silent].flatMap((peer) =>
      node < peer ? [[node, peer] as const] : [],
    ),
  )
  return topologyFromEdges(size + count, edges.flat())
}

function pieceBytes({ pieceLength }: Values): number {
  return Math.round(pieceLength * kibibyte)
}

function freeRiderCount({ size, freeRiders, peerUpload }: Values): number {
  return peerUpload === 0 ? size - 1 : Math.round(freeRiders * (size - 1))
}

/** Validates a piece index that was reported by lab code. */
function isPieceOf({ size }: PieceSet, piece: unknown): boolean {
  return Number.isInteger(piece) && Number(piece) >= 0 && Number(piece) < size
}

/** A peer that uploads no pieces still has to send requests, so that peer gets an unlimited uplink. */
function uplinkRate(upload: number): number {
  return upload === 0 ? Infinity : upload * kibibyte
}
