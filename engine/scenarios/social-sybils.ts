import type { Address } from '../core/address.ts'
import { uniformLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { smallWorld } from '../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../core/topology.ts'
import { SybilCrowd, SybilLimitNode } from '../protocols/sybil-limit/index.ts'
import { defineScenario } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { nodeActions, nodeParameter } from './shared/node-actions.ts'
import { ratio } from './shared/ratio.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 12, max: 1000, default: 61, label: 'size', unit: 'nodes' },
  sybils: { type: 'integer', min: 1, max: 10_000, default: 100, label: 'false identities', unit: 'identities' },
  friendships: { type: 'integer', min: 0, max: 100, default: 1, label: 'friends of the attacker', unit: 'nodes' },
  hops: { type: 'integer', min: 1, max: 100, default: 5, label: 'hops of a route', unit: 'hops' },
  latency: { type: 'number', min: 0, max: 1000, default: 20, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 10_000, label: 'ends at', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

const verifier = 0
/** Friends of an honest node, on average. */
const degree = 8
/** All routes begin before the first of these times; between the others everybody comes to the verifier. */
const [routed, opens, closes] = [4000, 5000, 9000]

/** Which of the false identities are accepted, and whose friend the attacker is. */
export type SocialSybilsOverview = {
  readonly accepted: readonly number[]
  readonly friends: readonly number[]
}

export const socialSybils = defineScenario({
  id: 'social-sybils',
  title: 'Sybils among friends',
  summary: 'Identities are free, friends are not: a node accepts strangers by their friendships. How many are false?',
  parameters,
  actions: {
    introduce: { label: 'ask to be accepted', parameters: { node: { ...nodeParameter('node'), default: 1 } } },
    ...nodeActions,
  },
  states: [
    { id: 'stranger', label: 'honest, not accepted yet', tone: 'idle' },
    { id: 'accepted', label: 'honest, and accepted', tone: 'a' },
    { id: 'verifier', label: 'decides whom it accepts', tone: 'c' },
    { id: 'attacker', label: 'is the attacker, with all its identities', tone: 'b' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'accepted', unit: 'identities', label: 'false identities accepted' },
    { name: 'perFriend', unit: 'identities', label: 'false identities per friend' },
    { name: 'honest', unit: 'share', of: 'honest nodes', label: 'honest nodes accepted' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['perFriend', 'honest'],
    controls: ['sybils', 'friendships'],
    messages: [
      { type: 'route', label: 'route: a key, on its way from friend to friend', tone: 'a' },
      { type: 'tail', label: 'tail: your route ended here', tone: 'idle' },
      { type: 'suspect', label: 'suspect: please accept me', tone: 'd' },
      { type: 'ask', label: 'ask: did this key come to you?', tone: 'c' },
      { type: 'registered', label: 'registered: it did', tone: 'c' },
    ],
    marks: [{ report: 'rejected', label: 'not accepted', tone: 'b' }],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, sybils, friendships, hops, latency } = values
    const attacker = size - 1
    if (friendships >= attacker)
      throw new RangeError(`friendships is ${friendships}; there are ${attacker - 1} honest nodes beside the verifier`)
    const topology = friendsOf(values, seed)
    const honest = Array.from({ length: attacker }, (_, node) => node)
    const ends = honest.reduce((sum, node) => sum + topology.degree(node), 0)
    const routes = Math.round(3 * Math.sqrt(ends / 2))
    const options = { routes, hops, interval: routed / routes }
    const simulation = simulate({
      topology,
      latency: uniformLatency(latency / 2, latency * 1.5),
      protocol: (host, node) =>
        node === attacker
          ? new SybilCrowd(host, { ...options, sybils })
          : new SybilLimitNode(host, { ...options, isVerifier: node === verifier }),
    })
    const introduce = (node: number): void => {
      if (simulation.isUp(node))
        simulation.command(node, { type: 'introduce', verifier: verifier as Address } as { type: string })
    }
    const introduceAll = (nodes: readonly number[]): void =>
      nodes.forEach((node, i) => {
        const time = opens + ((closes - opens) * (i + 0.5)) / nodes.length
        simulation.schedule(time, 'introduce', () => introduce(node))
      })
    introduceAll(honest.slice(1))
    introduceAll(new Array<number>(sybils).fill(attacker))
    /** The keys that the verifier has accepted: `node 5` is an honest one, `sybil 5` is not. */
    const accepted = { honest: new Set<string>(), sybils: new Set<string>() }
    return worldOf(simulation, 'false identities accepted', {
      actions: {
        introduce({ node }) {
          if (node === verifier) throw new RangeError('introduce: node 0 decides whom to accept; choose another node')
          introduce(node!)
        },
      },
      on: {
        accepted: (_, { key }: { readonly key: string }) =>
          void (key.startsWith('node') ? accepted.honest : accepted.sybils).add(key),
      },
      measures: {
        accepted: () => accepted.sybils.size,
        perFriend: () => ratio(accepted.sybils.size, friendships),
        honest: () => accepted.honest.size / (attacker - 1),
        messages: () => simulation.packets.sent,
      },
      state(node) {
        if (node === verifier) return 'verifier'
        if (node === attacker) return 'attacker'
        return accepted.honest.has(`node ${node}`) ? 'accepted' : 'stranger'
      },
      overview: (): SocialSybilsOverview => ({
        accepted: Array.from(accepted.sybils, (key) => Number(key.split(' ')[1])),
        friends: Array.from(topology.neighbors(attacker)),
      }),
    })
  },
})

/** A small world of honest friends, and the attacker with a few among them; the verifier is not one. */
function friendsOf({ size, friendships }: Values, seed: number): Topology {
  const random = deriveStream(seed, 'friends')
  const honest = smallWorld(size - 1, degree, 0.5, random)
  const edges: [number, number][] = []
  for (let node = 0; node < honest.size; node++)
    for (const friend of honest.neighbors(node)) if (node < friend) edges.push([node, friend])
  const others = Array.from({ length: honest.size - 1 }, (_, i) => i + 1)
  for (const friend of random.sample(others, friendships)) edges.push([honest.size, friend])
  return topologyFromEdges(size, edges)
}
