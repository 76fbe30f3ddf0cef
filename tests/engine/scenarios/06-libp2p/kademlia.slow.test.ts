import { bitcoinRegions2019, findScenario, Run, type ActionInput, type Recorded, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { closestContacts, commonPrefixLength, Kademlia } from '@peerlab/engine/protocols'
import { fullTable, kademliaContacts, keyOf } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { recordSent } from '../../../support/reports.ts'
import { act, finished, statesOf } from '../../../support/scenario-runs.ts'

const spec = (parameters: RunSpec['parameters'] = {}, actions: readonly Recorded<ActionInput>[] = []): RunSpec => ({
  scenario: 'kademlia',
  seed: 7,
  parameters: { geography: 'flat', ...parameters },
  actions,
})

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('kademlia', 7, { geography: 'flat', ...parameters }, actions)

describe("the Kademlia scenario's network", () => {
  const contacts = kademliaContacts(7, 100, 32)

  test("node indexes are assigned in the order of the nodes' Kademlia IDs", () => {
    const shared = contacts.slice(1).map(({ id }, i) => commonPrefixLength(contacts[i]!.id, id))
    const apart = contacts.slice(2).map(({ id }, i) => commonPrefixLength(contacts[i]!.id, id))
    // For three IDs in sorted order, the common prefix of the first and last is the shorter of the two adjacent pairs'
    // common prefixes.
    for (let i = 0; i < apart.length; i++) expect(apart[i]).toBe(Math.min(shared[i]!, shared[i + 1]!))
  })

  test("a full routing table has up to k distinct contacts per bucket, and doesn't contain its owner", () => {
    for (const self of contacts) {
      const known = fullTable(contacts, self.address, 4, 7)
      expect(new Set(known).size).toBe(known.length)
      const inBucket = (list: readonly (typeof self)[]) =>
        Map.groupBy(list, ({ id }) => commonPrefixLength(self.id, id))
      const all = inBucket(contacts.filter((contact) => contact !== self))
      const has = inBucket(known)
      expect(new Set(has.keys())).toEqual(new Set(all.keys()))
      for (const [prefix, members] of all) expect(has.get(prefix)).toHaveLength(Math.min(4, members.length))
    }
  })
})

describe('lookups in the Kademlia scenario', () => {
  test('lookups find the k closest nodes while querying only a fraction of a large network', () => {
    for (const size of [2, 3, 40, 200]) {
      const measures = runWith({ size, lookups: 20 }).world.measures()
      expect(measures).toMatchObject({ correct: 1, done: 20 })
      if (size > 40) expect(measures['asked']).toBeLessThan(size / 4)
    }
  })

  test("lookups take about one more hop in a network 16 times larger, as the scenario's summary claims", () => {
    expect(findScenario('kademlia').summary).toContain('16 times larger takes about one more hop')
    const hops = [64, 256, 1024].map((size) => runWith({ size, lookups: 200 }).world.measures()['hops']!)
    expect(hops).toEqual([...hops].sort((a, b) => a - b))
    expect(Math.abs(hops[2]! - hops[0]! - 1)).toBeLessThan(0.3)
  })

  test('the fraction of lookup queries that go to another region is the same as for randomly chosen peers', () => {
    const { shares } = bitcoinRegions2019
    const chance = 1 - shares.reduce((sum, share) => sum + share * share, 0)
    const { abroad } = runWith({ geography: 'world', size: 500, lookups: 300 }).world.measures()
    expect(abroad).toBeGreaterThan(chance - 0.05)
    expect(abroad).toBeLessThan(chance + 0.05)
  })

  test.each([{ dead: 0.3 }, { liars: 0.3 }, { liars: 0.3, lies: 'garbage' }])(
    'lookups find the live nodes among the k closest with %j',
    (faults) => {
      expect(runWith({ ...faults, lookups: 30 }).world.measures()).toMatchObject({ correct: 1, done: 30 })
    },
  )

  test('lookups succeed when the nodes start with empty tables and bootstrap', () => {
    const joined = { tables: 'join', start: 60_000, size: 60 }
    expect(runWith(joined).world.measures()).toMatchObject({ correct: 1, done: 10 })
  })

  test('lookup metrics are null until the first lookup completes', () => {
    const run = new Run(spec())
    expect(run.world.measures()).toEqual({
      bits: null,
      hops: null,
      correct: null,
      done: 0,
      asked: null,
      messages: 0,
      time: null,
      stretch: null,
      abroad: null,
    })
    expect(run.world.curves(10).measured.points).toEqual([])
  })
})

test('the displayed node states identify the requester, the queried nodes, and the k closest nodes', () => {
  const run = runWith({ lookups: 0, size: 100 }, [act(10, 'lookup', { node: 3, key: 5 })])
  const states = statesOf(run)
  const others = kademliaContacts(7, 100, 32).filter(({ address }) => address !== 3)
  const closest = closestContacts(others, keyOf(7, 5, 32), 8).map(({ address }) => address as number)
  expect(new Set(states.flatMap((state, node) => (state === 'found' ? [node] : [])))).toEqual(new Set(closest))
  expect(states[3]).toBe('asker')
  expect(states.filter((state) => state === 'goal')).toEqual([])
  expect(states.filter((state) => state === 'asked').length).toBeLessThan(10)
})

describe('actions in the Kademlia scenario', () => {
  test('the "find" action makes its recipient send the closest contacts to the node named as the sender', () => {
    const run = new Run(spec({ lookups: 0, size: 30 }, [act(10, 'find', { from: 1, to: 0, key: 9, isNode: true })]))
    const sent = recordSent<{ contacts?: { address: number }[] }>(run.session.simulation)
    run.finish()
    const told = sent.filter(({ from, to, message }) => from === 0 && to === 1 && message.contacts !== undefined)
    expect(told).toHaveLength(1)
    expect(told[0]!.message.contacts!.map(({ address }) => address)).toContain(9)
  })

  test('lookups omit a crashed node and find it again after it restarts', () => {
    const key = { node: 0, key: 20, isNode: true }
    const run = runWith({ lookups: 0, size: 30 }, [
      act(10, 'crash', { node: 20 }),
      act(20, 'lookup', key),
      act(20_000, 'restart', { node: 20 }),
      act(20_010, 'find', { from: 20, to: 0, key: 20, isNode: true }), // Puts node 20 back in node 0's routing table.
      act(30_000, 'lookup', key),
    ])
    const { lookups } = run.world.inspect(0) as { readonly lookups: readonly { readonly found: readonly number[] }[] }
    expect(lookups.map(({ found }) => found[0] === 20)).toEqual([false, true])
    expect(run.world.measures()).toMatchObject({ correct: 1, done: 2 })
  })

  test("with isNode, the lookup action rejects a key that isn't a valid node index, and states the valid range", () => {
    const run = new Run(spec({ size: 30 }))
    expect(() => run.perform('lookup', { node: 0, key: 30, isNode: true })).toThrow(
      'key is 30; with isNode, it must be a node index from 0 to 29',
    )
  })
})

describe('lab code in the Kademlia scenario', () => {
  const substitute = substituteWith(new LocalSubject({ Kademlia }), { class: 'Kademlia' })

  test.each([{ mine: 'all' }, { mine: 'one' }])('completes every lookup correctly with %j', (mine) => {
    const run = new Run(spec({ ...mine, size: 60 }), { substitute })
    run.finish()
    expect(run.world.measures()).toMatchObject({ correct: 1, done: 10 })
  })

  test("the scenario rejects tables=join when it runs a student's code", () => {
    expect(() => new Run(spec({ tables: 'join' }), { substitute })).toThrow(
      'tables is join, but lab code requires tables=full or tables=sparse',
    )
  })
})
