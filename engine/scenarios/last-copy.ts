import type { Protocol } from '../core/host.ts'
import { uniformLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import type { Millis } from '../core/time.ts'
import { replicationAvailability } from '../measures/formulas.ts'
import { History } from '../measures/history.ts'
import { metainfoOf, randomFile } from '../protocols/piece-exchange/metainfo.ts'
import { PieceExchange } from '../protocols/piece-exchange/piece-exchange.ts'
import { defineScenario } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { nodesUp } from './shared/nodes-up.ts'
import { kibibyte, missingFrom, peersOf, swarmMarks, swarmMessages, swarmTopology } from './shared/swarm-parts.ts'
import { worldOf } from './shared/world-of.ts'

/** Node 0 once had the whole file, and is gone. */
const origin = 0

const parameters = {
  size: { type: 'integer', min: 3, max: 150, default: 25, label: 'size: the origin and the peers', unit: 'nodes' },
  gaps: { type: 'choice', options: ['same', 'scattered', 'random'], default: 'same', label: 'what is missing' },
  missing: { type: 'integer', min: 0, max: 32, default: 1, label: 'missing pieces per peer', unit: 'pieces' },
  copies: { type: 'integer', min: 0, max: 150, default: 0, label: 'peers with all pieces', unit: 'nodes' },
  pieces: { type: 'integer', min: 1, max: 500, default: 32, label: 'pieces of the file', unit: 'pieces' },
  pieceLength: { type: 'number', min: 1, max: 900, default: 16, label: 'length of a piece', unit: 'KiB' },
  upload: { type: 'number', min: 1, max: 10_000, default: 16, label: 'upload of a node', unit: 'KiB/s' },
  neighbors: { type: 'integer', min: 0, max: 100, default: 8, label: 'peers known per peer', unit: 'nodes' },
  latency: { type: 'number', min: 0, max: 10_000, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 60_000, label: 'ends at the latest', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

/** What the whole network shows. */
export type LastCopyOverview = {
  /** Which pieces each node has, as `1` and `0` in a row, also of nodes that are down. */
  readonly nodes: readonly { readonly isUp: boolean; readonly has: string }[]
  /** On how many nodes that are up each piece is. */
  readonly copies: readonly number[]
}

/**
 * What a swarm without its seed can do: each peer comes as far as the union of what is up. BitTorrent's clients call the
 * copies of the rarest piece the availability. Cohen, "Incentives build robustness in BitTorrent", 2003, section 2.4, on
 * why what only one peer has must be copied first.
 */
export const lastCopy = defineScenario({
  id: 'last-copy',
  title: 'The last copy',
  summary: 'The origin is gone and everybody has 97 % of the file: do they get the rest from each other?',
  parameters,
  states: [
    { id: 'incomplete', label: 'lacks something', tone: 'c' },
    { id: 'complete', label: 'has the whole file', tone: 'a' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'held', unit: 'share', label: 'share of the file per peer', of: 'pieces' },
    { name: 'complete', unit: 'nodes', label: 'nodes with the whole file' },
    { name: 'union', unit: 'share', label: 'share of the file on all nodes together', of: 'pieces' },
    {
      name: 'predicted',
      unit: 'share',
      label: 'expected for all peers together: 1-(missing/pieces)^peers',
      of: 'pieces',
      expects: 'union',
      assumes: { gaps: 'random' },
    },
    { name: 'rarest', unit: 'nodes', label: 'copies of the rarest piece' },
    { name: 'time', unit: 'ms', label: 'time until all peers have it' },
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
    const { size, pieces, missing, copies: wholes, pieceLength, upload, neighbors, latency } = values
    /** The pieces that each node lacks at the start. */
    const gaps = drawGaps(values, seed)
    const file = randomFile({ seed, pieces, pieceLength: Math.round(pieceLength * kibibyte) })
    const metainfo = metainfoOf(file)
    const uploadRate = upload * kibibyte
    /** What runs at each node; nothing where the origin is gone. */
    const nodes: (PieceExchange | undefined)[] = []
    const simulation = simulate({
      topology: swarmTopology(size, neighbors, deriveStream(seed, 'topology')),
      protocol(host, node, incarnation) {
        nodes[node] = undefined
        // From the start it is somebody who says nothing; restarted it is the one who has it all.
        if (node === origin && incarnation === 0) return nobody
        const given = file.map((data, piece) => (gaps[node]!.has(piece) ? undefined : data))
        return (nodes[node] = new PieceExchange(host, { metainfo, pieces: given, uploadRate }))
      },
      bandwidth: () => ({ up: uploadRate, down: Infinity }),
      latency: uniformLatency(latency / 2, latency * 1.5),
    })
    simulation.schedule(0, 'the origin is gone', () => void simulation.crash(origin))

    const exchangesUp = (): PieceExchange[] => nodesUp(simulation).flatMap((node) => nodes[node] ?? [])
    const held = new History()
    const union = new History()
    /** On how many nodes that are up each piece is. */
    let copies: number[] = []
    /** Pieces on all peers together, whether up or down. */
    let onPeers = 0
    const countAnew = (): void => {
      copies = new Array<number>(pieces).fill(0)
      for (const exchange of exchangesUp())
        for (let piece = 0; piece < pieces; piece++) if (exchange.pieces.has(piece)) copies[piece]!++
      onPeers = nodes.reduce((sum, node, i) => sum + (i === origin ? 0 : node!.pieces.count), 0)
    }
    /** The time of the last event, and what it may have changed: `nodes` came or went, or only a piece was got. */
    let last: Millis = 0
    let change: 'nodes' | 'piece' | 'nothing' = 'nodes'
    /** After an event, and before the next: notes what has changed. */
    const settle = (): void => {
      if (change === 'nothing' || nodes.length < size) return
      if (change === 'nodes') countAnew()
      change = 'nothing'
      held.note(last, onPeers / (pieces * (size - 1)))
      union.note(last, copies.filter((count) => count > 0).length / pieces)
    }
    simulation.observe({
      onEvent(_number, time, kind) {
        settle()
        last = time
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
        settle()
        const drawn = size - 1 - Math.min(wholes, size - 1)
        const isDrawn = values.gaps === 'random' && wholes === 0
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
        settle()
        const exchange = simulation.isUp(node) ? nodes[node] : undefined
        return {
          lacked: [...gaps[node]!],
          missing: exchange === undefined ? [] : missingFrom(exchange.pieces),
          copies: [...copies],
          peers: peersOf(exchange, simulation.addresses),
        }
      },
      overview(): LastCopyOverview {
        settle()
        const all = Array.from({ length: pieces }, (_, piece) => piece)
        return {
          nodes: nodes.map((exchange, node) => ({
            isUp: exchange !== undefined && simulation.isUp(node),
            // The origin that has gone had all of it.
            has: all.map((piece) => (exchange === undefined || exchange.pieces.has(piece) ? '1' : '0')).join(''),
          })),
          copies: [...copies],
        }
      },
      measured(points) {
        settle()
        return held.points(points, last)
      },
      // Nobody can be given what nobody has: the union is as far as anybody comes.
      formula: (points) => ({ label: 'all nodes together', points: union.points(points, last) }),
      /** Keep-alives go on for ever; it is over when all peers have the file. */
      isOver() {
        settle()
        return held.latest === 1
      },
    })
  },
})

const nobody: Protocol = { onMessage: () => undefined }

/**
 * What each node lacks at the start: everybody the same pieces; or each others than its neighbors in number, so that
 * every piece is with nearly everybody; or pieces that are drawn for each on its own. The origin lacks nothing, nor do
 * the first `copies` of the others, in an order that is drawn.
 */
function drawGaps({ size, gaps, missing, copies, pieces }: Values, seed: number): readonly ReadonlySet<number>[] {
  if (missing > pieces) throw new RangeError(`missing is ${missing} of ${pieces} pieces; take at most all of them`)
  const all = Array.from({ length: pieces }, (_, piece) => piece)
  const order = deriveStream(seed, 'gaps').shuffle(all)
  const peers = deriveStream(seed, 'copies').shuffle(Array.from({ length: size - 1 }, (_, i) => i + 1))
  const whole = new Set([origin, ...peers.slice(0, copies)])
  return Array.from({ length: size }, (_, node) => {
    if (whole.has(node)) return new Set<number>()
    if (gaps === 'random') return new Set(deriveStream(seed, 'gap', node).sample(all, missing))
    const first = gaps === 'same' ? 0 : node * missing
    return new Set(Array.from({ length: missing }, (_, i) => order[(first + i) % pieces]!))
  })
}
