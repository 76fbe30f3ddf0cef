/** One GossipSub message on the small network, with a mesh degree of 2 and heartbeats that run on command. */
import { type Address, drop, pass } from '@peerlab/engine'
import { defaultTopic, GossipSub, type GossipSubOptions, type PublishTo } from '@peerlab/engine/protocols'
import { LiveNetwork } from '@peerlab/ui/figures'
import { Deliveries } from './deliveries.ts'
import { links, nodes, publisher, smallNetwork } from './small-network.ts'

const options: GossipSubOptions = { d: 2, dLow: 2, dHigh: 4, dScore: 1, dOut: 0 }

export class ManualMesh extends LiveNetwork {
  readonly deliveries = new Deliveries(nodes.length, 'news')
  /** The nodes that have sent IWANT. */
  readonly requesters = new Set<number>()
  readonly #routers: readonly GossipSub[]

  /** @param silent nodes that stay in the mesh, but neither forward nor announce */
  constructor(floodPublish: boolean, silent: ReadonlySet<number> = new Set()) {
    const routers: GossipSub[] = []
    super({
      ...smallNetwork,
      seed: 1,
      protocol(host, node) {
        const router = new GossipSub(host, { ...options, floodPublish })
        routers[node] = router
        return {
          onStart: () => router.onStart(),
          onMessage: (from, message) => router.onMessage(from, message),
          onCommand: (command) =>
            command.type === 'heartbeat' ? router.onTimer('heartbeat') : router.onCommand(command as PublishTo),
          onTimer: () => undefined,
        }
      },
    })
    this.#routers = routers
    // Taking turns gives a sparser mesh, because a node that others have grafted needs no more peers.
    for (const node of nodes) {
      this.simulation.run()
      this.simulation.command(node, { type: 'heartbeat' })
    }
    this.simulation.run()
    this.simulation.addRule({
      name: 'silent',
      judge: ({ from, message }) => (silent.has(from) && ['publish', 'ihave'].includes(message.type) ? drop : pass),
    })
    this.simulation.observe({
      onSend: (_time, from, _to, message) => {
        if (message.type === 'iwant') this.requesters.add(from)
      },
    })
    this.simulation.observe(this.deliveries)
    this.simulation.command(publisher, { type: 'publish', id: 'news', payload: null })
  }

  get mesh(): [number, number][] {
    return links.filter(([a, b]) => this.#routers[a]!.meshOf(defaultTopic).includes(b as Address))
  }

  heartbeat(): void {
    for (const node of nodes) this.simulation.command(node, { type: 'heartbeat' })
  }
}
