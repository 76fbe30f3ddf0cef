import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import type { Protocol } from '../../core/host.ts'
import { exponentialLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { randomOut, randomRegular } from '../../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../../core/topology.ts'
import { firstSpyOdds, memberSpyOdds } from '../../measures/first-spy.ts'
import { distancesFrom } from '../../measures/graph.ts'
import { Spy } from '../../protocols/attackers/spy.ts'
import { Dandelion } from '../../protocols/dandelion.ts'
import { Flooding } from '../../protocols/flooding.ts'
import { unlimitedTtl } from '../../protocols/rumor.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  spreading: {
    type: 'choice',
    options: ['flooding', 'dandelion'],
    default: 'flooding',
    names: { flooding: 'flooding', dandelion: 'Dandelion' },
    label: 'broadcast',
  },
  spies: {
    type: 'choice',
    options: ['listener', 'members'],
    default: 'listener',
    names: { listener: 'one eavesdropper', members: 'some peers' },
    label: 'spies',
    description: 'Whether the attacker is one outside eavesdropper or some of the peers.',
  },
  share: { type: 'number', min: 0, max: 0.9, default: 0.1, label: 'share of spy peers' },
  size: {
    type: 'integer',
    min: 10,
    max: 20_001,
    default: 61,
    label: 'size, including the eavesdropper',
    unit: 'nodes',
  },
  links: {
    type: 'choice',
    options: ['regular', 'outgoing'],
    default: 'regular',
    names: { regular: 'same degree for all', outgoing: 'outbound, as in Bitcoin' },
    label: 'links',
    description: 'Whether every node has the same degree, or picks its outbound peers as in Bitcoin.',
  },
  degree: { type: 'integer', min: 2, max: 64, default: 8, label: 'links per node', unit: 'links' },
  fluff: { type: 'number', min: 0.01, max: 1, default: 0.1, label: 'fluff probability per hop' },
  embargo: {
    type: 'number',
    min: 1,
    max: 600_000,
    default: 2000,
    label: 'minimum embargo',
    unit: 'ms',
  },
  messages: { type: 'integer', min: 0, max: 100_000, default: 30, label: 'messages' },
  interval: { type: 'number', min: 0, max: 60_000, default: 330, label: 'time between messages', unit: 'ms' },
  latency: { type: 'number', min: 0.001, max: 10_000, default: 100, label: 'mean link latency', unit: 'ms' },
} as const

/** For each message, the true source, the first spy's guess, and the distance between them in hops. */
export type FirstSpyOverview = {
  readonly cases: readonly {
    readonly author: number
    /** Null until a spy has received the message. */
    readonly blamed: number | null
    readonly hops: number | null
  }[]
}

/**
 * The first-spy estimator guesses that a message originated at the first node to relay it to a spy. Fanti and Viswanath
 * ("Deanonymization in the Bitcoin P2P network", NIPS 2017) show that an eavesdropper connected to every node
 * identifies about a third of all sources. Dandelion (BIP 156) counters this with a stem phase before flooding.
 */
export const firstSpy = defineScenario({
  id: 'first-spy',
  title: 'First-spy estimator',
  summary: 'An eavesdropper notes which peer relays each message first. How often does that identify the source?',
  parameters,
  actions: { send: { label: 'send from here', parameters: { node: nodeParameter('node') } }, ...nodeActions },
  states: [
    { id: 'quiet', label: 'no messages sent', tone: 'idle' },
    { id: 'author', label: 'source, still anonymous', tone: 'good' },
    { id: 'named', label: 'source, identified', tone: 'bad' },
    { id: 'blamed', label: 'wrongly identified as a source', tone: 'special' },
    { id: 'spy', label: 'spy', tone: 'second' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'named', unit: 'share', of: 'messages', label: 'sources identified' },
    { name: 'expected', unit: 'share', of: 'messages', label: 'expected', expects: 'named' },
    { name: 'stem', unit: 'hops', label: 'mean stem length' },
    { name: 'traced', unit: 'messages', label: 'messages seen by a spy' },
    { name: 'packets', unit: 'packets', label: 'packets' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['expected', 'stem', 'packets'],
    controls: ['spreading', 'spies'],
    messages: [
      { type: 'rumor', label: 'flooded message', tone: 'good' },
      { type: 'stem', label: 'stem-phase message', tone: 'special' },
    ],
    marks: [
      { report: 'blames', label: 'first copy seen by a spy', tone: 'bad' },
      { report: 'embargo-over', label: 'embargo expired', tone: 'second' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, spreading, fluff, embargo, messages, interval } = values
    const { members, outgoing, spies, honest } = assignRoles(values, seed)
    const simulation = simulate({
      topology: withEavesdropper(outgoing, size),
      latency: exponentialLatency(values.latency),
      protocol(host, node) {
        if (node === members) return new Spy(host)
        const protocol =
          spreading === 'flooding'
            ? new Flooding(host, { ttl: unlimitedTtl - 1 })
            : new Dandelion(host, {
                outgoing: outgoing.neighborList(node) as Address[],
                fluff,
                embargo: [embargo, 2 * embargo],
              })
        return (spies.has(node) ? new Spy(host, protocol as Protocol) : protocol) as Protocol
      },
    })

    const cases: { readonly author: number; blamed: number | null }[] = []
    const states = new Map<number, string>()
    const count = { traced: 0, named: 0, stems: 0 }
    /** Cached until something changes, so that consumers can skip a deep comparison. */
    let overview: FirstSpyOverview | undefined = undefined
    const send = (author: number): void => {
      const id = String(cases.length)
      cases.push({ author, blamed: null })
      states.set(author, 'author')
      overview = undefined
      simulation.command(author, { type: 'publish', id, payload: null } as Message)
    }
    const authors = deriveStream(seed, 'authors')
    const sendNext = (): void => {
      send(authors.pick(honest))
      if (cases.length < messages) simulation.schedule(simulation.now + interval, 'message', sendNext)
    }
    if (messages > 0) simulation.schedule(0, 'message', sendNext)
    simulation.observe({
      onSend(_time, _from, _to, { type }) {
        if (type === 'stem') count.stems++
      },
    })

    return worldOf(simulation, 'sources identified', {
      actions: {
        send({ node }) {
          if (spies.has(node!))
            throw new RangeError(`node ${node} is a spy and can't publish messages; choose another node`)
          send(node!)
        },
      },
      on: {
        blames(_, { id, author }: { readonly id: string; readonly author: number }) {
          const message = cases[Number(id)]
          if (message === undefined || message.blamed !== null) return // Only the first spy's guess counts.
          message.blamed = author
          const isCorrect = message.author === author
          count.traced++
          if (isCorrect) count.named++
          states.set(author, isCorrect ? 'named' : 'blamed')
          overview = undefined
        },
      },
      measures: {
        named: () => ratio(count.named, spies.size === 0 ? cases.length : count.traced),
        expected: () => expectedOf(values, spies.size / members),
        stem: () => (spreading === 'flooding' ? 0 : ratio(count.stems, cases.length)),
        traced: () => count.traced,
        packets: () => simulation.packets.sent,
      },
      state: (node) => (spies.has(node) ? 'spy' : (states.get(node) ?? 'quiet')),
      overview: () =>
        (overview ??= {
          cases: cases.map(({ author, blamed }) => ({
            author,
            blamed,
            hops: blamed === null ? null : distancesFrom(withEavesdropper(outgoing, members), author)[blamed]!,
          })),
        }),
      /** Once every message has a guess, further flooding can't change the results. */
      isOver: () => cases.length >= messages && count.traced === cases.length,
    })
  },
})

type Values = ValuesOf<typeof parameters>

/** Returns the outbound links and splits the nodes into spies and honest sources. An eavesdropper is the last node. */
function assignRoles({ size, spies, share, links, degree }: Values, seed: number) {
  const hasEavesdropper = spies === 'listener'
  const members = hasEavesdropper ? size - 1 : size
  const order = deriveStream(seed, 'spies').shuffle(Array.from({ length: members }, (_, node) => node))
  const spyCount = hasEavesdropper || share === 0 ? 0 : Math.max(1, Math.round(share * members))
  return {
    members,
    outgoing: (links === 'regular' ? randomRegular : randomOut)(members, degree, deriveStream(seed, 'links')),
    spies: new Set(hasEavesdropper ? [members] : order.slice(0, spyCount)),
    honest: order.slice(spyCount),
  }
}

/**
 * Returns null for an eavesdropper against Dandelion, because we have no formula for that case. When the spies are
 * ordinary peers, no routing scheme can reduce their accuracy below their share of the network.
 */
function expectedOf({ spreading, spies, degree }: Values, share: number): number | null {
  if (spies === 'members') return spreading === 'flooding' ? memberSpyOdds(share) : share
  return spreading === 'flooding' ? firstSpyOdds(degree) : null
}

/** Makes the links bidirectional and connects any additional nodes (the eavesdroppers) to every member. */
function withEavesdropper(members: Topology, size: number): Topology {
  const edges: [number, number][] = []
  for (let node = 0; node < members.size; node++) {
    for (const peer of members.neighborList(node)) edges.push([node, peer])
    for (let eavesdropper = members.size; eavesdropper < size; eavesdropper++) edges.push([eavesdropper, node])
  }
  return topologyFromEdges(size, edges)
}
