import { complete, constantLatency, partition, type Host, type Millis, type Protocol } from '@peerlab/engine'
import { LiveNetwork } from '@peerlab/ui/figures'

/** The shop on each side of the cable. */
export const shops = ['Ana', 'Ben']
export const sideTones = ['second', 'special'] as const

export interface Crossing {
  readonly from: number
  readonly type: string
  /** From 0 to 1. A dropped packet stops before the middle. */
  readonly progress: number
  readonly isDropped: boolean
}

const latencyMs = 600
const dropProgress = 0.42

/** Two nodes and a cable that the reader can cut. */
export class CableNetwork<Node extends Protocol> extends LiveNetwork {
  readonly nodes: readonly Node[]
  /** Each side's latest dropped packet, which stays on screen until the repair. */
  readonly #dropped = new Map<number, { type: string; time: Millis }>()
  #heal: (() => void) | undefined

  constructor(create: (host: Host) => Node) {
    const nodes: Node[] = []
    super({
      seed: 1,
      topology: complete(2),
      latency: constantLatency(latencyMs),
      protocol: (host, side) => (nodes[side] = create(host)),
    })
    this.nodes = nodes
    this.simulation.observe({ onDrop: (time, from, _to, { type }) => this.#dropped.set(from, { type, time }) })
    this.simulation.runUntil(0)
  }

  get isCut(): boolean {
    return this.#heal !== undefined
  }

  override get isIdle(): boolean {
    return super.isIdle && this.crossings.every(({ isDropped }) => isDropped)
  }

  get crossings(): Crossing[] {
    const doomed = [...this.#dropped].map(([from, { type, time }]) => {
      const progress = Math.min(dropProgress, (this.simulation.now - time) / latencyMs)
      return { from, type, progress, isDropped: progress === dropProgress }
    })
    const moving = this.packets.map(({ from, message: { type }, progress }) => ({
      from,
      type,
      progress,
      isDropped: false,
    }))
    return [...doomed, ...moving]
  }

  toggleCable(): void {
    this.#dropped.clear()
    this.#heal?.()
    this.#heal = this.isCut ? undefined : this.simulation.addRule(partition([1]))
  }
}
