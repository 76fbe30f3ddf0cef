/** A bootnode and a few nodes that run the discovery loop. The chapter's figures each add a twist. */
import { constantLatency, topologyFromEdges, type Host, type Protocol } from '@peerlab/engine'
import { Bootnode, Discovery, type DiscoveryMessage, type DiscoveryOptions } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'
import { letterOf, rowNodes } from './row.ts'

export const bootnode = 0
export const hopMs = 500
export const nameOf = (node: number): string => (node === bootnode ? 'boot' : letterOf(node - 1))

/** Returns a message's type, or the addresses that it lists. */
export function describeMessage(message: { readonly type: string }, name = nameOf): string {
  const known = message as DiscoveryMessage
  return known.type === 'peers' ? known.peers.map((peer) => name(peer)).join(' ') || 'no one' : known.type
}

interface PeerExchangeOptions extends DiscoveryOptions {
  readonly seed: number
  readonly size?: number
  /** Returns a protocol to run on a node in place of the usual one. */
  readonly substitute: (host: Host, node: number) => Protocol | undefined
}

const neverMs = 1e9

export class PeerExchange extends LiveNetwork {
  readonly #protocols: readonly Protocol[]

  constructor({ seed, size = rowNodes.length, substitute, ...overrides }: PeerExchangeOptions) {
    // One outbound slot goes to the bootnode. Pings would crowd the picture, so `stop` closes connections instead.
    const options = {
      target: 2,
      period: hopMs,
      dialTimeout: 3 * hopMs,
      silence: neverMs,
      feelerInterval: neverMs,
      ...overrides,
    }
    const protocols: Protocol[] = []
    super({
      seed,
      topology: topologyFromEdges(
        size,
        rowNodes.slice(1).map((node) => [node, bootnode]),
      ),
      latency: constantLatency(hopMs),
      protocol: (host, node) =>
        (protocols[node] =
          substitute(host, node) ?? (node === bootnode ? new Bootnode(host, options) : new Discovery(host, options))),
    })
    this.#protocols = protocols
  }

  /** The outbound connections, except those to the bootnode, which relays nothing. */
  get links(): [from: number, to: number][] {
    return rowNodes.flatMap((node) => {
      const protocol = this.#running(node)
      if (!(protocol instanceof Discovery)) return []
      return [...protocol.connections]
        .filter(([peer, { isOutgoing }]) => isOutgoing && peer !== bootnode && this.simulation.isUp(peer))
        .map(([peer]): [number, number] => [node, peer])
    })
  }

  /** Returns the addresses that a node has learned, in order. */
  bookOf(node: number): { peer: number; isVerified: boolean }[] {
    const protocol = this.#running(node)
    if (protocol instanceof Bootnode) return [...protocol.listed].map((peer) => ({ peer, isVerified: true }))
    if (!(protocol instanceof Discovery)) return []
    return [...protocol.known]
      .filter(([peer]) => peer !== bootnode)
      .map(([peer, { isVerified }]) => ({ peer, isVerified }))
  }

  /** Stops a node and closes its connections, as its operating system would. */
  stop(node: number): void {
    for (const peer of rowNodes) if (peer !== node) this.simulation.inject(node, peer, { type: 'bye' })
    this.simulation.crash(node)
  }

  #running(node: number): Protocol | undefined {
    return this.simulation.isUp(node) ? this.#protocols[node] : undefined
  }
}
