/** Tests index-based search on networks that are small enough to count every packet. */
import { ring, star, topologyFromEdges, type Address, type Host, type Message, type Topology } from '@peerlab/engine'
import { IndexSearch, type IndexSearchOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { startNetwork } from '../../support/network.ts'

/** Starts a network with 10 ms links. By default, node i shares `item i`. */
function network(
  topology: Topology,
  isIndex: (node: number) => boolean,
  { ttl = 7, items = (node) => [`item ${node}`] }: { ttl?: number; items?: (node: number) => string[] } = {},
) {
  const create = (host: Host, node: number) =>
    new IndexSearch(host, { items: items(node), isIndex: isIndex(node), ttl })
  const { simulation, reports } = startNetwork(create, { topology })
  const search = (node: number, item: string, id = 's'): void =>
    void simulation.command(node, { type: 'search', id, item })
  simulation.runUntil(1)
  const reportsOf = (event: string) => reports.filter((report) => report.event === event)
  return { simulation, reports, search, reportsOf }
}

describe('central index', () => {
  test('answers a query in one round trip without contacting other nodes', () => {
    const { simulation, search, reportsOf } = network(star(5), (node) => node === 0)
    simulation.runUntil(1000)
    const { sent } = simulation.packets
    search(1, 'item 3')
    simulation.runUntil(2000)
    expect(reportsOf('found')).toEqual([{ time: 1020, node: 1, event: 'found', detail: { id: 's', holders: [3] } }])
    expect(simulation.packets.sent - sent).toBe(2)
  })

  test("the central index removes a leaf node's entries after the leaf fails to send three periodic announcements", () => {
    const { simulation, search, reportsOf } = network(star(5), (node) => node === 0)
    simulation.runUntil(11_000)
    simulation.crash(3)
    simulation.runUntil(39_000)
    search(1, 'item 3', 'early')
    simulation.runUntil(41_000)
    search(1, 'item 3', 'late')
    simulation.runUntil(50_000)
    expect(reportsOf('found').map(({ detail }) => detail.id)).toEqual(['early'])
    expect(reportsOf('not-found').map(({ detail }) => detail.id)).toEqual(['late'])
  })

  test('rebuilds its index from the next announcements after a restart', () => {
    const { simulation, search, reportsOf } = network(star(5), (node) => node === 0)
    simulation.runUntil(1000)
    simulation.crash(0)
    simulation.restart(0)
    search(1, 'item 3', 'before')
    simulation.runUntil(12_000)
    search(1, 'item 3', 'after')
    simulation.runUntil(20_000)
    expect(reportsOf('found').map(({ detail }) => detail.id)).toEqual(['after'])
  })
})

describe('connected supernodes', () => {
  const twoSupernodes = topologyFromEdges(6, [
    [0, 1],
    [0, 2],
    [0, 3],
    [1, 4],
    [1, 5],
  ])

  test("a search finds an item on a leaf node of another supernode, and the result returns along the query's path", () => {
    const { simulation, search, reportsOf } = network(twoSupernodes, (node) => node < 2)
    simulation.runUntil(1000)
    search(2, 'item 5')
    simulation.runUntil(5000)
    expect(reportsOf('found')).toEqual([{ time: 1040, node: 2, event: 'found', detail: { id: 's', holders: [5] } }])
  })

  test("supernodes don't forward queries to leaves", () => {
    const { simulation, search, reportsOf } = network(twoSupernodes, (node) => node < 2)
    simulation.runUntil(1000)
    search(2, 'nothing')
    simulation.runUntil(5000)
    expect(reportsOf('not-an-index')).toEqual([])
    expect(reportsOf('not-found')).toHaveLength(1)
  })
})

describe('flooding', () => {
  test('finds items within the TTL and misses items beyond it', () => {
    const { simulation, search, reportsOf } = network(ring(12), () => true, { ttl: 3 })
    for (const [i, item] of ['item 3', 'item 4', 'item 9', 'item 8'].entries()) search(0, item, `s${i}`)
    simulation.runUntil(10_000)
    expect(reportsOf('found').map(({ detail }) => [detail.id, detail.holders])).toEqual([
      ['s0', [3]],
      ['s2', [9]],
    ])
    expect(reportsOf('not-found').map(({ detail }) => detail.id)).toEqual(['s1', 's3'])
  })

  test('each node forwards a query only once, so a flood in a ring topology stops after reaching every node', () => {
    const { simulation, search, reportsOf } = network(ring(10), () => true, { ttl: 255 })
    search(0, 'nothing')
    simulation.runUntil(10_000)
    expect(reportsOf('duplicate')).toHaveLength(2)
    // The requester sends to both neighbors, and the other nine nodes each forward once.
    expect(simulation.packets.sent).toBe(2 + 9)
  })

  test('reports one result when a search gets several hits', () => {
    const items = (node: number) => (node === 0 ? [] : ['same'])
    const { simulation, search, reportsOf } = network(ring(6), () => true, { items })
    search(0, 'same')
    simulation.runUntil(10_000)
    expect(reportsOf('found')).toHaveLength(1)
    expect(reportsOf('unwanted')).toHaveLength(4)
  })
})

test('reports and drops malformed messages and unsolicited hits', () => {
  const { simulation, reportsOf } = network(star(3), (node) => node === 0)
  simulation.runUntil(100)
  const malformed: readonly object[] = [
    { type: 'noise' },
    { type: 'announce', items: 'item' },
    { type: 'announce', items: [1] },
    { type: 'query', id: 's', item: 'x', ttl: 0 },
    { type: 'query', id: 's', item: 'x', ttl: 1.5 },
    { type: 'query', id: 7, item: 'x', ttl: 3 },
    { type: 'hit', id: 's', holders: [-1] },
    { type: 'hit', id: 's', holders: [] },
    { type: 'hit', id: 's', holders: Array.from({ length: 101 }, () => 1 as Address) },
  ]
  for (const message of malformed) simulation.inject(1, 0, message as Message)
  simulation.inject(1, 2, { type: 'hit', id: 's', holders: [1] })
  simulation.runUntil(1000)
  expect(reportsOf('malformed')).toHaveLength(malformed.length)
  expect(reportsOf('unwanted')).toHaveLength(1)
})

test('rejects out-of-range options', () => {
  const make = (options: Partial<IndexSearchOptions>) => () =>
    new IndexSearch({} as Host, { items: [], isIndex: true, ...options })
  expect(make({ ttl: 0 })).toThrow('ttl is 0')
  expect(make({ patience: 0 })).toThrow('patience is 0')
  expect(make({ announceInterval: 0 })).toThrow('announceInterval is 0')
})
