/** CYCLON nodes that shuffle on command. They all start with the same few addresses, one of which is dead. */
import { constantLatency, topologyFromEdges } from '@peerlab/engine'
import { Cyclon } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'
import { rowNodes } from './row.ts'

export const viewSize = 3
export const deadNode = 0

export class ManualShuffle extends LiveNetwork {
  readonly #nodes: readonly Cyclon[]
  #viewsBefore: number[][] = []

  constructor() {
    const nodes: Cyclon[] = []
    const edges = rowNodes.flatMap((node) =>
      rowNodes
        .filter((peer) => peer !== node)
        .slice(0, viewSize)
        .map((peer) => [node, peer] as const),
    )
    super({
      seed: 1,
      topology: topologyFromEdges(rowNodes.length, edges, { directed: true }),
      latency: constantLatency(700),
      protocol(host, node) {
        const cyclon = new Cyclon(host, { viewSize, shuffleLength: 2, period: 1000, timing: 'rounds' })
        nodes[node] = cyclon
        return {
          onStart: () => cyclon.onStart(),
          onMessage: (from, message) => cyclon.onMessage(from, message),
          // Commands stand in for the timer.
          onCommand: () => cyclon.onTimer(),
          onTimer: () => undefined,
        }
      },
    })
    this.#nodes = nodes
    this.simulation.crash(deadNode)
  }

  /** Returns the addresses in a node's view, oldest first. */
  viewOf(node: number): number[] {
    return node === deadNode ? [] : [...this.#nodes[node]!.view].toSorted((a, b) => b[1] - a[1]).map(([peer]) => peer)
  }

  /** Returns the addresses that entered and left a node's view in the latest shuffle. */
  tradeOf(node: number): { gained: number[]; lost: number[] } {
    const view = this.viewOf(node)
    const before = this.#viewsBefore[node] ?? view
    return {
      gained: view.filter((peer) => !before.includes(peer)),
      lost: before.filter((peer) => !view.includes(peer)),
    }
  }

  inDegreeOf(node: number): number {
    return rowNodes.filter((other) => this.viewOf(other).includes(node)).length
  }

  shuffle(nodes: readonly number[]): void {
    // A node ignores the reply to an earlier shuffle, so a quick second tap would lose entries.
    this.simulation.run()
    this.#viewsBefore = rowNodes.map((node) => this.viewOf(node))
    for (const node of nodes) this.simulation.command(node, { type: 'shuffle' })
  }
}
