import type { Message } from '../../../core/data.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { Millis } from '../../../core/time.ts'
import { History } from '../../../measures/history.ts'
import { Zipf } from '../../../measures/zipf.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { overTime } from '../../shared/over-time.ts'
import { ratio } from '../../shared/ratio.ts'
import { SearchTracker } from '../../shared/searches.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { drawHolders, drawTopology, itemOf, nameOf, protocolFactory, queryFor, maxLatency } from './network.ts'
import type { Values } from './parameters.ts'

/** Every search in the run, for views that display them one at a time. */
export type SearchHistory = readonly {
  readonly node: number
  readonly item: number
  /** The item's name, and the text that the requester searched for. */
  readonly name: string
  readonly query: string
  readonly began: Millis
  readonly ended: Millis | null
  readonly found: boolean
}[]

export function searchWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, items, latency, way, interval } = values
  const demand = new Zipf(items, values.popularity)
  /** The nodes that permanently store each item. */
  const holders = drawHolders(values, demand, seed)
  const simulation = simulate({
    topology: drawTopology(values, seed),
    protocol: protocolFactory(values, holders, seed),
    latency: uniformLatency(latency / 2, maxLatency(latency)),
    addressFields: ['asker', 'holders'],
  })
  /** The replica that each node has cached through path replication. */
  const copies = new Map<number, number>()
  const has = (node: number, item: number): boolean => holders[item]!.has(node) || copies.get(node) === item
  const searches = new SearchTracker((node, item) => has(node, item) && simulation.isUp(node))

  const count = { messages: 0, upkeep: 0, asked: 0, duplicates: 0, busiest: 0 }
  /** The most recent search that reached each node, numbered from 1. */
  const lastQueriedIn = new Int32Array(size)
  /** The number of messages that each node has sent or received for other nodes' searches. */
  const handled = new Int32Array(size)
  const handle = (node: number): void => {
    if (node === searches.all.at(-1)!.node) return
    count.busiest = Math.max(count.busiest, ++handled[node]!)
  }
  /** Announcements, and all traffic before the first search, count as index or DHT maintenance. */
  const isUpkeep = ({ type }: Message): boolean => searches.all.length === 0 || type === 'announce'
  simulation.observe({
    onEvent(_number, _time, kind, node, _peer, subject) {
      if (kind !== 'message' || isUpkeep(subject as Message)) return
      handle(node)
      const number = searches.all.length
      if (lastQueriedIn[node] === number) return
      lastQueriedIn[node] = number
      count.asked++
    },
    onSend(_time, from, _to, message) {
      if (isUpkeep(message)) {
        count.upkeep++
        return
      }
      count.messages++
      handle(from)
    },
  })

  /** The message count when the latest search started. */
  let messagesBeforeSearch = 0
  const cost = new History()
  const firstSearchAt = warmUpMs(values)
  /** The end of the time slot reserved for the latest search. */
  let slotEndsAt = firstSearchAt
  const search = (node: number, item: number): void => {
    if (!simulation.isUp(node)) return
    slotEndsAt = simulation.now + interval
    cost.note(simulation.now, count.messages - messagesBeforeSearch)
    messagesBeforeSearch = count.messages
    const { id } = searches.begin(node, item, simulation.now)
    simulation.command(node, { type: 'search', id, item: queryFor(item, values.question) } as Message)
  }
  /** Derives the requester and the item from the seed, so that every search method runs the same workload. */
  const searchNext = (number: number): void => {
    slotEndsAt = simulation.now + interval
    const random = deriveStream(seed, 'search', number)
    for (let attempt = 0; attempt < 100; attempt++) {
      const node = 1 + random.integer(size - 1)
      const item = demand.draw(random)
      if (simulation.isUp(node) && !has(node, item)) return search(node, item)
    }
  }
  for (let i = 0; i < values.searches; i++)
    simulation.schedule(firstSearchAt + i * interval, 'search', () => searchNext(i))
  /** Validates the report, because student code can report anything. */
  const end = (node: number, { id = '', holders: reportedHolders }: SearchResult = {}, time: Millis): void => {
    searches.end(id, node, Array.isArray(reportedHolders) ? reportedHolders : [], time)
    cost.note(time, count.messages - messagesBeforeSearch)
  }
  /** When a run has no events left, its clock jumps to the time limit, and the curves shouldn't follow it there. */
  const curveEnd = (): Millis => (simulation.nextTime === Infinity ? simulation.lastEventTime : simulation.now)

  return worldOf(simulation, 'messages per search', {
    hasOwnStates: true,
    actions: {
      search: ({ node }) => search(node!, demand.draw(deriveStream(seed, 'wish', node!))),
      'search-rare': ({ node }) => search(node!, items - 1),
    },
    on: {
      duplicate: () => void count.duplicates++,
      copied: (node, { item = '' }: { readonly item?: string } = {}) => void copies.set(node, itemOf(item)),
      found: end,
      'not-found': end,
    },
    onCrash(node) {
      searches.forget(node)
      copies.delete(node)
    },
    measures() {
      const { all, measures } = searches
      return {
        latest: all.length === 0 ? null : count.messages - messagesBeforeSearch,
        perSearch: ratio(count.messages, all.length),
        found: measures.foundAll,
        busiest: ratio(count.busiest, count.messages),
        asked: ratio(count.asked, all.length),
        duplicates: ratio(count.duplicates, all.length),
        time: measures.time,
        searches: all.length,
        upkeep: count.upkeep,
      }
    },
    // Add a final point, because a flood keeps spreading after the first hit.
    measured: (points) => [
      ...cost.points(points - 1, curveEnd()),
      [curveEnd(), count.messages - messagesBeforeSearch] as const,
    ],
    formula() {
      if (way !== 'flooding') return null
      const flood = floodMessages(simulation)
      const points = overTime(2, [0, Math.max(curveEnd(), 1)], () => flood)
      return { label: 'full flood, excluding hits', points }
    },
    state(node) {
      const latest = searches.all.at(-1)
      if (latest === undefined) return 'quiet'
      if (latest.node === node) return latest.ended !== null && !latest.found ? 'failed' : 'asker'
      if (has(node, latest.item)) return 'holder'
      return lastQueriedIn[node] === searches.all.length ? 'asked' : 'quiet'
    },
    inspect: (node) => ({
      handled: handled[node]!,
      items: holders.flatMap((nodes, item) => (nodes.has(node) ? [nameOf(item)] : [])),
      copy: copies.has(node) ? nameOf(copies.get(node)!) : null,
      neighbors: Array.from(simulation.topology.neighbors(node).subarray(0, 64)),
      searches: searches.of(node),
    }),
    history: (): SearchHistory =>
      searches.all.map(({ node, item, began, ended, found }) => ({
        node,
        item,
        name: nameOf(item),
        query: queryFor(item, values.question),
        began,
        ended,
        found,
      })),
    /** Index maintenance never stops, so end the run after the last search's time slot. */
    isOver: () => simulation.nextTime > slotEndsAt && searches.open === 0,
  })
}

/** The detail of a `found` or `not-found` report. In this scenario, addresses are node numbers. */
interface SearchResult {
  readonly id?: string
  readonly holders?: readonly number[]
}

/** Returns the start time of the first search, which leaves time to populate the indexes or the DHT. */
export function warmUpMs({ way, latency }: Values): Millis {
  return way === 'dht' || way === 'servers-and-dht' ? 20 * latency : 4 * latency
}

/**
 * A flood with no TTL crosses every link in both directions, except that a link that delivers a node's first copy is
 * crossed only once.
 */
function floodMessages({ topology, size }: Simulation): number {
  let degreeSum = 0
  for (let node = 0; node < size; node++) degreeSum += topology.degree(node)
  return degreeSum - size + 1
}
