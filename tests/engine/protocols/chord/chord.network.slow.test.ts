import { deriveStream, drop, loss, pass, star, topologyFromEdges, uniformLatency, type Rule } from '@peerlab/engine'
import { idOf, idToHex, type Id } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { ChordNetwork, type ChordNetworkOptions } from '../../../support/dht.ts'
import type { Report } from '../../../support/reports.ts'

const second = 1000
const minute = 60 * second
const keys = Array.from({ length: 30 }, (_, i) => idOf(`key ${i}`))

function lookup(network: ChordNetwork, from: number, target: Id): Report['detail'] {
  return network.do(from, { type: 'lookup', target }).detail
}

/** Looks up every key from a random node and compares the results with the true owners. */
function expectCorrectLookups(network: ChordNetwork, seed: number): void {
  const random = deriveStream(seed, 'from')
  const found = keys.map((key) => lookup(network, random.pick(network.up).address, key)['owner'])
  expect(found).toEqual(keys.map((key) => network.oracle(key)))
}

/** Asserts that every node has the correct predecessor and successor list. */
function expectRing(network: ChordNetwork, successors: number): void {
  const ring = network.ring.map(({ address }) => address)
  for (const [i, address] of ring.entries()) {
    const { table } = network.nodes[address]!
    const following = [...ring.slice(i + 1), ...ring.slice(0, i)]
    expect(table.successors.map((contact) => contact.address)).toEqual(following.slice(0, successors))
    expect(table.predecessor?.address).toEqual(following.at(-1))
  }
}

function run(network: ChordNetwork, span: number): void {
  network.simulation.runUntil(network.simulation.now + span)
}

/** Builds a network by adding one node every ten seconds. */
function joinSequentially(options: Partial<ChordNetworkOptions> = {}): ChordNetwork {
  const network = new ChordNetwork({ size: 40, latency: uniformLatency(5, 80), ...options })
  for (let node = 1; node < network.contacts.length; node++) network.simulation.crash(node)
  for (let node = 1; node < network.contacts.length; node++) {
    network.simulation.restart(node)
    run(network, 10 * second)
  }
  run(network, 5 * minute)
  return network
}

describe('a Chord ring whose nodes join one at a time', () => {
  const network = joinSequentially()

  test('converges to one ring with full successor lists', () => {
    expectRing(network, 8)
  })

  test('builds the same finger tables as a prefilled ring', () => {
    for (const { address } of network.contacts) {
      const stable = new ChordNetwork({ size: 40, isStable: true }).nodes[address]!.table
      expect(network.nodes[address]!.table.fingers).toEqual(stable.fingers)
    }
  })

  test("a lookup reports the key's owner, hop count, and query count, and a node resolves its own keys locally", () => {
    const target = idOf('x')
    const owner = network.oracle(target)
    expect(lookup(network, owner, target)).toEqual({ target: idToHex(target), owner, hops: 0, asked: 0 })
    const before = network.ring.at(network.ring.findIndex(({ address }) => address === owner) - 1)!.address
    expect(lookup(network, before, target)).toEqual({ target: idToHex(target), owner, hops: 1, asked: 1 })
  })
})

test('nodes that join simultaneously form one ring within (node count + successor list length) stabilization rounds', () => {
  const network = new ChordNetwork({ size: 24, stabilizeInterval: 10 * second })
  run(network, (24 + 8) * 10 * second)
  expectRing(network, 8)
})

test("two nodes form a ring even if only one has the other's address", () => {
  const network = joinSequentially({ size: 2, topology: topologyFromEdges(2, [[1, 0]], { directed: true }) })
  expectRing(network, 1)
  expectCorrectLookups(network, 1)
})

test.each([2, 30])('a node that restarts immediately rejoins a ring of %i nodes within two seconds', (size) => {
  const back = new ChordNetwork({ size, isStable: true, joining: size - 1 })
  const index = back.ring.findIndex(({ address }) => address === size - 1)
  back.simulation.crash(size - 1)
  back.simulation.restart(size - 1)
  run(back, 2 * second)
  const before = back.ring.at(index - 1)!
  const after = back.ring[(index + 1) % size]!
  expect(back.nodes[size - 1]!.table.successors[0]).toEqual(after)
  expect(back.nodes[after.address]!.table.predecessor?.address).toBe(size - 1)
  expect(back.nodes[before.address]!.table.successors[0]?.address).toBe(size - 1)
})

test('a joining node is known to its successor immediately, and to its predecessor after one stabilization round', () => {
  const network = new ChordNetwork({ size: 30, isStable: true, joining: 29 })
  const index = network.ring.findIndex(({ address }) => address === 29)
  const before = network.ring.at(index - 1)!.address
  const after = network.ring[(index + 1) % 30]!.address
  network.simulation.crash(29)
  run(network, 5 * minute)
  expect(network.nodes[after]!.table.predecessor?.address).toBe(before)
  network.simulation.restart(29)
  run(network, second)
  expect(network.nodes[after]!.table.predecessor?.address).toBe(29)
  run(network, 31 * second)
  expect(network.nodes[before]!.table.successors[0]?.address).toBe(29)
})

test('a node keeps its successor list when its successor restarts with an empty table', () => {
  const network = new ChordNetwork({ size: 30, isStable: true, joining: 29 })
  const index = network.ring.findIndex(({ address }) => address === 29)
  const before = network.ring.at(index - 1)!.address
  const list = network.nodes[before]!.table.successors
  network.simulation.addRule({
    name: 'mute',
    judge: ({ from, message }) => (from === 29 && 'requestId' in message ? drop : pass),
  })
  network.simulation.crash(29)
  network.simulation.restart(29)
  run(network, minute)
  expect(network.nodes[29]!.table.successors).toEqual([])
  expect(network.nodes[before]!.table.successors).toEqual(list)
})

test('an isolated node owns every key and retries joining in later stabilization rounds', () => {
  const network = new ChordNetwork({ size: 3, topology: star(3) })
  network.simulation.crash(0)
  run(network, 10 * second)
  expect(lookup(network, 1, keys[0]!)).toMatchObject({ owner: 1, hops: 0 })
  network.simulation.restart(0)
  run(network, 5 * minute)
  expectRing(network, 2)
})

describe('a joining node falls back to its next neighbor', () => {
  const edges: [number, number][] = [
    [3, 0],
    [3, 1],
    [3, 2],
    [2, 1],
  ]
  function joined(breakFirst: (network: ChordNetwork) => void): ChordNetwork {
    const topology = topologyFromEdges(4, edges, { directed: true })
    const network = new ChordNetwork({ size: 4, topology, timeout: second })
    network.simulation.crash(3)
    run(network, 2 * minute)
    breakFirst(network)
    network.simulation.restart(3)
    run(network, 20 * second)
    return network
  }

  test('a joining node tries its next neighbor when the first neighbor is down', () => {
    const network = joined(({ simulation }) => simulation.crash(0))
    run(network, 2 * minute)
    expectRing(network, 2)
  })

  test('a joining node tries its next neighbor when the first neighbor answers pings but not lookups', () => {
    const rule: Rule = {
      name: 'no help',
      judge: ({ to, message }) => (to === 0 && message.type === 'find-successor' ? drop : pass),
    }
    const network = joined(({ simulation }) => void simulation.addRule(rule))
    expect(network.nodes[3]!.table.successors.length).toBeGreaterThan(0)
    expect(network.nodes[3]!.table.successors.map(({ address }) => address)).not.toContain(0)
  })
})

describe.each([1, 2])('after a third of the nodes crash simultaneously (seed %i)', (seed) => {
  const network = new ChordNetwork({ size: 60, seed, isStable: true, latency: uniformLatency(5, 80) })
  const random = deriveStream(seed, 'crash')
  for (let node = 0; node < 60; node++) if (random.chance(1 / 3)) network.simulation.crash(node)

  test('lookups route around the failures before the ring is repaired', () => {
    expectCorrectLookups(network, seed)
  })

  test('the ring repairs itself within five minutes', () => {
    run(network, 5 * minute)
    expectRing(network, 8)
  })

  test('the crashed nodes rejoin the ring when they restart', () => {
    for (let node = 0; node < 60; node++) network.simulation.restart(node)
    run(network, 10 * minute)
    expectRing(network, 8)
    expectCorrectLookups(network, seed)
  })
})

test('a node switches to its third successor within one round when the first two crash', () => {
  const network = new ChordNetwork({ size: 20, isStable: true, timeout: second })
  const ring = network.ring
  for (const { address } of ring.slice(1, 3)) network.simulation.crash(address)
  // Each dead successor costs two timeouts.
  run(network, 30 * second + 4 * second)
  expect(network.nodes[ring[0]!.address]!.table.successors[0]).toEqual(ring[3])
})

test("a node takes over a crashed predecessor's keys and looks them up without sending a request to itself", () => {
  const network = new ChordNetwork({ size: 20, isStable: true })
  const heir = network.ring[5]!
  const dead = network.ring[4]!
  network.simulation.crash(dead.address)
  let toItself = 0
  network.simulation.observe({ onSend: (_time, from, to) => void (from === to && toItself++) })
  expect(lookup(network, heir.address, dead.id)['owner']).toBe(heir.address)
  expect(toItself).toBe(0)
})

test("the ring recovers through a finger when a node's entire successor list crashes", () => {
  const network = new ChordNetwork({ size: 40, isStable: true, successors: 3, stabilizeInterval: 10 * second })
  for (const { address } of network.ring.slice(10, 13)) network.simulation.crash(address)
  run(network, 10 * minute)
  expectRing(network, 3)
})

test('a lookup reports a null owner when every candidate is down', () => {
  const network = new ChordNetwork({ size: 12, isStable: true, successors: 2 })
  const [asker, ...others] = network.ring
  for (const { address } of others) network.simulation.crash(address)
  const { detail } = network.do(asker!.address, { type: 'lookup', target: others[4]!.id })
  expect(detail).toMatchObject({ owner: null, hops: 0 })
  expect(detail['asked']).toBeGreaterThan(0)
})

test('retries let lookups and stabilization succeed with 10% packet loss', () => {
  const network = new ChordNetwork({ size: 40, isStable: true, attempts: 8, timeout: 200 })
  network.simulation.addRule(loss(0.1))
  expectCorrectLookups(network, 1)
  run(network, 5 * minute)
  expectRing(network, 8)
})

test('a lookup throws when the target ID has the wrong length', () => {
  const network = new ChordNetwork({ size: 2 })
  expect(() => lookup(network, 0, idOf('x', 20))).toThrow('Invalid target: 20 bytes. Use a 32-byte ID')
})
