import { deriveStream, drop, pass, Simulation, topologyFromEdges, uniformLatency } from '@peerlab/engine'
import type { Millis, Rule } from '@peerlab/engine'
import { ChainBootnode, ChainValidator, createChain, FullNode, genesisId, NetworkView } from '@peerlab/engine/protocols'
import { tolerableLag } from '../../../network/node/lag.ts'
import type { MapLink, MapNode, MapState } from '../components/chain-map.ts'

export const bootnode = 6
/** The first three are the validators. Odd nodes are in the reader's town. */
const names = ['Validator', 'Validator', 'Validator', 'You', 'Node', 'Node']
/** The figure pauses this long after the reader's last move. */
const watchMs = 90_000

/** Six full nodes and a bootnode, in two towns with one cable between them. */
export class TwoTowns {
  readonly #simulation: Simulation
  readonly #view: NetworkView<number>
  readonly #nodes: FullNode[] = []
  #heal: (() => void) | undefined
  #cableChangedAt = 0
  #pausesAt = 0
  #wasForkedAtRepair = false

  constructor(hasFeelers: boolean) {
    const { genesis, accountKeys, validatorKeys } = createChain(deriveStream(1, 'keys'), {
      name: 'towns',
      validators: 3,
      accounts: 1,
    })
    const level = hasFeelers ? 'heal' : 'sync'
    const options = { genesis, clockOffset: 0, account: 0, secretKey: accountKeys[0]!, level, firstSlot: 3 } as const
    this.#view = new NetworkView(genesisId(genesis))
    this.#simulation = new Simulation({
      seed: 1,
      topology: topologyFromEdges(
        names.length + 1,
        names.map((_, node) => [node, bootnode] as const),
      ),
      latency: uniformLatency(20, 60),
      protocol: (host, node) => {
        if (node === bootnode) return new ChainBootnode(host)
        const validatorKey = validatorKeys[node]
        const protocol = validatorKey
          ? new ChainValidator(host, { ...options, validatorKey })
          : new FullNode(host, options)
        this.#nodes[node] = protocol
        return protocol
      },
    })
    this.#simulation.observe({ onSend: (time, from, to, message) => this.#view.observe(time, from, to, message) })
    this.advance(9000)
  }

  get isIdle(): boolean {
    return this.#simulation.now >= this.#pausesAt
  }

  get isCut(): boolean {
    return this.#heal !== undefined
  }

  /** True if the nodes agree again after a cut that forked the chain. */
  get hasRecovered(): boolean {
    return this.#wasForkedAtRepair && !this.isCut && this.nodes.every(({ state }) => state !== 'forked')
  }

  /** The time since the cable was last cut or repaired. */
  get cableSeconds(): number {
    return Math.floor((this.#simulation.now - this.#cableChangedAt) / 1000)
  }

  get links(): MapLink[] {
    return this.#view.links(this.#simulation.now)
  }

  get nodes(): MapNode[] {
    const chains = this.#nodes.map(({ chain }) => chain)
    const best = chains.reduce((a, b) => (b.height > a.height ? b : a))
    const nodes = chains.map(({ head, height }, id): MapNode => {
      const state: MapState = best.height - height > tolerableLag ? 'behind' : 'synced'
      return { id, name: names[id]!, height, state: best.isOnBest(head) ? state : 'forked' }
    })
    return [...nodes, { id: bootnode, name: 'Bootnode', state: this.#simulation.isUp(bootnode) ? 'service' : 'down' }]
  }

  advance(millis: Millis): void {
    this.#simulation.runUntil(this.#simulation.now + millis)
  }

  toggleCable(): void {
    this.#wasForkedAtRepair = this.isCut && this.nodes.some(({ state }) => state === 'forked')
    this.#heal?.()
    this.#heal = this.isCut ? undefined : this.#simulation.addRule(cutCable)
    this.#cableChangedAt = this.#simulation.now
    this.#pausesAt = this.#simulation.now + watchMs
  }

  toggleBootnode(): void {
    if (this.#simulation.isUp(bootnode)) this.#simulation.crash(bootnode)
    else this.#simulation.restart(bootnode)
    this.#pausesAt = this.#simulation.now + watchMs
  }
}

const cutCable: Rule = { name: 'cut', judge: ({ from, to }) => (from % 2 === to % 2 ? pass : drop) }
