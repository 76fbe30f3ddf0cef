/** Tests random walks on networks that are small enough to count every packet. */
import { ring, type Host, type Message, type Topology } from '@peerlab/engine'
import { RandomWalk, type RandomWalkOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { line } from '../../support/graphs.ts'
import { startNetwork } from '../../support/network.ts'
import { recordSent } from '../../support/reports.ts'

/** Starts a network with 10 ms links, in which node i shares `item i`. */
function network(topology: Topology, options: Partial<RandomWalkOptions> = {}, seed = 1) {
  const create = (host: Host, node: number) => new RandomWalk(host, { items: [`item ${node}`], ...options })
  const { simulation, reports } = startNetwork(create, { seed, topology })
  const sent = recordSent(simulation)
  const search = (node: number, item: string, id = 's'): void =>
    void simulation.command(node, { type: 'search', id, item })
  const count = (type: string): number => sent.filter(({ message }) => message.type === type).length
  return { simulation, reports, search, count }
}

test('a random walk continues until it finds the item, and the result goes directly to the requester', () => {
  const { simulation, reports, search, count } = network(line(7), { walkers: 1, checkEvery: 1000 })
  search(0, 'item 5')
  simulation.run()
  expect(reports).toEqual([{ time: 60, node: 0, event: 'found', detail: { id: 's', holders: [5] } }])
  expect(count('walk')).toBe(5)
  expect(count('hit')).toBe(1)
  expect(count('check')).toBe(0)
})

test('after a search succeeds, the remaining random walks stop at their next check-in with the requester', () => {
  const { simulation, reports, search, count } = network(ring(100), { walkers: 20, ttl: 1000, checkEvery: 4 })
  search(0, 'item 1')
  simulation.run()
  expect(reports.filter(({ event }) => event === 'found')).toHaveLength(1)
  // The item is found on step 1, so walkers that went the other way stop when they check back with the requester on
  // step 4.
  expect(count('go-on')).toBe(0)
  expect(count('walk')).toBeLessThanOrEqual(20 * 4)
})

test('a search for a nonexistent item times out after the walkers stop checking back', () => {
  const { simulation, reports, search, count } = network(ring(10), { walkers: 2, ttl: 12, patience: 100 })
  search(0, 'nothing')
  simulation.run()
  expect(count('walk')).toBe(2 * 12)
  expect(reports.map(({ event }) => event)).toEqual(['given-up', 'given-up', 'not-found'])
  expect(reports.at(-1)!.time).toBe(210) // The last check arrives at 110 ms, after eight steps and one earlier check.
})

test('finds an item by a single keyword', () => {
  const { simulation, reports, search } = network(line(20), { walkers: 1 })
  search(0, '1')
  simulation.run()
  expect(reports[0]!.detail.holders).toEqual([1])
})

describe('path replication', () => {
  test('path replication routes the result back along the walk and leaves a replica on every node of the path', () => {
    const { simulation, reports, search, count } = network(line(7), { walkers: 1, copying: 1 })
    search(0, 'item 5')
    simulation.run()
    const copied = reports.filter(({ event }) => event === 'copied')
    expect(copied.map(({ node }) => node)).toEqual([4, 3, 2, 1, 0])
    expect(count('hit')).toBe(5)
    search(2, 'item 5', 'again')
    expect(reports.at(-1)).toMatchObject({ event: 'found', node: 2, detail: { holders: [2] } })
  })

  test('a node evicts its oldest replica to make room, but never evicts a permanent item', () => {
    const { simulation, reports, search } = network(line(4), { walkers: 1, copying: 1, room: 1 })
    for (const item of ['item 0', 'item 2', 'item 3']) {
      search(1, item, item)
      simulation.run()
    }
    expect(reports.filter(({ node, event }) => node === 1 && event === 'copied').map(({ detail }) => detail)).toEqual([
      { item: 'item 0', dropped: null },
      { item: 'item 2', dropped: 'item 0' },
      { item: 'item 3', dropped: 'item 2' },
    ])
    const full = network(line(4), { walkers: 1, copying: 1, room: 0 })
    full.search(1, 'item 3')
    full.simulation.run()
    expect(full.reports.map(({ event }) => event)).toEqual(['found'])
  })

  test('a search reports its result exactly once, even if its random walks loop or cross each other', () => {
    for (let seed = 0; seed < 20; seed++) {
      const { simulation, reports, search } = network(ring(12, 4), { walkers: 3, copying: 0.5 }, seed)
      search(0, 'item 6')
      simulation.run()
      expect(reports.filter(({ event }) => event === 'found')).toHaveLength(1)
    }
  })
})

test('reports and drops malformed messages and unsolicited hits', () => {
  const { simulation, reports } = network(line(3))
  const walker = { id: 's', item: 'x', steps: 1 }
  const malformed: readonly object[] = [
    { type: 'noise', ...walker },
    { type: 'walk', ...walker },
    { type: 'walk', ...walker, asker: -1 },
    { type: 'check', ...walker, steps: 0 },
    { type: 'go-on', ...walker, steps: '1' },
    { type: 'check', ...walker, id: 7 },
    { type: 'hit', id: 's', item: 'x', holders: [] },
    { type: 'hit', id: 's', item: 'x', holders: ['a'] },
  ]
  for (const message of malformed) simulation.inject(1, 0, message as Message)
  simulation.inject(1, 2, { type: 'hit', id: 's', item: 'x', holders: [1] })
  simulation.run()
  expect(reports.filter(({ event }) => event === 'malformed')).toHaveLength(malformed.length)
  expect(reports.filter(({ event }) => event === 'unwanted')).toHaveLength(1)
})

test('rejects out-of-range options', () => {
  const make = (options: Partial<RandomWalkOptions>) => () => new RandomWalk({} as Host, { items: [], ...options })
  expect(make({ walkers: 0 })).toThrow('walkers is 0')
  expect(make({ ttl: 0 })).toThrow('ttl is 0')
  expect(make({ copying: 2 })).toThrow('copying is 2')
  expect(make({ copies: ['a', 'b'] })).toThrow('room is 1')
})
