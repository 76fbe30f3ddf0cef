import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import type { Protocol } from '../core/host.ts'
import { exponentialLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { randomOut, randomRegular } from '../core/topologies.ts'
import { topologyFromEdges, type Topology } from '../core/topology.ts'
import { firstSpyOdds, memberSpyOdds } from '../measures/first-spy.ts'
import { distancesFrom } from '../measures/graph.ts'
import { Spy } from '../protocols/attackers/spy.ts'
import { Dandelion } from '../protocols/dandelion.ts'
import { Flooding } from '../protocols/flooding.ts'
import { unlimitedTtl } from '../protocols/rumor.ts'
import { defineScenario } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { nodeActions, nodeParameter } from './shared/node-actions.ts'
import { ratio } from './shared/ratio.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  spreading: {
    type: 'choice',
    options: ['flooding', 'dandelion'],
    default: 'flooding',
    names: { flooding: 'to all neighbors', dandelion: 'a stem first' },
    label: 'a message goes',
  },
  spies: {
    type: 'choice',
    options: ['listener', 'members'],
    default: 'listener',
    names: { listener: 'one listener', members: 'some members' },
    label: 'spies',
  },
  share: { type: 'number', min: 0, max: 0.9, default: 0.1, label: 'members who spy' },
  size: { type: 'integer', min: 10, max: 20_001, default: 61, label: 'size, with the listener', unit: 'nodes' },
  links: {
    type: 'choice',
    options: ['regular', 'outgoing'],
    default: 'regular',
    names: { regular: 'the same for each node', outgoing: 'outgoing, as in Bitcoin' },
    label: 'links',
  },
  degree: { type: 'integer', min: 2, max: 64, default: 8, label: 'links per node', unit: 'links' },
  fluff: { type: 'number', min: 0.01, max: 1, default: 0.1, label: 'chance at each hop that the stem ends' },
  embargo: {
    type: 'number',
    min: 1,
    max: 600_000,
    default: 2000,
    label: 'minimum wait for the end of a stem',
    unit: 'ms',
  },
  messages: { type: 'integer', min: 0, max: 100_000, default: 30, label: 'messages' },
  interval: { type: 'number', min: 0, max: 60_000, default: 330, label: 'time between two messages', unit: 'ms' },
  latency: { type: 'number', min: 0.001, max: 10_000, default: 100, label: 'mean delay on a link', unit: 'ms' },
} as const

/** Each message: who wrote it, whom the first spy takes for its author, and how many hops lie between them. */
export type FirstSpyOverview = {
  readonly cases: readonly {
    readonly author: number
    /** Null where no spy has heard it yet. */
    readonly blamed: number | null
    readonly hops: number | null
  }[]
}

/**
 * Who wrote it? Spies blame the node that they first hear a message from. Fanti and Viswanath, "Deanonymization in the
 * Bitcoin P2P network", NIPS 2017: one listener with a link to every node names a third of the authors. Dandelion (BIP 156)
 * sends each message along a stem before it spreads.
 */
export const firstSpy = defineScenario({
  id: 'first-spy',
  title: 'The first spy',
  summary: 'A message spreads to everybody, and somebody only listens. How often does the listener know who wrote it?',
  parameters,
  actions: { send: { label: 'send from here', parameters: { node: nodeParameter('node') } }, ...nodeActions },
  states: [
    { id: 'quiet', label: 'has sent nothing', tone: 'idle' },
    { id: 'author', label: 'author, not found', tone: 'a' },
    { id: 'named', label: 'author, found', tone: 'b' },
    { id: 'blamed', label: 'blamed for a message it did not write', tone: 'd' },
    { id: 'spy', label: 'spy', tone: 'c' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'named', unit: 'share', of: 'messages', label: 'messages whose author is found' },
    { name: 'expected', unit: 'share', of: 'messages', label: 'expected', expects: 'named' },
    { name: 'stem', unit: 'hops', label: 'hops before a message spreads' },
    { name: 'traced', unit: 'messages', label: 'messages that reached a spy' },
    { name: 'packets', unit: 'packets', label: 'packets' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['expected', 'stem', 'packets'],
    controls: ['spreading', 'spies'],
    messages: [
      { type: 'rumor', label: 'message, for everybody', tone: 'a' },
      { type: 'stem', label: 'message on its stem', tone: 'd' },
    ],
    marks: [
      { report: 'blames', label: 'first copy at a spy', tone: 'b' },
      { report: 'embargo-over', label: 'the stem was broken', tone: 'c' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, spreading, fluff, embargo, messages, interval } = values
    const { members, outgoing, spies, honest } = peopleOf(values, seed)
    const simulation = simulate({
      topology: withListener(outgoing, size),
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
    /** The same object as long as nothing changes: nobody has to compare it then. */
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

    return worldOf(simulation, 'authors found', {
      actions: {
        send({ node }) {
          if (spies.has(node!)) throw new RangeError(`node ${node} is a spy, which sends nothing; choose another one`)
          send(node!)
        },
      },
      on: {
        blames(_, { id, author }: { readonly id: string; readonly author: number }) {
          const message = cases[Number(id)]
          if (message === undefined || message.blamed !== null) return // another spy was first
          message.blamed = author
          const isRight = message.author === author
          count.traced++
          if (isRight) count.named++
          states.set(author, isRight ? 'named' : 'blamed')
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
            hops: blamed === null ? null : distancesFrom(withListener(outgoing, members), author)[blamed]!,
          })),
        }),
      /** What spreads after the last author was blamed changes nothing. */
      isOver: () => cases.length >= messages && count.traced === cases.length,
    })
  },
})

type Values = ValuesOf<typeof parameters>

/** The members with their outgoing links, who of all nodes spies, and who may write. A listener is no member: it comes last. */
function peopleOf({ size, spies, share, links, degree }: Values, seed: number) {
  const isListener = spies === 'listener'
  const members = isListener ? size - 1 : size
  const order = deriveStream(seed, 'spies').shuffle(Array.from({ length: members }, (_, node) => node))
  const spying = isListener || share === 0 ? 0 : Math.max(1, Math.round(share * members))
  return {
    members,
    outgoing: (links === 'regular' ? randomRegular : randomOut)(members, degree, deriveStream(seed, 'links')),
    spies: new Set(isListener ? [members] : order.slice(0, spying)),
    honest: order.slice(spying),
  }
}

/** Null for a listener and stems, about which theory says nothing; no way of routing gets below the share of spies. */
function expectedOf({ spreading, spies, degree }: Values, share: number): number | null {
  if (spies === 'members') return spreading === 'flooding' ? memberSpyOdds(share) : share
  return spreading === 'flooding' ? firstSpyOdds(degree) : null
}

/** The links in both directions; the nodes after the members have one to each of them. */
function withListener(members: Topology, size: number): Topology {
  const edges: [number, number][] = []
  for (let node = 0; node < members.size; node++) {
    for (const peer of members.neighborList(node)) edges.push([node, peer])
    for (let listener = members.size; listener < size; listener++) edges.push([listener, node])
  }
  return topologyFromEdges(size, edges)
}
