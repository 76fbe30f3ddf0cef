import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import { constantLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { randomOut } from '../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../core/topology.ts'
import { cliqueTrust } from '../measures/clique-trust.ts'
import { EigenTrust } from '../protocols/eigen-trust.ts'
import { defineScenario } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { nodeActions, nodeParameter } from './shared/node-actions.ts'
import { ratio } from './shared/ratio.ts'
import { thinned } from './shared/thinned.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 4, max: 1000, default: 30, label: 'size', unit: 'nodes' },
  clique: { type: 'integer', min: 2, max: 900, default: 3, label: 'peers in the clique', unit: 'nodes' },
  misplaced: { type: 'number', min: 0, max: 0.5, default: 0.01, label: 'given to the clique' },
  restart: { type: 'number', min: 0, max: 0.5, default: 0, label: 'given back to founders' },
  preTrusted: { type: 'integer', min: 1, max: 100, default: 3, label: 'pre-trusted peers (founders)', unit: 'nodes' },
  friends: { type: 'integer', min: 1, max: 100, default: 4, label: 'peers rated per peer', unit: 'nodes' },
  period: { type: 'number', min: 10, max: 60_000, default: 1000, label: 'time between two rounds', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 300_000, label: 'ends at', unit: 'ms' },
} as const

/** What the whole network shows. */
export type ReputationOverview = {
  /** Of each peer; 1 in sum, or less while packets are lost. */
  readonly trust: readonly number[]
  /** The honest peers who trust the clique a little. */
  readonly deceived: readonly number[]
}

export const reputation = defineScenario({
  id: 'reputation',
  title: 'Reputation',
  summary:
    'Peers rate each other, but the members of a clique only rate each other: how much of all trust does it get?',
  parameters,
  actions: {
    deceive: { label: 'the clique wins or loses this peer', parameters: { node: nodeParameter('honest peer') } },
    ...nodeActions,
  },
  states: [
    { id: 'honest', label: 'honest', tone: 'a' },
    { id: 'wary', label: 'honest, and gives nothing to the clique', tone: 'd' },
    { id: 'founder', label: 'a founder: pre-trusted', tone: 'c' },
    { id: 'clique', label: 'in the clique', tone: 'b' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'clique', unit: 'share', of: 'all trust', label: 'trust that the clique has' },
    { name: 'founders', unit: 'share', of: 'all trust', label: 'trust that founders have' },
    { name: 'advantage', unit: 'times', label: 'clique peer compared to an honest one' },
    { name: 'rounds', unit: 'rounds', label: 'rounds' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['founders', 'rounds', 'messages'],
    controls: ['restart', 'misplaced'],
    messages: [{ type: 'trust', label: 'trust, passed on', tone: 'a' }],
  },
  /** The honest come first, the founders at their head; the last ones are the clique. */
  create({ parameters: values, seed, simulate }) {
    const { size, clique, preTrusted, misplaced, restart, period } = values
    const honest = size - clique
    if (honest < 2) throw new RangeError(`clique is ${clique} of ${size} nodes; leave two honest ones`)
    if (preTrusted > honest) throw new RangeError(`preTrusted is ${preTrusted}; there are ${honest} honest peers`)
    const nodes = Array.from({ length: size }, (_, node) => node as Address)
    /** The honest peers who give the clique some of their trust. */
    const deceived = new Set<number>(misplaced > 0 ? nodes.slice(0, honest) : [])
    const topology = ratedBy(values, honest, seed)
    /** What a peer thinks of another at its start. All honest ones together get what the clique does not. */
    const ratingOf = (node: number, peer: number): number => {
      if (node >= honest) return 1
      if (peer >= honest) return deceived.has(node) ? misplaced : 0
      return (1 - misplaced) / (topology.degree(node) - 1)
    }
    const peers: EigenTrust[] = []
    const simulation = simulate({
      topology,
      latency: constantLatency(period / 2),
      protocol(host, node) {
        const ratings = Array.from(topology.neighbors(node), (peer) => [peer as Address, ratingOf(node, peer)] as const)
        const options = { ratings, initial: 1 / size, preTrusted: nodes.slice(0, preTrusted), restart, period }
        return (peers[node] = new EigenTrust(host, options))
      },
    })
    const trustOf = (node: number): number => (simulation.isUp(node) ? peers[node]!.trust : 0)
    const sumOf = (some: readonly number[]): number => some.reduce((sum, node) => sum + trustOf(node), 0)
    const shareOfClique = (): number | null => ratio(sumOf(nodes.slice(honest)), sumOf(nodes))
    /** The clique's share of all trust, after each round. */
    const rounds: number[] = []
    // Between two rounds, when what was passed on has arrived.
    const noteRound = (): void => {
      rounds.push(shareOfClique() ?? 0)
      simulation.schedule((rounds.length + 0.25) * period, 'round', noteRound)
    }
    simulation.schedule(period / 4, 'round', noteRound)
    const shown = (points: number): readonly number[] => thinned([...rounds.keys()], points)
    return worldOf(simulation, 'trust that the clique has', {
      actions: {
        deceive({ node }) {
          if (node! >= honest)
            throw new RangeError(`deceive: node ${node} is in the clique; choose one from 0 to ${honest - 1}`)
          const score = misplaced === 0 ? 0.01 : misplaced
          const isDeceived = deceived.delete(node!)
          if (!isDeceived) deceived.add(node!)
          const peer = topology.neighbors(node!).find((each) => each >= honest)
          simulation.command(node!, { type: 'rate', peer, score: isDeceived ? -score : score } as Message)
        },
      },
      measures() {
        const share = shareOfClique()
        const honestShare = share === null ? 0 : (1 - share) / honest
        return {
          clique: share,
          founders: ratio(sumOf(nodes.slice(0, preTrusted)), sumOf(nodes)),
          advantage: share === null ? null : ratio(share / clique, honestShare),
          rounds: Math.floor(simulation.now / period),
          messages: simulation.packets.sent,
        }
      },
      state(node) {
        if (node >= honest) return 'clique'
        if (node < preTrusted) return 'founder'
        return deceived.has(node) ? 'honest' : 'wary'
      },
      inspect: (node) => ({ trust: trustOf(node), hasRated: Array.from(topology.neighbors(node)) }),
      overview: (): ReputationOverview => ({
        trust: nodes.map((node) => Number(trustOf(node).toPrecision(4))),
        deceived: [...deceived],
      }),
      measured: (points) => shown(points).map((round) => [round * period, rounds[round]!]),
      /** What follows from two numbers: see {@link cliqueTrust}. */
      formula: (points) => ({
        label: 'expected',
        points: shown(points).map((round) => [
          round * period,
          cliqueTrust({ ...values, initial: clique / size }, round),
        ]),
      }),
    })
  },
})

/** Each honest peer has rated some others, and one of the clique. The clique rates itself. */
function ratedBy({ size, clique, friends }: ValuesOf<typeof parameters>, honest: number, seed: number): Topology {
  const among = randomOut(honest, Math.min(friends, honest - 1), deriveStream(seed, 'ratings'))
  const edges: [number, number][] = []
  for (let node = 0; node < honest; node++) {
    for (const peer of among.neighbors(node)) edges.push([node, peer])
    edges.push([node, honest + (node % clique)])
  }
  for (let node = honest; node < size; node++) {
    for (let peer = honest; peer < size; peer++) if (peer !== node) edges.push([node, peer])
  }
  return topologyFromEdges(size, edges, { directed: true })
}
