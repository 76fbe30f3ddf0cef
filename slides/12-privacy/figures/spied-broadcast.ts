import { exponentialLatency, topologyFromEdges, type Address, type Message, type Protocol } from '@peerlab/engine'
import { Dandelion, Flooding } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'

export type Spreading = 'flooding' | 'Dandelion'
export type Link = [from: number, to: number]

export const columns = 6
export const nodes = Array.from({ length: 4 * columns }, (_, node) => node)
export const spy = nodes.length
export const links = nodes.flatMap((from) =>
  nodes.filter((to) => to === from + columns || (to === from + 1 && to % columns > 0)).map((to): Link => [from, to]),
)
const topology = topologyFromEdges(spy + 1, [...links, ...nodes.map((node): Link => [node, spy])])

/** Stems run along the rows in alternating directions and turn only at the edges, so they rarely loop. */
function outboundPeers(node: number): Address[] {
  const dials = links
    .filter(([from, to]) => to === from + 1 || [0, columns - 1].includes(from % columns))
    .map(([from, to]): Link => {
      const isForward = to === from + 1 ? Math.floor(from / columns) % 2 === 0 : from % 2 === 1
      return isForward ? [from, to] : [to, from]
    })
  return dials.filter(([from]) => from === node).map(([, to]) => to as Address)
}

/** One transaction on a grid of nodes. It stops as soon as the eavesdropper has a copy. */
export class SpiedBroadcast extends LiveNetwork {
  readonly source: number
  readonly hops: { readonly link: Link; readonly isStem: boolean }[]

  constructor(source: number, spreading: Spreading, seed: number) {
    const hops: SpiedBroadcast['hops'] = []
    super({
      seed,
      topology,
      latency: exponentialLatency(100),
      protocol(host, node) {
        const relay = (
          spreading === 'flooding'
            ? new Flooding(host, { ttl: nodes.length })
            : new Dandelion(host, { outgoing: outboundPeers(node), fluff: 0.2, embargo: [1500, 500] })
        ) as Protocol
        return {
          onStart: () => relay.onStart?.(),
          onCommand: (command) => relay.onCommand?.(command),
          onTimer: (name) => relay.onTimer?.(name),
          onMessage(from, message) {
            hops.push({ link: [from, node], isStem: message.type === 'stem' })
            if (node !== spy) relay.onMessage?.(from, message)
          },
        }
      },
    })
    this.source = source
    this.hops = hops
    this.advance(0)
    this.simulation.command(source, { type: 'publish', id: 'donation', payload: null } as Message)
  }

  /** The first node whose copy reached the eavesdropper. */
  get accused(): number | undefined {
    return this.hops.find(({ link }) => link[1] === spy)?.link[0]
  }

  override get isIdle(): boolean {
    return this.accused !== undefined
  }

  override advance(millis: number): void {
    const until = this.simulation.now + millis
    while (!this.isIdle && this.simulation.nextTime <= until) this.simulation.runUntil(this.simulation.nextTime)
    if (!this.isIdle) this.simulation.runUntil(until)
  }

  finish(): this {
    while (!this.isIdle) this.advance(5)
    return this
  }
}
