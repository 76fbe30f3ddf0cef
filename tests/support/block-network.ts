import {
  constantLatency,
  deriveStream,
  randomRegular,
  star,
  type LatencyModel,
  type SimulationOptions,
  type Topology,
} from '@peerlab/engine'
import {
  BlockPropagation,
  type BlockHeader,
  type BlockMessage,
  type BlockPropagationOptions,
} from '@peerlab/engine/protocols'
import { RecordedNetwork } from './network.ts'
import { silent } from './nodes.ts'

export interface BlockSetup {
  readonly seed?: number
  /** Defaults to 30 nodes with 4 neighbors each. */
  readonly topology?: Topology
  /** Defaults to 10 ms on every link. */
  readonly latency?: LatencyModel
  readonly options?: BlockPropagationOptions | ((node: number) => BlockPropagationOptions)
  /** Nodes that run the `others` protocol instead, which by default ignores every message. */
  readonly otherNodes?: readonly number[]
  readonly others?: SimulationOptions['protocol']
}

/** A test network of BlockPropagation nodes. */
export class BlockNetwork extends RecordedNetwork<BlockMessage> {
  readonly nodes: (BlockPropagation | undefined)[] = []

  constructor({ seed = 1, topology, latency, options = {}, otherNodes = [], others = silent }: BlockSetup = {}) {
    super({
      seed,
      topology: topology ?? randomRegular(30, 4, deriveStream(seed, 'topology')),
      latency: latency ?? constantLatency(10),
      protocol: (host, node, incarnation) => {
        if (otherNodes.includes(node)) return others(host, node, incarnation)
        const own = typeof options === 'function' ? options(node) : options
        this.nodes[node] = new BlockPropagation(host, own)
        return this.nodes[node]
      },
    })
    this.simulation.runUntil(0)
  }

  mine(node: number, size?: number): string {
    this.simulation.command(node, { type: 'mine', ...(size === undefined ? {} : { size }) })
    return this.reported('mined', node).at(-1)!.detail['id'] as string
  }

  tip(node: number): { readonly id: string; readonly header: BlockHeader } {
    return this.nodes[node]!.tip
  }

  /** The distinct tip IDs among the online nodes. */
  get tips(): string[] {
    return [...new Set(this.nodes.flatMap((node, i) => (node && this.simulation.isUp(i) ? [node.tip.id] : [])))]
  }

  /** Returns when the block first joined the node's active chain, or undefined if it never did. */
  connected(node: number, id: string): number | undefined {
    return this.reported('connected', node).find(({ detail }) => detail['id'] === id)?.time
  }
}

/** Node 0 runs the protocol. Its only peer, node 1, sends nothing but what the test injects. */
export const withSilentPeer = (options: BlockPropagationOptions = {}): BlockNetwork =>
  new BlockNetwork({ topology: star(2), options, otherNodes: [1] })
