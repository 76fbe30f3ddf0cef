import { topologyFromEdges, uniformLatency } from '@peerlab/engine'
import { Gossip } from '@peerlab/engine/protocols'
import { LiveNetwork } from '../../../../ui/figures/live/live-network.ts'
import { links, peerCount, placeOf, type Link, type Trail } from './ring.ts'

export interface BroadcastOptions {
  readonly seed: number
  readonly publisher: number
  /** The default sends to every neighbor, which is flooding. */
  readonly fanout?: number
  readonly hasRepair?: boolean
  readonly crashed?: readonly number[]
  readonly links?: readonly Link[]
}

/** Chosen so that each step down from a fanout of 4 misses more peers. */
export const firstSeed = 9

/** One message on its way through the ring. */
export class Broadcast extends LiveNetwork {
  readonly options: BroadcastOptions
  /** How each peer first got the message. */
  readonly reached = new Map<number, { readonly from: number; readonly isRepair: boolean }>()
  /** The receiver of each redundant copy. */
  readonly duplicates: number[] = []
  announcements = 0

  constructor(options: BroadcastOptions) {
    const { seed, publisher, fanout = peerCount, hasRepair = false, crashed = [] } = options
    super({
      seed,
      topology: topologyFromEdges(peerCount, options.links ?? links),
      latency: uniformLatency(300, 600),
      protocol: (host) => new Gossip(host, { fanout, ttl: 255, repairInterval: hasRepair ? 1200 : 0, repairRounds: 4 }),
    })
    this.options = options
    for (const peer of crashed) this.simulation.crash(peer)
    this.simulation.observe({
      onEvent: (_number, _time, kind, node, from, subject) => {
        if (kind !== 'message') return
        const { type, ttl } = subject as { type: string; ttl?: number }
        if (type === 'have') this.announcements++
        if (type !== 'rumor') return
        if (this.reached.has(node)) this.duplicates.push(node)
        else this.reached.set(node, { from, isRepair: ttl === 1 })
      },
    })
    if (this.simulation.command(publisher, { type: 'publish', id: 'news', payload: null }))
      this.reached.set(publisher, { from: publisher, isRepair: false })
  }

  /** The number of running peers that don't have the message. */
  get missed(): number {
    return peerCount - (this.options.crashed?.length ?? 0) - this.reached.size
  }

  get trails(): Trail[] {
    const arrived = [...this.reached]
      .filter(([to, { from }]) => from !== to)
      .map(([to, { from, isRepair }]): Trail => ({
        from: placeOf(from),
        to: placeOf(to),
        tone: isRepair ? 'second' : 'good',
      }))
    const moving = this.packets.map(({ from, to, message, progress }): Trail => {
      const trail = { from: placeOf(from), to: placeOf(to), progress }
      return message.type === 'rumor'
        ? { ...trail, tone: this.reached.has(to) ? 'bad' : 'good' }
        : { ...trail, tone: 'second', isDashed: true }
    })
    return [...arrived, ...moving]
  }
}
