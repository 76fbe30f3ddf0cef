import type { Protocol } from '../../core/host.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { replicationAvailability } from '../../measures/formulas.ts'
import { History } from '../../measures/history.ts'
import { metainfoOf, randomFile } from '../../protocols/piece-exchange/metainfo.ts'
import { PieceExchange } from '../../protocols/piece-exchange/piece-exchange.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { nodesUp } from '../shared/nodes-up.ts'
import { kibibyte, missingFrom, peersOf, swarmMarks, swarmMessages, swarmTopology } from '../shared/swarm-parts.ts'
import { worldOf } from '../../framework/world-of.ts'

/** Node 0 is the original seeder, which has left the swarm. */
const origin = 0

const parameters = {
  size: { type: 'integer', min: 3, max: 150, default: 25, label: 'size (origin and peers)', unit: 'nodes' },
  gaps: {
    type: 'choice',
    options: ['same', 'scattered', 'random'],
    default: 'same',
    label: 'pattern of missing pieces',
  },
  missing: { type: 'integer', min: 0, max: 32, default: 1, label: 'missing pieces per peer', unit: 'pieces' },
  copies: { type: 'integer', min: 0, max: 150, default: 0, label: 'peers with the whole file', unit: 'nodes' },
  pieces: { type: 'integer', min: 1, max: 500, default: 32, label: 'pieces in the file', unit: 'pieces' },
  pieceLength: { type: 'number', min: 1, max: 900, default: 16, label: 'piece size', unit: 'KiB' },
  upload: { type: 'number', min: 1, max: 10_000, default: 16, label: 'upload rate per node', unit: 'KiB/s' },
  neighbors: { type: 'integer', min: 0, max: 100, default: 8, label: 'neighbors per peer', unit: 'nodes' },
  latency: { type: 'number', min: 0, max: 10_000, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 60_000, label: 'maximum duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

/** Network-wide state for the views. */
export type LastCopyOverview = {
  /** Each node's bitfield as a string of `1` and `0`, including nodes that are down. */
  readonly nodes: readonly { readonly isUp: boolean; readonly has: string }[]
  /** For each piece, the number of online nodes that have it. */
  readonly copies: readonly number[]
}

/**
 * Simulates a swarm that has lost its seeder. At best, each peer can download the union of the pieces that online peers
 * hold. BitTorrent clients report the number of copies of the rarest piece as the availability. Cohen, "Incentives
 * build robustness in BitTorrent", 2003, section 2.4, explains why the rarest pieces must be copied first.
 */
export const lastCopy = defineScenario({
  id: 'last-copy',
  title: 'The last copy',
  summary: 'The original seeder is gone, and every peer has 97% of the file. Can they get the rest from each other?',
  parameters,
  states: [
    { id: 'incomplete', label: 'is missing pieces', tone: 'second' },
    { id: 'complete', label: 'has the whole file', tone: 'good' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'held', unit: 'share', label: 'share of the file per peer', of: 'pieces' },
    { name: 'complete', unit: 'nodes', label: 'nodes with the whole file' },
    { name: 'union', unit: 'share', label: 'share of the file in the swarm', of: 'pieces' },
    {
      name: 'predicted',
      unit: 'share',
      label: 'expected share in the swarm: 1-(missing/pieces)^peers',
      of: 'pieces',
      expects: 'union',
      assumes: { gaps: 'random' },
    },
    { name: 'rarest', unit: 'nodes', label: 'copies of the rarest piece' },
    { name: 'time', unit: 'ms', label: 'time until all peers finish' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['complete', 'rarest'],
    controls: ['gaps', 'missing'],
    click: 'restart',
    doubleClick: 'crash',
    messages: swarmMessages,
    marks: swarmMarks,
  },
  create({ parameters: values, seed, simulate }) {
    const { size, pieces, missing, copies: seederCount, pieceLength, upload, neighbors, latency } = values
    /** The pieces that each node is missing at the start. */
    const gaps = drawGaps(values, seed)
    const file = randomFile({ seed, pieces, pieceLength: Math.round(pieceLength * kibibyte) })
    const metainfo = metainfoOf(file)
    const uploadRate = upload * kibibyte
    /** Each node's protocol, or undefined for the origin while it's gone. */
    const nodes: (PieceExchange | undefined)[] = []
    const simulation = simulate({
      topology: swarmTopology(size, neighbors, deriveStream(seed, 'topology')),
      protocol(host, node, incarnation) {
        nodes[node] = undefined
        // The original seeder starts as an inert stub. If that node is restarted, it rejoins as a seeder.
        if (node === origin && incarnation === 0) return inertProtocol
        const given = file.map((data, piece) => (gaps[node]!.has(piece) ? undefined : data))
        nodes[node] = new PieceExchange(host, { metainfo, pieces: given, uploadRate })
        return nodes[node]
      },
      bandwidth: () => ({ up: uploadRate, down: Infinity }),
      latency: uniformLatency(latency / 2, latency * 1.5),
    })
    simulation.schedule(0, 'the origin is gone', () => void simulation.crash(origin))

    const exchangesUp = (): PieceExchange[] => nodesUp(simulation).flatMap((node) => nodes[node] ?? [])
    const held = new History()
    const union = new History()
    /** For each piece, the number of online nodes that have it. */
    let copies: number[] = []
    /** The total number of pieces on all peers, including those that are down. */
    let onPeers = 0
    const recount = (): void => {
      copies = new Array<number>(pieces).fill(0)
      for (const exchange of exchangesUp())
        for (let piece = 0; piece < pieces; piece++) if (exchange.pieces.has(piece)) copies[piece]!++
      onPeers = nodes.reduce((sum, node, i) => sum + (i === origin ? 0 : node!.pieces.count), 0)
    }
    /** The time of the last event. `change` records whether that event affected the set of nodes or only a piece. */
    let lastEventTime: Millis = 0
    let change: 'nodes' | 'piece' | 'nothing' = 'nodes'
    /** Records the effects of the last event. Call this before the next event runs. */
    const recordChanges = (): void => {
      if (change === 'nothing' || nodes.length < size) return
      if (change === 'nodes') recount()
      change = 'nothing'
      held.note(lastEventTime, onPeers / (pieces * (size - 1)))
      union.note(lastEventTime, copies.filter((count) => count > 0).length / pieces)
    }
    simulation.observe({
      onEvent(_number, time, kind) {
        recordChanges()
        lastEventTime = time
        if (kind === 'start' || kind === 'restart' || kind === 'crash') change = 'nodes'
      },
    })

    return worldOf(simulation, 'held', {
      on: {
        piece(node, { piece }: { readonly piece: number }) {
          if (change === 'nothing') change = 'piece'
          copies[piece]!++
          if (node !== origin) onPeers++
        },
      },
      measures() {
        recordChanges()
        const drawn = size - 1 - Math.min(seederCount, size - 1)
        const isDrawn = values.gaps === 'random' && seederCount === 0
        const exchanges = exchangesUp()
        return {
          held: held.latest ?? null,
          complete: exchanges.filter((exchange) => exchange.pieces.isComplete).length,
          union: union.latest ?? null,
          predicted: isDrawn ? replicationAvailability(drawn, 1 - Math.min(missing, pieces) / pieces) : null,
          rarest: exchanges.length === 0 ? null : Math.min(...copies),
          time: held.timeToReach(1),
          messages: simulation.packets.sent,
        }
      },
      state: (node) => (nodes[node]?.pieces.isComplete === true ? 'complete' : 'incomplete'),
      inspect(node) {
        recordChanges()
        const exchange = simulation.isUp(node) ? nodes[node] : undefined
        return {
          lacked: [...gaps[node]!],
          missing: exchange === undefined ? [] : missingFrom(exchange.pieces),
          copies: [...copies],
          peers: peersOf(exchange, simulation.addresses),
        }
      },
      overview(): LastCopyOverview {
        recordChanges()
        const all = Array.from({ length: pieces }, (_, piece) => piece)
        return {
          nodes: nodes.map((exchange, node) => ({
            isUp: exchange !== undefined && simulation.isUp(node),
            // The departed origin had every piece.
            has: all.map((piece) => (exchange === undefined || exchange.pieces.has(piece) ? '1' : '0')).join(''),
          })),
          copies: [...copies],
        }
      },
      measured(points) {
        recordChanges()
        return held.points(points, lastEventTime)
      },
      // Peers can only share the pieces that they have, so the union of their pieces is an upper bound.
      formula: (points) => ({ label: 'whole swarm', points: union.points(points, lastEventTime) }),
      /** Keepalives never stop, so we end the run once every peer has the file. */
      isOver() {
        recordChanges()
        return held.latest === 1
      },
    })
  },
})

const inertProtocol: Protocol = { onMessage: () => undefined }

/**
 * Chooses the pieces that each node is missing at the start.
 * - `same`: all peers are missing the same pieces.
 * - `scattered`: consecutive peers are missing different pieces, so nearly every peer has any given piece.
 * - `random`: each peer's missing pieces are drawn independently.
 *
 * The origin and `copies` randomly chosen peers have the whole file.
 */
function drawGaps({ size, gaps, missing, copies, pieces }: Values, seed: number): readonly ReadonlySet<number>[] {
  if (missing > pieces)
    throw new RangeError(`missing is ${missing}, but the file has only ${pieces} pieces; use ${pieces} or fewer`)
  const all = Array.from({ length: pieces }, (_, piece) => piece)
  const order = deriveStream(seed, 'gaps').shuffle(all)
  const peers = deriveStream(seed, 'copies').shuffle(Array.from({ length: size - 1 }, (_, i) => i + 1))
  const seeders = new Set([origin, ...peers.slice(0, copies)])
  return Array.from({ length: size }, (_, node) => {
    if (seeders.has(node)) return new Set<number>()
    if (gaps === 'random') return new Set(deriveStream(seed, 'gap', node).sample(all, missing))
    const first = gaps === 'same' ? 0 : node * missing
    return new Set(Array.from({ length: missing }, (_, i) => order[(first + i) % pieces]!))
  })
}
