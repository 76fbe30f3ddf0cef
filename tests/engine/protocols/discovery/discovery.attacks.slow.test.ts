import { loss, type Address, type Message } from '@peerlab/engine'
import type { DiscoveryPeers } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { isDiscoveryMessage } from '../../../../engine/protocols/discovery/messages.ts'
import {
  bootnodes,
  addressPoisoner,
  discoveryNetwork,
  componentSizesWithout,
  upNodes,
} from '../../../support/discovery.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { plainData } from '../../../support/plain-data.ts'
import { recordReports, recordSent } from '../../../support/reports.ts'

const second = 1000

/** Returns a generator that produces 16 new unassigned addresses per call. */
function fakeAddresses(): () => number[] {
  let next = 1_000_000
  return () => Array.from({ length: 16 }, () => next++)
}

describe('a peer that advertises fake addresses', () => {
  const attackers = [1, 2, 3, 4, 5, 6]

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
})

test('a peer that accepts a connection and then stays silent is disconnected', () => {
  const mute = (host: { send(to: Address, message: { type: 'welcome' }): void }) => ({
    onMessage(from: Address, { type }: Message): void {
      if (type === 'hello') host.send(from, { type: 'welcome' })
    },
  })
  const run = discoveryNetwork({ topology: bootnodes(60, 2), others: new Map([[1, mute]]) })
  const reports = recordReports(run.simulation)
  run.simulation.runUntil(150 * second)
  expect(reports.filter(({ event, detail }) => event === 'connected' && detail['peer'] === 1).length).toBeGreaterThan(
    10,
  )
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
  const sent = recordSent(run.simulation)
  for (let i = 0; i < 100; i++) run.simulation.inject(0, 3, { type: 'get-peers' })
  run.simulation.runUntil(10.5 * second)
  expect(sent.filter(({ from, to, message }) => from === 3 && to === 0 && message.type === 'peers')).toHaveLength(1)
})

test("malformed messages don't change the address table or crash the node", async () => {
  const message = fc.record(
    {
      type: fc.constantFrom('peers', 'full', 'nonsense'),
      peers: fc.oneof(fc.array(fc.oneof(fc.nat(9), plainData), { maxLength: 20 }), plainData),
    },
    { requiredKeys: ['type'] },
  )
  await fc.assert(
    fc.property(fc.array(message, { minLength: 1, maxLength: 6 }), (messages) => {
      const run = discoveryNetwork({ size: 6 })
      run.simulation.runUntil(10 * second)
      const before = [...run.nodes[2]!.known.keys()]
      let malformed = 0
      run.simulation.observe({ onReport: (_time, _node, event) => void (event === 'malformed' && malformed++) })
      const garbage = messages.filter((each) => !isDiscoveryMessage(each, 16))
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
