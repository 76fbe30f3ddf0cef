import { exponentialSpans, startChurn } from '../../core/churn.ts'
import type { Message } from '../../core/data.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { idOf, idToHex } from '../../protocols/contact.ts'
import { ContentNode } from '../../protocols/content-node.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { fullTable, kademliaContacts } from '../shared/kademlia-network.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const hours = { type: 'number', min: 0, max: 10_000, unit: 'hours' } as const

const parameters = {
  size: { type: 'integer', min: 3, max: 5000, default: 100, label: 'size', unit: 'nodes' },
  pages: { type: 'integer', min: 1, max: 1000, default: 1, label: 'pages (one per publisher)', unit: 'pages' },
  pins: { type: 'integer', min: 0, max: 20, default: 0, label: 'pinned by', unit: 'nodes' },
  pinAt: { ...hours, default: 12, label: 'pinned after' },
  cache: { ...hours, default: 0, max: 100, label: 'cache TTL' },
  // With 0, the publishers never leave.
  leaveAt: { ...hours, default: 30, label: 'publishers leave after' },
  readEvery: { ...hours, default: 2, label: 'time between reads' },
  k: { type: 'integer', min: 1, max: 100, default: 20, label: 'replicas per provider record', unit: 'nodes' },
  // With 0, records are never republished.
  republish: { ...hours, default: 22, max: 100, label: 'republish interval' },
  expiry: { ...hours, default: 48, label: 'provider record TTL' },
  session: { ...hours, min: 0.01, default: 100, label: 'mean session' },
  away: { ...hours, min: 0.01, default: 10, label: 'mean time offline' },
  duration: { type: 'number', min: 1, max: 36_000_000_000, default: 345_600_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

const node = nodeParameter('node', { default: 1 })

export const providers = defineScenario({
  id: 'providers',
  title: 'Provider records',
  summary:
    'A page has a verifiable CID, and 20 nodes store its provider record. Can you still fetch it after its publisher leaves?',
  parameters,
  actions: {
    pin: { label: 'pin the page', parameters: { node } },
    unpin: { label: 'unpin the page', parameters: { node } },
    read: { label: 'read the page', parameters: { node } },
    ...nodeActions,
  },
  states: [
    { id: 'none', label: 'no page or provider record', tone: 'idle' },
    { id: 'record', label: 'has a provider record', tone: 'second' },
    { id: 'page', label: 'has the page', tone: 'good' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'read', unit: 'share', of: 'readers', label: 'successful reads' },
    { name: 'misled', unit: 'share', of: 'readers', label: 'found only a stale record' },
    { name: 'copies', unit: 'nodes', label: 'nodes with the page' },
    { name: 'records', unit: 'nodes', label: 'nodes with a record' },
    { name: 'known', unit: 'share', of: 'pages', label: 'pages with a record' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['copies', 'records', 'misled'],
    controls: ['pins', 'republish', 'cache'],
    messages: [
      { type: 'find-node', label: 'find the nodes closest to a CID', tone: 'idle' },
      { type: 'nodes', label: 'closest nodes', tone: 'idle' },
      { type: 'add-provider', label: 'announce a provider', tone: 'second' },
      { type: 'get-providers', label: 'find providers', tone: 'special' },
      { type: 'want', label: 'page request', tone: 'good' },
      { type: 'block', label: 'page data', tone: 'good' },
    ],
  },
  create: providersWorld,
})

const hour: Millis = 3_600_000
/** Longer than any run. */
const never: Millis = 1e11
const idBytes = 32
/** How often we sample which nodes hold the page or a provider record. */
const sampleInterval: Millis = hour / 2

/** The period during which a node held a page or a record, in hours. */
export type Span = {
  readonly node: number
  readonly from: number
  readonly until: number
}

/** The history of the first page: when each node held it or its provider record, and the result of each read. */
export type ProvidersHistory = {
  readonly author: number
  readonly copies: readonly Span[]
  readonly records: readonly Span[]
  readonly reads: readonly {
    /** Measured in hours. */
    readonly time: number
    readonly node: number
    readonly result: 'page' | 'misled' | 'nothing'
  }[]
}

function providersWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, pages: pageCount, k, republish, expiry, cache, leaveAt, pins, readEvery } = values
  if (pageCount >= size)
    throw new RangeError(
      `Too many pages (${pageCount}) for ${size} nodes. Each page needs its own publisher, so set pages below size.`,
    )
  const contacts = kademliaContacts(seed, size, idBytes)
  const allNodes = contacts.map((_, node) => node)
  const authors = deriveStream(seed, 'authors').sample(allNodes, pageCount)
  const others = allNodes.filter((node) => !authors.includes(node))
  const pages = authors.map((author, page) => {
    const content = idOf(`page ${page} of run ${seed}`, idBytes)
    return { content, key: idToHex(idOf(content, idBytes)), author }
  })
  const { key, author, content: firstPage } = pages[0]!

  const nodes: ContentNode[] = []
  const simulation = simulate({
    topology: topologyFromEdges(size, []),
    latency: uniformLatency(20, 80),
    protocol(host, node) {
      const dht = {
        id: contacts[node]!.id,
        contacts: fullTable(contacts, node, k, seed),
        k,
        refreshInterval: 0,
        republishInterval: republish === 0 ? never : republish * hour,
        expiry: expiry * hour,
      }
      nodes[node] = new ContentNode(host, { dht, cache: cache * hour, timeout: 1000 })
      return nodes[node]
    },
  })
  startChurn(simulation, {
    up: exponentialSpans(values.session * hour),
    down: exponentialSpans(values.away * hour),
    nodes: others,
  })
  simulation.schedule(0, 'publish', () => {
    for (const page of pages) simulation.command(page.author, { type: 'add', content: page.content } as Message)
  })
  if (leaveAt > 0)
    simulation.schedule(leaveAt * hour, 'authors leave', () => authors.forEach((node) => simulation.crash(node)))

  function sendCommand(node: number, type: 'pin' | 'unpin' | 'read'): void {
    simulation.command(node, { type, name: idOf(firstPage, idBytes) } as Message)
  }
  /** Returns the online nodes, other than publishers, that don't have the first page. */
  const withoutPage = (): number[] => others.filter((node) => simulation.isUp(node) && !nodes[node]!.has(key))
  const random = deriveStream(seed, 'readers')
  simulation.schedule(values.pinAt * hour, 'pin', () => {
    for (const node of random.sample(withoutPage(), pins)) sendCommand(node, 'pin')
  })
  function readPeriodically(): void {
    const readers = withoutPage()
    if (readers.length > 0) sendCommand(random.pick(readers), 'read')
    simulation.schedule(simulation.now + readEvery * hour, 'read', readPeriodically)
  }
  if (readEvery > 0) simulation.schedule((readEvery * hour) / 2, 'read', readPeriodically)

  const copies: Span[] = []
  const records: Span[] = []
  function sampleHolders(): void {
    for (const [node, each] of nodes.entries()) {
      const isUp = simulation.isUp(node)
      recordSpan(copies, node, simulation.now / hour, isUp && each.has(key))
      recordSpan(records, node, simulation.now / hour, isUp && each.hasRecord(key))
    }
    simulation.schedule(simulation.now + sampleInterval, 'look', sampleHolders)
  }
  simulation.schedule(1000, 'look', sampleHolders)

  const reads: ProvidersHistory['reads'][number][] = []
  const results = { page: 0, misled: 0, nothing: 0 }
  const count = (predicate: (node: ContentNode) => boolean): number =>
    nodes.filter((each, node) => simulation.isUp(node) && predicate(each)).length

  return worldOf(simulation, 'successful reads', {
    actions: {
      pin: ({ node }) => sendCommand(node!, 'pin'),
      unpin: ({ node }) => sendCommand(node!, 'unpin'),
      read: ({ node }) => sendCommand(node!, 'read'),
    },
    on: {
      read(node, { isFound, providers }: { readonly isFound: boolean; readonly providers: number }, time) {
        const result = isFound ? 'page' : providers > 0 ? 'misled' : 'nothing'
        results[result]++
        reads.push({ time: time / hour, node, result })
      },
    },
    measures: {
      read: () => ratio(results.page, reads.length),
      misled: () => ratio(results.misled, reads.length),
      copies: () => count((node) => node.has(key)),
      records: () => count((node) => node.hasRecord(key)),
      known: () => pages.filter((page) => count((node) => node.hasRecord(page.key)) > 0).length / pages.length,
      messages: () => simulation.packets.sent,
    },
    state: (node) => (nodes[node]!.has(key) ? 'page' : nodes[node]!.hasRecord(key) ? 'record' : 'none'),
    history: (): ProvidersHistory => ({ author, copies, records, reads }),
  })
}

/** Extends the node's latest span, or starts a new one after a gap. */
function recordSpan(spans: Span[], node: number, now: number, has: boolean): void {
  if (!has) return
  const last = spans.findLastIndex((span) => span.node === node)
  const isContiguous = last >= 0 && spans[last]!.until >= now - (1.5 * sampleInterval) / hour
  if (isContiguous) spans[last] = { ...spans[last]!, until: now }
  else spans.push({ node, from: now, until: now })
}
