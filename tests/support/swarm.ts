import {
  complete,
  constantLatency,
  type Bandwidth,
  type Host,
  type LatencyModel,
  type SimulationOptions,
  type Topology,
} from '@peerlab/engine'
import {
  metainfoOf,
  PieceExchange,
  randomFile,
  type InitialPieces,
  type PieceExchangeOptions,
  type PieceMessage,
} from '@peerlab/engine/protocols'
import { RecordedNetwork } from './network.ts'
import { silent } from './nodes.ts'

export interface SwarmSetup {
  readonly seed?: number
  /** Defaults to a complete graph of `size` nodes. */
  readonly topology?: Topology
  readonly size?: number
  /** Defaults to 20 pieces of 100 bytes. */
  readonly pieces?: number
  readonly pieceLength?: number
  /** Defaults to random data of the size given by `pieces` and `pieceLength`. */
  readonly file?: readonly Uint8Array[]
  /** The nodes that start with the complete file. Defaults to node 0. */
  readonly seeds?: readonly number[]
  readonly options?:
    | Partial<PieceExchangeOptions>
    | ((node: number, file: InitialPieces) => Partial<PieceExchangeOptions>)
  /** Defaults to 10 ms on every link. */
  readonly latency?: LatencyModel
  readonly bandwidth?: (node: number) => Bandwidth
  /** Limits each uplink, in bytes per second, and tells the node about it. */
  readonly uploadRate?: number | ((node: number) => number)
  /** Nodes that run the `others` protocol instead of PieceExchange, which by default ignores every message. */
  readonly otherNodes?: readonly number[]
  readonly others?: SimulationOptions['protocol']
}

/** A swarm of PieceExchange nodes that share one file. */
export class SwarmNetwork extends RecordedNetwork<PieceMessage> {
  readonly file: readonly Uint8Array[]
  /** Each node's most recent instance. */
  readonly nodes: PieceExchange[] = []
  readonly #hosts: Host[] = []

  constructor(setup: SwarmSetup = {}) {
    const { seed = 1, size = 6, pieces = 20, pieceLength = 100, seeds = [0], options = {} } = setup
    const { otherNodes = [], others = silent, latency = constantLatency(10), uploadRate } = setup
    const rateOf = typeof uploadRate === 'number' ? () => uploadRate : uploadRate
    const bandwidth = rateOf ? (node: number) => ({ up: rateOf(node), down: Infinity }) : setup.bandwidth
    const file = setup.file ?? randomFile({ seed, pieceLength, pieces })
    const metainfo = metainfoOf(file)
    super({
      seed,
      topology: setup.topology ?? complete(size),
      latency,
      ...(bandwidth && { bandwidth }),
      protocol: (host, node, incarnation) => {
        this.#hosts[node] = host
        if (otherNodes.includes(node)) return others(host, node, incarnation)
        this.nodes[node] = new PieceExchange(host, {
          metainfo,
          ...(rateOf && { uploadRate: rateOf(node) }),
          ...(seeds.includes(node) && { pieces: file }),
          ...(typeof options === 'function' ? options(node, file) : options),
        })
        return this.nodes[node]
      },
    })
    this.file = file
    this.simulation.runUntil(0)
  }

  storageOf(node: number): Host['storage'] {
    return this.#hosts[node]!.storage
  }

  /** The number of pieces that each node holds. */
  get counts(): number[] {
    return this.nodes.map(({ pieces }) => pieces.count)
  }

  /** True if every PieceExchange node has an exact copy of the file. */
  get isDone(): boolean {
    return this.nodes.every((node) => this.file.every((data, piece) => isSame(node.data(piece), data)))
  }
}

export function isSame(a: Uint8Array | undefined, b: Uint8Array): boolean {
  return a !== undefined && a.length === b.length && a.every((byte, i) => byte === b[i])
}
