import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { constantLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { ring } from '../../core/topologies.ts'
import { Freenet } from '../../protocols/freenet/index.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 5, max: 100_000, default: 60, label: 'size', unit: 'nodes' },
  items: { type: 'integer', min: 1, max: 100_000, default: 50, label: 'initial files' },
  fresh: { type: 'number', min: 0, max: 1, default: 0, label: 'share of inserts' },
  inserted: { type: 'integer', min: 1, max: 1000, default: 5, label: 'copies per insert', unit: 'nodes' },
  hopsToLive: {
    type: 'integer',
    min: 1,
    max: 1000,
    default: 50,
    label: 'hops to live',
    description: 'How many hops a request may travel before it fails.',
    unit: 'hops',
  },
  files: { type: 'integer', min: 1, max: 10_000, default: 50, label: 'cache size per node' },
  routes: { type: 'integer', min: 4, max: 10_000, default: 250, label: 'routing table size' },
  requests: { type: 'integer', min: 0, max: 1_000_000, default: 300, label: 'requests' },
  interval: { type: 'number', min: 0.001, max: 60_000, default: 30, label: 'request interval', unit: 'ms' },
  latency: { type: 'number', min: 0.001, max: 10_000, default: 5, label: 'latency', unit: 'ms' },
} as const

/** Number of requests that each median covers. */
const window = 50

/**
 * A small Freenet. Each node starts with four neighbors, and every reply adds a routing table entry along its path. In
 * Clarke et al. 2000, the median path length in a 1,000-node network falls from hundreds of hops to six.
 */
export const smallKeys = defineScenario({
  id: 'small-keys',
  title: 'Small keys',
  summary:
    'Freenet routes requests by key without any index. Paths get shorter as nodes learn from the replies they forward.',
  parameters,
  actions: {
    request: { label: 'request a file from this node', parameters: { node: nodeParameter('node') } },
    ...nodeActions,
  },
  states: [
    { id: 'few', label: 'caches under 20% of the files', tone: 'idle' },
    { id: 'some', label: 'caches 20% or more', tone: 'good' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'hops', unit: 'hops', label: 'median hops, last 50 requests' },
    { name: 'before', unit: 'hops', label: 'median hops, first 50 requests' },
    { name: 'found', unit: 'share', of: 'requests', label: 'success rate, last 50 requests' },
    { name: 'copies', unit: 'copies', label: 'copies per file' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    controls: ['items', 'hopsToLive'],
    messages: [
      { type: 'request', label: 'request: look up a key', tone: 'special' },
      { type: 'data', label: 'data: reply with the file', tone: 'good' },
      { type: 'insert', label: 'insert: a new file', tone: 'second' },
      { type: 'continue', label: 'continue: dead end', tone: 'bad' },
      { type: 'accepted', label: 'accepted: request in progress', tone: 'idle' },
    ],
    marks: [
      { report: 'not-found', label: 'not found', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, items, fresh, inserted, hopsToLive, files, routes, requests, interval, latency } = values
    // Nodes haven't seen any replies yet, so their routing tables start with a random key for each neighbor.
    const neighborKeys = deriveStream(seed, 'neighbors')
    const initialKeys = Array.from({ length: size }, () => neighborKeys.integer(2 ** 32))
    const topology = ring(size, 4)
    const nodes: Freenet[] = []
    const simulation = simulate({
      topology,
      latency: constantLatency(latency),
      protocol(host, node) {
        const contacts = topology.neighborList(node).map((peer) => [initialKeys[peer]!, peer as Address] as const)
        nodes[node] = new Freenet(host, { contacts, files, routes, patience: 4 * latency })
        return nodes[node]
      },
    })
    const random = deriveStream(seed, 'requests')
    const insertedKeys: number[] = []
    const insert = (): void => {
      const key = random.integer(2 ** 32)
      const command = { type: 'insert', id: `file ${insertedKeys.push(key)}`, key, hopsToLive: inserted }
      simulation.command(random.integer(size), command as Message)
    }
    let requestCount = 0
    const request = (node: number): void => {
      const command = { type: 'request', id: `request ${requestCount++}`, key: random.pick(insertedKeys), hopsToLive }
      simulation.command(node, command as Message)
    }
    const insertNext = (): void => {
      insert()
      const nextMs = simulation.now + interval / 3
      if (insertedKeys.length < items) simulation.schedule(nextMs, 'insert', insertNext)
      else if (requests > 0) simulation.schedule(nextMs, 'request', requestNext)
    }
    const requestNext = (): void => {
      if (random.chance(fresh)) insert()
      else request(random.integer(size))
      if (requestCount < requests) simulation.schedule(simulation.now + interval, 'request', requestNext)
    }
    simulation.schedule(0, 'insert', insertNext)
    /** Hop counts of completed requests. A failed request counts as its full hops-to-live. */
    const hops: number[] = []
    const recordHops = (_: number, { hopsLeft }: { readonly hopsLeft: number }): void =>
      void hops.push(hopsToLive - hopsLeft)
    return worldOf(simulation, 'hops per request', {
      actions: { request: ({ node }) => request(node!) },
      on: { found: recordHops, 'not-found': recordHops },
      measures: {
        hops: () => upperMedian(hops.slice(-window)),
        before: () => upperMedian(hops.slice(0, window)),
        found() {
          const last = hops.slice(-window)
          return ratio(last.filter((each) => each < hopsToLive).length, last.length)
        },
        copies: () =>
          ratio(
            nodes.reduce((sum, each, node) => sum + (simulation.isUp(node) ? each.files : 0), 0),
            insertedKeys.length,
          ),
        messages: () => simulation.packets.sent,
      },
      hasOwnStates: true,
      state: (node) => (nodes[node]!.files < Math.min(items, files) / 5 ? 'few' : 'some'),
      inspect: (node) => ({ files: nodes[node]?.files ?? 0, peers: [...(nodes[node]?.peers ?? [])] }),
      /** Draw only the two most recent peers, because more links would clutter the view. */
      peers: (node) => ({ connected: simulation.isUp(node) ? nodes[node]!.peers.slice(0, 2) : [] }),
      history: () => [...hops],
      isOver: () => requestCount >= requests && simulation.packets.inFlight === 0,
    })
  },
})

/** Takes the higher of the middle two values, so that the result is a hop count that occurred. */
function upperMedian(values: readonly number[]): number | null {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? null
}
