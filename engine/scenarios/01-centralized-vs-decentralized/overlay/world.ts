import type { Message } from '../../../core/data.ts'
import { deriveStream } from '../../../core/random.ts'
import { regionalLatency } from '../../../core/regions.ts'
import { loss } from '../../../core/rules.ts'
import type { Millis } from '../../../core/time.ts'
import { History } from '../../../measures/history.ts'
import { Flooding } from '../../../protocols/flooding.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { ratio } from '../../shared/ratio.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { overlayTopology, regionsOf, regionTable } from './links.ts'
import type { Values } from './parameters.ts'

/**
 * The one-way latency above which a link is intercontinental. This threshold is correct for every pair of regions in
 * the latency table.
 */
const intercontinentalMs: Millis = 100

/** High enough that the flood reaches every connected node. A lower TTL would make distant nodes look unreachable. */
const ttl = 255

/** The delivery tree of one message, indexed by node. Nodes that weren't reached have `arrived` NaN and `parent` -1. */
interface DeliveryTree {
  readonly origin: number
  readonly published: Millis
  readonly arrived: Float64Array
  readonly parent: Int32Array
}

export function overlayWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, jitter, rumors, interval } = values
  const table = regionTable(values.population)
  const regions = regionsOf(size, seed, table)
  const regionName = (node: number): string => table.names[regions[node]!]!
  const topology = overlayTopology(values, regions, table, seed)
  const neighborsOf = (node: number): number[] => Array.from(topology.neighbors(node))
  const simulation = simulate({
    topology,
    protocol: (host) => new Flooding(host, { ttl: ttl - 1 }),
    latency: regionalLatency({ regions, table, jitter }),
  })
  if (values.loss > 0) simulation.addRule(loss(values.loss))
  /** The sender of the message being handled, or -1 for any other kind of event. */
  let sender = -1
  simulation.observe({
    onEvent: (_number, _time, kind, _node, peer) => {
      sender = kind === 'message' ? peer : -1
    },
  })

  /** Keyed by message ID. */
  const trees = new Map<string, DeliveryTree>()
  let latest: DeliveryTree | undefined
  let latestReachedCount = 0
  const sums = { all: 0, stretch: 0, hops: 0, time: 0, home: 0, homeStretch: 0, detours: 0 }
  /** Mean latency of the direct underlay path. */
  const directLatency = (from: number, to: number): Millis => table.latencies[regions[from]!]![regions[to]!]!
  const leftContinent = (path: readonly number[]): boolean =>
    path.some((node, i) => i > 0 && directLatency(path[i - 1]!, node) > intercontinentalMs)

  const publish = (node: number): void =>
    void simulation.command(node, { type: 'publish', id: `m${trees.size}`, payload: null } as Message)
  const random = deriveStream(seed, 'senders')
  for (let i = 0; i < rumors; i++) {
    const node = random.integer(size)
    simulation.schedule(i * interval, 'send', () => publish(node))
  }
  const startTree = (id: string, origin: number, published: Millis): void => {
    const arrived = new Float64Array(size).fill(NaN)
    arrived[origin] = published
    latestReachedCount = 1
    latest = { origin, published, arrived, parent: new Int32Array(size).fill(-1) }
    trees.set(id, latest)
  }
  const recordDelivery = (tree: DeliveryTree, node: number, time: Millis): void => {
    const { origin, published, arrived, parent } = tree
    // Count only the first delivery, because a restarted node forgets the message and can deliver it again.
    if (Number.isNaN(arrived[sender]!) || !Number.isNaN(arrived[node]!)) return
    arrived[node] = time
    parent[node] = sender
    if (tree === latest) latestReachedCount++
    const path = pathTo(tree, node)
    const stretch = (time - published) / directLatency(origin, node)
    sums.all++
    sums.stretch += stretch
    sums.time += time - published
    sums.hops += path.length - 1
    if (regions[node] !== regions[origin]) return
    sums.home++
    sums.homeStretch += stretch
    if (leftContinent(path)) sums.detours++
  }
  /** Returns the coverage over time if the publisher had sent each message directly to every node. */
  const directCoverage = (): History => {
    const history = new History()
    const all = [...trees.values()]
    for (const [i, { origin, published }] of all.entries()) {
      const others = Array.from(regions.keys()).filter((node) => node !== origin)
      const arrivals = others.map((node) => published + directLatency(origin, node)).sort((a, b) => a - b)
      const until = Math.min(all[i + 1]?.published ?? Infinity, simulation.lastEventTime)
      history.note(published, 1 / size)
      for (const [before, time] of arrivals.entries()) if (time <= until) history.note(time, (before + 2) / size)
    }
    return history
  }
  const links = Array.from(regions.keys()).flatMap((node) => neighborsOf(node).map((peer) => [node, peer] as const))
  const interRegionLinks = links.filter(([node, peer]) => regions[node] !== regions[peer]).length

  return worldOf(simulation, 'nodes with the message', {
    actions: { publish: ({ node }) => publish(node!) },
    on: {
      delivered(node, { id }: { readonly id: string }, time) {
        const known = trees.get(id)
        if (known === undefined && sender < 0) startTree(id, node, time)
        // An unknown ID that arrived from a peer was injected by the user, so we ignore it.
        if (known !== undefined && sender >= 0) recordDelivery(known, node, time)
      },
    },
    measures: {
      coverage: () => (latest === undefined ? null : latestReachedCount / size),
      stretch: () => ratio(sums.stretch, sums.all),
      home: () => ratio(sums.homeStretch, sums.home),
      detours: () => ratio(sums.detours, sums.home),
      reached: () => ratio(sums.all, trees.size * (size - 1)),
      hops: () => ratio(sums.hops, sums.all),
      time: () => ratio(sums.time, sums.all),
      abroad: () => ratio(interRegionLinks, links.length),
      messages: () => simulation.packets.sent,
    },
    state(node) {
      if (latest === undefined || Number.isNaN(latest.arrived[node])) return 'unaware'
      if (latest.origin === node) return 'origin'
      if (regions[node] !== regions[latest.origin]) return 'abroad'
      return leftContinent(pathTo(latest, node)) ? 'detour' : 'direct'
    },
    inspect: (node) => ({
      region: regionName(node),
      neighbors: neighborsOf(node).map((peer) => ({
        node: peer,
        region: regionName(peer),
        latency: directLatency(node, peer),
      })),
      messages: [...trees]
        .filter(([, { arrived }]) => !Number.isNaN(arrived[node]))
        .map(([id, tree]) => ({
          id,
          way: pathTo(tree, node).map((each) => ({
            node: each,
            region: regionName(each),
            at: tree.arrived[each]!,
          })),
          took: tree.arrived[node]! - tree.published,
          direct: node === tree.origin ? 0 : directLatency(tree.origin, node),
        })),
    }),
    formula: (points) => ({
      label: 'direct delivery',
      points: directCoverage().points(points, simulation.lastEventTime),
    }),
  })
}

/** Returns the path from the publisher to `node`. */
function pathTo({ parent }: DeliveryTree, node: number): number[] {
  const path = [node]
  for (let each = parent[node]!; each >= 0; each = parent[each]!) path.push(each)
  return path.reverse()
}
