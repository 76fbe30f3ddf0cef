import type { Message } from '../../../core/data.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import { History } from '../../../measures/history.ts'
import { idToHex, type Id } from '../../../protocols/contact.ts'
import { IndexSearch } from '../../../protocols/index-search.ts'
import type { Kademlia } from '../../../protocols/kademlia/kademlia.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { nodesUp } from '../../shared/nodes-up.ts'
import { ratio } from '../../shared/ratio.ts'
import { SearchTracker } from '../../shared/searches.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { asProtocol, generateNetwork, itemsOf, keyOfItem, makeNode, nameOf } from './network.ts'
import type { Values } from './parameters.ts'

/** Nodes announce their items during this initial phase, and searches start after it. */
const announcePhaseMs: Millis = 6000

/** What views can read about the whole network. */
export type ArchitecturesOverview = {
  /** The first byte of the latest search's DHT key. Null before the first search, and in the other architectures. */
  readonly keyPrefix: number | null
  /** The nodes in the requester's routing table when that search started. */
  readonly contacts: readonly number[]
  /** The nodes that stored a provider record for its key at that time. */
  readonly recordHolders: readonly number[]
}

export function architecturesWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { architecture, size, items, interval, latency, kills } = values
  const network = generateNetwork(values, seed)
  const { topology, hubs, holders } = network
  const nodes: (IndexSearch | Kademlia)[] = []
  const simulation = simulate({
    topology,
    protocol: (host, node) => {
      nodes[node] = makeNode(host, node, values, network, seed)
      return asProtocol(nodes[node])
    },
    latency: uniformLatency(latency / 2, latency * 1.5),
  })
  const searches = new SearchTracker((node, item) => holders[item]!.includes(node) && simulation.isUp(node))
  const receivedCounts = new Array<number>(size).fill(0)
  /**
   * Returns the expected success rate. A search needs a live index node for both the requester and at least one holder.
   * Each node connects to `parents` random supernodes, so it loses all of them with probability C(down, parents) /
   * C(all, parents). Flat and structured networks have no index nodes, so every search should succeed as long as they
   * stay connected.
   */
  const predict = (): number => {
    if (architecture === 'directory') return simulation.isUp(0) ? 1 : 0
    if (architecture !== 'supernodes') return 1
    let down = 0
    for (let hub = 0; hub < hubs; hub++) if (!simulation.isUp(hub)) down++
    let allDown = 1
    for (let i = 0; i < values.parents; i++) allDown *= Math.max(down - i, 0) / (hubs - i)
    let noHolder = 1
    for (let copy = 0; copy < values.copies; copy++) noHolder *= allDown
    return (1 - allDown) * (1 - noHolder)
  }
  const predicted = new History()
  let lastEventMs: Millis = 0
  simulation.observe({
    onEvent(_number, time, kind, node) {
      // This runs before the event is handled, so the current state is the result of the previous event.
      if (lastEventMs >= announcePhaseMs) predicted.note(lastEventMs, predict())
      lastEventMs = time
      if (kind === 'message') receivedCounts[node]!++
    },
  })

  /** In the DHT, a node publishes its provider records once at startup and again after each restart. */
  const provide = (node: number): void => {
    if (architecture !== 'structured') return
    for (const item of itemsOf(network, node))
      simulation.command(node, { type: 'provide', target: keyOfItem(item) } as Message)
  }
  const restart = (node: number): void => {
    if (simulation.restart(node)) provide(node)
  }
  if (architecture === 'structured') {
    const random = deriveStream(seed, 'providing')
    for (let node = 0; node < size; node++)
      simulation.schedule(Math.floor(random.next() * (announcePhaseMs / 2)), 'provide', () => provide(node))
  }

  const searchRandom = deriveStream(seed, 'searches')
  let overview: ArchitecturesOverview = { keyPrefix: null, contacts: [], recordHolders: [] }
  let sentBefore: number | undefined
  /** Schedules the next search, then has a random node search for an item that only other live nodes have. */
  const search = (number: number): void => {
    sentBefore ??= simulation.packets.sent
    simulation.schedule(announcePhaseMs + (number + 1) * interval, 'search', () => search(number + 1))
    const requesters = nodesUp(simulation).filter((node) => node >= hubs)
    if (requesters.length === 0) return
    const requester = searchRandom.pick(requesters)
    const wanted = holders.flatMap((owners, item) =>
      !owners.includes(requester) && owners.some((node) => simulation.isUp(node)) ? [item] : [],
    )
    if (wanted.length === 0) return
    const item = searchRandom.pick(wanted)
    const { id } = searches.begin(requester, item, simulation.now)
    if (architecture === 'structured') overview = overviewOfLookup(nodes as Kademlia[], requester, keyOfItem(item))
    const command =
      architecture === 'structured'
        ? { type: 'find-providers', target: keyOfItem(item) }
        : { type: 'search', id, item: nameOf(item) }
    simulation.command(requester, command as Message)
  }
  simulation.schedule(announcePhaseMs, 'search', () => search(0))

  const killRandom = deriveStream(seed, 'kills')
  /**
   * A targeted attack crashes the nodes that have received the most messages, since anyone watching the traffic can
   * identify them.
   */
  const kill = (strategy: 'random' | 'chosen', victimCount: number): void => {
    const up = nodesUp(simulation)
    const victims =
      strategy === 'random'
        ? killRandom.sample(up, victimCount)
        : up.sort((a, b) => receivedCounts[b]! - receivedCounts[a]! || a - b).slice(0, victimCount)
    for (const node of victims) simulation.crash(node)
  }
  if (kills !== 'none') simulation.schedule(values.killAt, 'kill', () => kill(kills, values.killed))

  /** Maps the hex keys in DHT reports back to items. */
  const itemOfKey = new Map(Array.from({ length: items }, (_, item) => [idToHex(keyOfItem(item)), item]))
  const endSearch = (node: number, { id = '', holders: reportedHolders = [] }: SearchReport, time: Millis): void =>
    searches.end(id, node, reportedHolders, time)
  return worldOf(simulation, 'found', {
    actions: {
      'kill-random': ({ count }) => kill('random', count!),
      'kill-chosen': ({ count }) => kill('chosen', count!),
      revive() {
        const up = new Set(nodesUp(simulation))
        for (let node = 0; node < size; node++) if (!up.has(node)) restart(node)
      },
      restart: ({ node }) => restart(node!),
    },
    on: {
      found: endSearch,
      'not-found': endSearch,
      'find-providers'(node, { target, providers }: ProvidersReport, time) {
        const open = searches.openOf(node, itemOfKey.get(target) ?? -1)
        if (open !== undefined) searches.end(open.id, node, providers, time)
      },
    },
    onCrash: (node) => searches.forget(node),
    measures() {
      const { sent } = simulation.packets
      const all = receivedCounts.reduce((sum, each) => sum + each, 0)
      const peak = Math.max(...receivedCounts)
      return {
        ...searches.measures,
        predicted: predict(),
        busiest: ratio(peak, all),
        load: ratio(peak * size, all),
        perSearch: sentBefore === undefined ? null : ratio(sent - sentBefore, searches.all.length),
        searches: searches.all.length,
        messages: sent,
      }
    },
    state: (node) => (node < hubs ? 'index' : (searches.stateOf(node) ?? 'quiet')),
    overview: () => overview,
    inspect(node) {
      const protocol = nodes[node]
      const isIndexSearch = protocol instanceof IndexSearch
      return {
        isIndex: node < hubs,
        received: receivedCounts[node]!,
        items: itemsOf(network, node),
        neighbors: Array.from(topology.neighbors(node)),
        index: isIndexSearch
          ? protocol.leaves.map((leaf) => ({ node: leaf.address as number, items: leaf.items }))
          : [],
        contacts: isIndexSearch ? [] : (protocol?.table.contacts ?? []).map(({ address }) => address as number),
        searches: searches.of(node),
      }
    },
    formula: (points) => ({ label: 'expected success rate', points: predicted.points(points, lastEventMs) }),
  })
}

function overviewOfLookup(nodes: readonly Kademlia[], requester: number, key: Id): ArchitecturesOverview {
  const hexKey = idToHex(key)
  return {
    keyPrefix: key[0]!,
    contacts: nodes[requester]!.table.contacts.map(({ address }) => address as number),
    recordHolders: nodes.flatMap((protocol, node) => (protocol.providersOf(hexKey).length > 0 ? node : [])),
  }
}

/** The detail of a `found` or `not-found` report. In this scenario, addresses are node numbers. */
interface SearchReport {
  readonly id?: string
  readonly holders?: readonly number[]
}

/** The detail of a `find-providers` report from the DHT. */
interface ProvidersReport {
  readonly target: string
  readonly providers: readonly number[]
}
