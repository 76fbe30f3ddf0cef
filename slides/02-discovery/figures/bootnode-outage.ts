/** Four nodes have joined and three haven't. Any of them can stop or start, and so can the bootnode. */
import type { Address, Host, Message } from '@peerlab/engine'
import { Bootnode, type BootnodeOptions, type DiscoveryMessage } from '@peerlab/engine/protocols'
import { bootnode, hopMs, PeerExchange } from './peer-exchange.ts'
import { rowNodes } from './row.ts'

export const latecomers = [5, 6, 7]

export class BootnodeOutage extends PeerExchange {
  readonly #disk: { listed: Address[] }

  constructor() {
    const disk = { listed: [] }
    super({ seed: 4, substitute: (host, node) => (node === bootnode ? new OrderedBootnode(host, disk) : undefined) })
    this.#disk = disk
    for (const node of latecomers) this.simulation.crash(node)
    this.advance(40 * hopMs)
  }

  /** The groups of running nodes that can reach each other. */
  get networks(): number[][] {
    let groups = rowNodes.filter((node) => node !== bootnode && this.simulation.isUp(node)).map((node) => [node])
    for (const link of this.links) {
      const isJoined = (group: number[]): boolean => link.some((node) => group.includes(node))
      groups = [groups.filter(isJoined).flat(), ...groups.filter((group) => !isJoined(group))]
    }
    return groups.toSorted((a, b) => Math.min(...a) - Math.min(...b))
  }

  /** @param savesList whether a bootnode that's stopping keeps its addresses for the next start */
  toggle(node: number, savesList = false): void {
    if (this.simulation.restart(node)) return
    if (node !== bootnode) return this.stop(node)
    this.#disk.listed = savesList ? this.bookOf(bootnode).map(({ peer }) => peer as Address) : []
    this.simulation.crash(bootnode)
  }
}

/**
 * Names only the nodes that registered before the requester, if any did. Each node here dials just one peer, so
 * newcomers that learned of each other could pair up, and split off even though the bootnode has kept its list.
 */
class OrderedBootnode extends Bootnode {
  readonly #host: Host<DiscoveryMessage>

  constructor(host: Host<DiscoveryMessage>, options: BootnodeOptions) {
    super(host, options)
    this.#host = host
  }

  override onMessage(from: Address, message: Message): void {
    const listed = [...this.listed]
    const rank = listed.indexOf(from)
    if (message.type === 'get-peers' && rank > 0) this.#host.send(from, { type: 'peers', peers: listed.slice(0, rank) })
    else super.onMessage(from, message)
  }
}
