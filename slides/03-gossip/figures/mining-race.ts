/** Two miners at the ends of a line of relays. They find a block whenever the reader says so. */
import { constantLatency, topologyFromEdges } from '@peerlab/engine'
import { BlockPropagation, type BlockHeader, type BlockPropagationSettings } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'

export const line = [0, 1, 2, 3]
export const ana = 0
export const ben = 3

export type Relay = Pick<BlockPropagationSettings, 'relay' | 'blockSize'>
export type MinedBlock = BlockHeader & { readonly id: string }

export class MiningRace extends LiveNetwork {
  readonly blocks = new Map<string, MinedBlock>()
  /** How long an uncontested block takes to get from one miner to the other. */
  readonly crossingMs: number
  readonly #nodes: readonly BlockPropagation[]

  /** Starts after a fork that Ben has won. */
  constructor(relay: Relay) {
    const nodes: BlockPropagation[] = []
    super({
      seed: 1,
      topology: topologyFromEdges(
        line.length,
        line.slice(1).map((node) => [node - 1, node]),
      ),
      latency: constantLatency(40),
      bandwidth: () => ({ up: 1_000_000, down: Infinity }),
      protocol: (host, node) =>
        (nodes[node] = new BlockPropagation(host, { ...relay, validationPerMegabyte: 0, incompleteChance: 0 })),
    })
    this.#nodes = nodes
    this.mine(ana)
    while (this.tipOf(ben) !== this.tipOf(ana)) this.advance(10)
    this.crossingMs = this.simulation.now
    this.simulation.run()
    for (const winners of [[ana, ben], [ben]]) {
      for (const miner of winners) this.mine(miner)
      this.simulation.run()
    }
  }

  /** The blocks that are in neither miner's chain. */
  get stale(): MinedBlock[] {
    const active = new Set([...this.#chainOf(ana), ...this.#chainOf(ben)])
    return [...this.blocks.values()].filter((block) => !active.has(block))
  }

  override get isIdle(): boolean {
    return this.packets.length === 0
  }

  tipOf(node: number): MinedBlock {
    return this.blocks.get(this.#nodes[node]!.tip.id)!
  }

  mine(miner: number): void {
    this.simulation.command(miner, { type: 'mine' })
    const { id, header } = this.#nodes[miner]!.tip
    this.blocks.set(id, { id, ...header })
  }

  *#chainOf(node: number): Generator<MinedBlock> {
    for (let block: MinedBlock | undefined = this.tipOf(node); block; block = this.blocks.get(block.parent)) yield block
  }
}
