import { loss, type Address, type Message } from '@peerlab/engine'
import type { DiscoveryPeers } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import {
  bootnodes,
  addressPoisoner,
  discoveryNetwork,
  outgoing,
  componentSizesWithout,
  upNodes,
} from '../../../support/discovery.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { plainData } from '../../../support/plain-data.ts'

const second = 1000

/** Returns a generator that produces 16 new unassigned addresses per call. */
function fakeAddresses(): () => number[] {
  let next = 1_000_000
  return () => Array.from({ length: 16 }, () => next++)
}

describe('a peer that advertises fake addresses', () => {
  const attackers = [1, 2, 3, 4, 5, 6]

  test('honest nodes reach their target number of outbound connections even if a peer advertises fake addresses', () => {
    const run = discoveryNetwork({ others: new Map(attackers.map((node) => [node, addressPoisoner(fakeAddresses())])) })
    run.simulation.runUntil(120 * second)
    for (const [node, discovery] of upNodes(run).slice(1)) {
      expect(outgoing(discovery).length, `node ${node}`).toBe(8)
      expect(outgoing(discovery).every((peer) => peer < 60)).toBe(true)
    }
    expect(componentSizesWithout(run, [0, ...attackers])).toEqual([53])
  })

  test("fake addresses reach only the attacker's own peers, because honest nodes never share unverified addresses", () => {
    const run = discoveryNetwork({ others: new Map(attackers.map((node) => [node, addressPoisoner(fakeAddresses())])) })
    let fakeDials = 0
    run.simulation.observe({
      onSend: (_time, from, _to, message) => {
        const { type, peers } = message as DiscoveryPeers
        if ((type === 'peers' || type === 'full') && !attackers.includes(from)) {
          expect(peers.filter((peer) => peer >= 60)).toEqual([])
        }
      },
      onDrop: (_time, _from, to) => void (to < 0 && fakeDials++),
    })
    run.simulation.runUntil(120 * second)
    expect(fakeDials).toBeGreaterThan(100) // Nodes did dial the fake addresses.
  })

  test('an attacker fills at most maxPerSource entries of an address table', () => {
    const run = discoveryNetwork({
      others: new Map([[0, addressPoisoner(fakeAddresses())]]),
      maxKnown: 80,
      dialTimeout: 1e6,
    })
    let maxFakeEntries = 0
    const dials = new Array<number>(60).fill(0)
    run.simulation.observe({
      onDrop: (_time, from) => void dials[from]!++,
      onEvent: () => {
        maxFakeEntries = Math.max(
          maxFakeEntries,
          ...upNodes(run).map(([, { known }]) => [...known.keys()].filter((peer) => peer >= 60).length),
        )
      },
    })
    run.simulation.runUntil(60 * second)
    expect(maxFakeEntries).toBe(10)
    // The attacker holds one of the eight outbound slots, and pending dials occupy the other seven.
    expect(Math.max(...dials)).toBe(7)
  })

  test('an attacker cannot evict verified addresses from a full address table', () => {
    const others = new Map(attackers.map((node) => [node, addressPoisoner(fakeAddresses())]))
    const run = discoveryNetwork({ others, maxKnown: 24, maxPerSource: 24, feelerInterval: 5 * second })
    const verified = (node: number): Address[] =>
      [...run.nodes[node]!.known].flatMap(([address, { isVerified }]) => (isVerified ? [address] : []))
    run.simulation.runUntil(30 * second)
    const before = upNodes(run).map(([node]) => [node, verified(node)] as const)
    run.simulation.runUntil(60 * second)
    for (const [node, addresses] of before) for (const address of addresses) expect(verified(node)).toContain(address)
    expect(upNodes(run).some(([, { known }]) => known.size === 24)).toBe(true)
  })
})

test('a node never dials itself, even if a peer sends the node its own address', () => {
  const run = discoveryNetwork({ size: 10, others: new Map([[0, addressPoisoner(() => [1, 2, 3, 4, 5, 6, 7, 8, 9])]]) })
  const self: number[] = []
  run.simulation.observe({ onSend: (_time, from, to) => void (from === to && self.push(from)) })
  run.simulation.runUntil(30 * second)
  expect(self).toEqual([])
  expect(upNodes(run).every(([, { connections }]) => connections.size === 9)).toBe(true)
})

test('a peer that accepts a connection and then stays silent is disconnected', () => {
  const mute = (host: { send(to: Address, message: { type: 'welcome' }): void }) => ({
    onMessage(from: Address, { type }: Message): void {
      if (type === 'hello') host.send(from, { type: 'welcome' })
    },
  })
  const run = discoveryNetwork({ topology: bootnodes(60, 2), others: new Map([[1, mute]]) })
  let welcomed = 0
  run.simulation.observe({
    onReport: (_time, _node, event, detail) => {
      if (event === 'connected' && (detail as { peer: number }).peer === 1) welcomed++
    },
  })
  run.simulation.runUntil(150 * second)
  expect(welcomed).toBeGreaterThan(10)
  expect(upNodes(run).some(([, { connections }]) => connections.has(1 as Address))).toBe(false)
  expect(componentSizesWithout(run, [1])).toEqual([59])
})

test('addresses in unsolicited "peers" and "full" messages are ignored', () => {
  const run = discoveryNetwork({ size: 10, target: 0 })
  run.simulation.inject(0, 3, { type: 'peers', peers: [1_000_001] })
  run.simulation.inject(0, 3, { type: 'full', peers: [1_000_002] })
  run.simulation.runUntil(second)
  expect(run.nodes[3]!.known.size).toBe(0)
  const connected = discoveryNetwork({ size: 10 })
  connected.simulation.runUntil(10 * second)
  const before = [...connected.nodes[3]!.known.keys()]
  connected.simulation.inject(0, 3, { type: 'peers', peers: [1_000_003] })
  connected.simulation.runUntil(11 * second)
  expect(connected.nodes[3]!.connections.has(0 as Address)).toBe(true)
  expect([...connected.nodes[3]!.known.keys()]).toEqual(before)
})

test('a peer that floods get-peers gets one response per round', () => {
  const run = discoveryNetwork({ size: 10 })
  run.simulation.runUntil(10 * second)
  let answers = 0
  run.simulation.observe({
    onSend: (_time, from, to, { type }) => void (from === 3 && to === 0 && type === 'peers' && answers++),
  })
  for (let i = 0; i < 100; i++) run.simulation.inject(0, 3, { type: 'get-peers' })
  run.simulation.runUntil(10.5 * second)
  expect(answers).toBe(1)
})

test("malformed messages don't change the address table or crash the node", () => {
  const message = fc.record(
    {
      type: fc.constantFrom('peers', 'full', 'nonsense'),
      peers: fc.oneof(fc.array(fc.oneof(fc.nat(9), plainData), { maxLength: 20 }), plainData),
    },
    { requiredKeys: ['type'] },
  )
  const isAddress = (value: unknown): boolean =>
    Number.isInteger(value) && (value as number) >= 0 && (value as number) < 2 ** 48
  const isWellFormed = ({ type, peers }: { type: string; peers?: unknown }): boolean =>
    type !== 'nonsense' && Array.isArray(peers) && peers.length <= 16 && peers.every(isAddress)
  fc.assert(
    fc.property(fc.array(message, { minLength: 1, maxLength: 6 }), (messages) => {
      const run = discoveryNetwork({ size: 6 })
      run.simulation.runUntil(10 * second)
      const before = [...run.nodes[2]!.known.keys()]
      let malformed = 0
      run.simulation.observe({ onReport: (_time, _node, event) => void (event === 'malformed' && malformed++) })
      const garbage = messages.filter((each) => !isWellFormed(each))
      for (const each of garbage) run.simulation.inject(0, 2, each as Message)
      run.simulation.runUntil(10.1 * second)
      expect(malformed).toBe(garbage.length)
      expect([...run.nodes[2]!.known.keys()]).toEqual(before)
      for (const each of messages) run.simulation.inject(0, 2, each as Message)
      run.simulation.runUntil(20 * second)
      expect(run.nodes[2]!.connections.size).toBe(5)
    }),
    cases(100),
  )
})

test('honest nodes stay connected with an attacker present and 20% packet loss', () => {
  const run = discoveryNetwork({ others: new Map([[1, addressPoisoner(fakeAddresses())]]) })
  run.simulation.addRule(loss(0.2))
  run.simulation.runUntil(200 * second)
  expect(componentSizesWithout(run, [0, 1])).toEqual([58])
})
