import type { Address } from '../../core/address.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { smallWorld } from '../../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../../core/topology.ts'
import { SybilRegion, SybilLimitNode } from '../../protocols/sybil-limit/index.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 12, max: 1000, default: 61, label: 'size', unit: 'nodes' },
  sybils: { type: 'integer', min: 1, max: 10_000, default: 100, label: 'Sybil identities', unit: 'identities' },
  friendships: { type: 'integer', min: 0, max: 100, default: 1, label: 'attack edges', unit: 'nodes' },
  hops: { type: 'integer', min: 1, max: 100, default: 5, label: 'route length', unit: 'hops' },
  latency: { type: 'number', min: 0, max: 1000, default: 20, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 10_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

const verifier = 0
/** The mean degree of an honest node. */
const degree = 8
// All routes start before the first of these times. Suspects contact the verifier between the second and the third.
const routingEndMs = 4000
const admissionStartMs = 5000
const admissionEndMs = 9000

/** The accepted Sybil identities, and the honest nodes that have an attack edge. */
export type SocialSybilsOverview = {
  readonly accepted: readonly number[]
  readonly friends: readonly number[]
}

export const socialSybils = defineScenario({
  id: 'social-sybils',
  title: 'SybilLimit',
  summary:
    'Identities are free, but friendships aren’t. How many Sybils get past a verifier that uses the social graph?',
  parameters,
  actions: {
    introduce: { label: 'request acceptance', parameters: { node: { ...nodeParameter('node'), default: 1 } } },
    ...nodeActions,
  },
  states: [
    { id: 'stranger', label: 'honest, not yet accepted', tone: 'idle' },
    { id: 'accepted', label: 'honest, accepted', tone: 'good' },
    { id: 'verifier', label: 'verifier', tone: 'second' },
    { id: 'attacker', label: 'attacker (all Sybil identities)', tone: 'bad' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'accepted', unit: 'identities', label: 'Sybils accepted' },
    { name: 'perFriend', unit: 'identities', label: 'Sybils per attack edge' },
    { name: 'honest', unit: 'share', of: 'honest nodes', label: 'honest nodes accepted' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['perFriend', 'honest'],
    controls: ['sybils', 'friendships'],
    messages: [
      { type: 'route', label: 'route: a key on a random route', tone: 'good' },
      { type: 'tail', label: 'tail: the route’s last edge', tone: 'idle' },
      { type: 'suspect', label: 'suspect: request acceptance', tone: 'special' },
      { type: 'ask', label: 'ask: is this key registered?', tone: 'second' },
      { type: 'registered', label: 'registered: key confirmed', tone: 'second' },
    ],
    marks: [{ report: 'rejected', label: 'rejected', tone: 'bad' }],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, sybils, friendships, hops, latency } = values
    const attacker = size - 1
    if (friendships >= attacker)
      throw new RangeError(
        `friendships is ${friendships}, but there are only ${attacker - 1} honest nodes besides the verifier`,
      )
    const topology = buildSocialGraph(values, seed)
    const honest = Array.from({ length: attacker }, (_, node) => node)
    const degreeSum = honest.reduce((sum, node) => sum + topology.degree(node), 0)
    const routes = Math.round(3 * Math.sqrt(degreeSum / 2))
    const options = { routes, hops, interval: routingEndMs / routes }
    const simulation = simulate({
      topology,
      latency: uniformLatency(latency / 2, latency * 1.5),
      protocol: (host, node) =>
        node === attacker
          ? new SybilRegion(host, { ...options, sybils })
          : new SybilLimitNode(host, { ...options, isVerifier: node === verifier }),
    })
    const introduce = (node: number): void => {
      if (simulation.isUp(node))
        simulation.command(node, { type: 'introduce', verifier: verifier as Address } as { type: string })
    }
    const introduceAll = (nodes: readonly number[]): void =>
      nodes.forEach((node, i) => {
        const time = admissionStartMs + ((admissionEndMs - admissionStartMs) * (i + 0.5)) / nodes.length
        simulation.schedule(time, 'introduce', () => introduce(node))
      })
    introduceAll(honest.slice(1))
    introduceAll(new Array<number>(sybils).fill(attacker))
    /** The keys that the verifier has accepted, such as `node 5` (honest) or `sybil 5`. */
    const accepted = { honest: new Set<string>(), sybils: new Set<string>() }
    return worldOf(simulation, 'Sybils accepted', {
      actions: {
        introduce({ node }) {
          if (node === verifier) throw new RangeError('introduce: node 0 is the verifier; choose another node')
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

/** Builds a small-world graph of honest nodes and adds the attack edges, none of which touches the verifier. */
function buildSocialGraph({ size, friendships }: Values, seed: number): Topology {
  const random = deriveStream(seed, 'friends')
  const honest = smallWorld(size - 1, degree, 0.5, random)
  const edges: [number, number][] = []
  for (let node = 0; node < honest.size; node++)
    for (const friend of honest.neighbors(node)) if (node < friend) edges.push([node, friend])
  const others = Array.from({ length: honest.size - 1 }, (_, i) => i + 1)
  for (const friend of random.sample(others, friendships)) edges.push([honest.size, friend])
  return topologyFromEdges(size, edges)
}
