import { complete, deriveStream, loss, topologyFromEdges, uniformLatency, type Message } from '@peerlab/engine'
import { closestContacts, commonPrefixLength, idOf, idToHex, type Contact } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { KademliaNetwork, type KademliaNetworkOptions } from '../../../support/dht.ts'
import type { Report } from '../../../support/reports.ts'
import { recordSent } from '../../../support/reports.ts'

const minute = 60_000
const keys = (count: number): string[] => Array.from({ length: count }, (_, i) => `key ${i}`)

/** Returns a network whose nodes have bootstrapped and refreshed their routing tables once or twice. */
function settled(options: Partial<KademliaNetworkOptions> = {}): KademliaNetwork {
  const network = new KademliaNetwork({ size: 60, latency: uniformLatency(5, 80), ...options })
  network.simulation.runUntil(21 * minute)
  return network
}

function crashSome(network: KademliaNetwork, share: number, seed: number): void {
  const random = deriveStream(seed, 'crash')
  for (const { address } of network.contacts) if (random.chance(share)) network.simulation.crash(address)
}

/** Runs lookups from random nodes and compares their results with the true k closest live nodes. */
function expectCorrectLookups(network: KademliaNetwork, seed: number, k = 8): void {
  const random = deriveStream(seed, 'from')
  for (const key of keys(25)) {
    const from = random.pick(network.up).address
    const target = idOf(key)
    expect(closest(network.do(from, { type: 'lookup', target })), key).toEqual(network.oracle(from, target, k))
  }
}

function closest({ detail }: Report): number[] {
  return detail['closest'] as number[]
}

describe('Kademlia nodes that bootstrap from a single address', () => {
  const network = settled()

  test('bootstrapped nodes have a contact in every bucket whose range contains a node', () => {
    for (const { id, address } of network.contacts) {
      const inhabited = network.contacts
        .map((other) => commonPrefixLength(id, other.id))
        .filter((length) => length < 256)
      const { table } = network.nodes[address]!
      const empty = [...new Set(inhabited)].filter((length) => table.bucket(length).length === 0)
      expect(empty, `node ${address}`).toEqual([])
    }
  })

  test("nodes report a lookup's result, query count, and hop count", () => {
    const { detail } = network.do(7, { type: 'lookup', target: idOf('x') })
    expect(detail).toEqual({
      target: idToHex(idOf('x')),
      closest: network.oracle(7, idOf('x'), 8),
      asked: expect.any(Number),
      hops: expect.any(Number),
    })
    expect(detail['asked']).toBeGreaterThanOrEqual(8)
    expect(detail['asked']).toBeLessThan(25)
    expect(detail['hops']).toBeGreaterThanOrEqual(1)
  })

  test('nodes report each lookup exactly once', () => {
    network.simulation.runUntil(network.simulation.now + minute)
    const before = network.events('lookup').length
    network.do(7, { type: 'lookup', target: idOf('y') })
    network.simulation.runUntil(network.simulation.now + minute)
    expect(network.events('lookup')).toHaveLength(before + 1)
  })
})

test.each([
  ["with the paper's alpha", { alpha: 3 }],
  ['with one query at a time', { alpha: 1 }],
  ['when full buckets always ping their oldest contact', { questionableAfter: 0 }],
  ["with libp2p's k", { k: 20, size: 30 }],
])('lookups find the k closest nodes %s', (_, options: Partial<KademliaNetworkOptions>) => {
  const network = settled({ size: 40, ...options })
  expectCorrectLookups(network, 2, options.k)
})

describe.each([1, 2])('after a third of the Kademlia nodes crash (seed %i)', (seed) => {
  const network = settled({ seed })
  crashSome(network, 1 / 3, seed)

  // Responses are limited to k contacts, and dead nodes take up some of those slots until they're evicted.
  test('right after the crash, lookups find the surviving nodes among the original k closest', () => {
    for (const key of keys(25)) {
      const target = idOf(key)
      const from = network.oracle(-1, target, 100).at(-1)!
      const before = closestContacts(network.contacts, target, 8).map(({ address }) => address)
      const found = closest(network.do(from, { type: 'lookup', target }))
      expect(found).toEqual(expect.arrayContaining(before.filter((address) => network.simulation.isUp(address))))
      expect(found.filter((address) => !network.simulation.isUp(address))).toEqual([])
    }
  })

  test('lookups find the k closest live nodes after the routing tables are refreshed', () => {
    network.simulation.runUntil(network.simulation.now + 21 * minute)
    expectCorrectLookups(network, seed)
  })
})

test('retries let lookups succeed with 10% packet loss', () => {
  const network = settled({ attempts: 8, timeout: 200 })
  network.simulation.addRule(loss(0.1))
  expectCorrectLookups(network, 4)
})

test('a node with one contact and no neighbors discovers the network through that contact', () => {
  const contacts = settled({ size: 30 }).contacts.slice(0, 1)
  const network = new KademliaNetwork({ size: 30, topology: topologyFromEdges(30, []), contacts })
  network.simulation.runUntil(minute)
  expectCorrectLookups(network, 5)
})

test('a node bootstraps from at most k neighbors and lookups still succeed', () => {
  const network = new KademliaNetwork({ size: 40, topology: complete(40), refreshInterval: 0 })
  let first = 0
  network.simulation.observe({ onSend: (time, from) => void (time === 0 && from === 0 && first++) })
  network.simulation.crash(0)
  network.simulation.restart(0)
  expect(first).toBe(8)
  network.simulation.run()
  expectCorrectLookups(network, 6)
})

test('a restarted node adds peers to its routing table when they respond, even if they never query the node', () => {
  const network = new KademliaNetwork({ size: 8, refreshInterval: 0 })
  network.simulation.runUntil(minute)
  network.simulation.crash(5)
  network.simulation.restart(5)
  const sent = recordSent(network.simulation)
  network.simulation.runUntil(2 * minute)
  expect(sent.filter(({ to, message }) => to === 5 && 'requestId' in message)).toEqual([])
  expect(new Set(network.nodes[5]!.table.contacts.map(({ address }) => address))).toEqual(
    new Set([0, 1, 2, 3, 4, 6, 7]),
  )
})

test('a node that fails to bootstrap retries at the next refresh', () => {
  const bootstrapLinks = Array.from({ length: 9 }, (_, i) => [i + 1, 0] as const)
  const network = new KademliaNetwork({ size: 10, topology: topologyFromEdges(10, bootstrapLinks, { directed: true }) })
  network.simulation.crash(0)
  network.simulation.runUntil(minute)
  const { detail } = network.do(5, { type: 'lookup', target: idOf('x') })
  expect(detail).toMatchObject({ closest: [], asked: 0, hops: 0 })
  network.simulation.restart(0)
  network.simulation.runUntil(21 * minute)
  expect(closest(network.do(5, { type: 'lookup', target: idOf('x') }))).toEqual(network.oracle(5, idOf('x'), 8))
})

/**
 * Runs until the given time and returns the prefix lengths of node 3's lookup targets. Node 3's own ID counts as 256.
 */
function depths(network: KademliaNetwork, until: number): Set<number> {
  const sent = recordSent<Message & { target: Uint8Array }>(network.simulation)
  network.simulation.runUntil(until)
  const queries = sent.filter(({ from, message }) => from === 3 && message.type === 'find-node')
  return new Set(queries.map(({ message }) => commonPrefixLength(network.contacts[3]!.id, message.target)))
}

test("a routing table refresh looks up the node's own ID, and an ID in each bucket that had no lookup since the last refresh", () => {
  const network = settled()
  const { depth } = network.nodes[3]!.table
  const all = [...Array.from({ length: depth }, (_, length) => length), 256]
  expect([...depths(network, 31 * minute)].sort((a, b) => a - b)).toEqual(all)
  // Node 3 refreshes every ten minutes, and this lookup falls between two refreshes.
  const far = network.contacts.find(({ id }) => commonPrefixLength(id, network.contacts[3]!.id) === 0)!
  network.do(3, { type: 'lookup', target: far.id })
  expect([...depths(network, 41 * minute)].sort((a, b) => a - b)).toEqual(all.slice(1))
  expect([...depths(network, 51 * minute)].sort((a, b) => a - b)).toEqual(all)
})

test('a response excludes the requester and still contains k contacts', () => {
  const network = new KademliaNetwork({ size: 20, refreshInterval: 0 })
  network.simulation.run()
  const { id } = network.contacts[4]!
  const sent = recordSent<{ contacts?: Contact[] }>(network.simulation)
  expect(network.nodes[0]!.table.contacts.map(({ address }) => address)).toContain(4)
  network.simulation.inject(4, 0, { type: 'find-node', requestId: 1, sender: id, target: id })
  network.simulation.run()
  const response = sent.find(({ from }) => from === 0)!.message.contacts!.map(({ address }) => address)
  expect(response).toHaveLength(8)
  expect(response).not.toContain(4)
})

test('the network goes idle when refreshes are disabled', () => {
  const network = new KademliaNetwork({ size: 60, k: 2, refreshInterval: 0, questionableAfter: 0 })
  expect(network.simulation.run({ maxEvents: 200_000 })).toBe('idle')
})

test("a find-node request adds its sender to the routing table, but a ping doesn't", () => {
  const network = new KademliaNetwork({ size: 3, topology: topologyFromEdges(3, []), refreshInterval: 0 })
  const [, one, two] = network.contacts
  network.simulation.inject(1, 0, { type: 'ping', requestId: 1, sender: one!.id })
  network.simulation.inject(2, 0, { type: 'find-node', requestId: 1, sender: two!.id, target: two!.id })
  network.simulation.run()
  expect(network.nodes[0]!.table.contacts).toEqual([two])
})

describe('a full k-bucket', () => {
  /** Creates isolated nodes with k = 1, and picks two that belong in the same bucket of node 0. */
  function contestedBucket() {
    const network = new KademliaNetwork({
      size: 10,
      k: 1,
      topology: topologyFromEdges(10, []),
      refreshInterval: 0,
      questionableAfter: 0,
      timeout: 500,
      attempts: 2,
    })
    const self = network.contacts[0]!.id
    const [first, second] = network.contacts.filter(({ id }) => commonPrefixLength(self, id) === 0)
    const meet = (node: number): void => {
      const { id } = network.contacts[node]!
      network.simulation.inject(node, 0, { type: 'find-node', requestId: node, sender: id, target: id })
      network.simulation.run()
    }
    return { network, first: first!.address, second: second!.address, meet }
  }
  const known = (network: KademliaNetwork): number[] => network.nodes[0]!.table.contacts.map(({ address }) => address)

  test('a full bucket pings its oldest contact, and keeps it only for as long as it responds', () => {
    const { network, first, second, meet } = contestedBucket()
    const pings: [number, number][] = []
    network.simulation.observe({ onSend: (_t, from, to, { type }) => type === 'ping' && pings.push([from, to]) })
    meet(first)
    expect(pings).toEqual([])
    expect(known(network)).toEqual([first])
    meet(second)
    expect(pings).toEqual([[0, first]])
    expect(known(network)).toEqual([first])
    network.simulation.crash(first)
    meet(second)
    expect(known(network)).toEqual([second])
  })

  test('a full bucket sends only one ping, even if more new nodes send requests before the ping is answered', () => {
    const { network, first, second } = contestedBucket()
    const send = (node: number, requestId: number): void => {
      const { id } = network.contacts[node]!
      network.simulation.inject(node, 0, { type: 'find-node', requestId, sender: id, target: id })
    }
    send(first, 0)
    network.simulation.run()
    for (let i = 1; i < 10; i++) send(second, i)
    let pings = 0
    network.simulation.observe({ onSend: (_t, _from, _to, { type }) => void (type === 'ping' && pings++) })
    network.simulation.run()
    expect(pings).toBe(1)
  })
})

test.each([
  [{ k: 101 }, 'k is 101; it must be an integer from 1 to 100'],
  [{ alpha: 0 }, 'alpha is 0'],
  [{ resiliency: 0 }, 'resiliency is 0'],
  [{ refreshInterval: -1 }, 'refreshInterval is -1'],
  [{ expiry: -1 }, 'expiry is -1'],
  [{ republishInterval: 0 }, 'republishInterval is 0'],
  [{ maxRecords: -1 }, 'maxRecords is -1'],
  [{ timeout: 0 }, 'timeout is 0'],
])('the Kademlia constructor rejects the options %j', (options: Partial<KademliaNetworkOptions>, message) => {
  expect(() => new KademliaNetwork({ size: 2, ...options })).toThrow(message)
})

test('a lookup throws when the target ID has the wrong length', () => {
  const network = new KademliaNetwork({ size: 2 })
  expect(() => network.do(0, { type: 'lookup', target: idOf('x', 20) })).toThrow(
    'Invalid target: 20 bytes. Use a 32-byte ID, such as idOf(name, 32).',
  )
})
