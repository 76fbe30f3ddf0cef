/** Tests the replication protocol without churn. */
import { complete, loss, Simulation, uniformLatency, type Host, type Message } from '@peerlab/engine'
import { objectSurvival } from '@peerlab/engine/measures'
import { Replication, type ReplicationOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { startNetwork, type Network } from '../../support/network.ts'

const interval = 1000

function network(seed: number, size: number, options: Partial<ReplicationOptions> = {}) {
  const create = (host: Host) => new Replication(host, { copies: 3, repairInterval: interval, timeout: 50, ...options })
  return startNetwork(create, { seed, topology: complete(size), latency: uniformLatency(1, 20) })
}

const put = (simulation: Simulation, node: number, id: string): void =>
  void simulation.command(node, { type: 'put', id })

const holdersOf = ({ nodes, simulation }: Network<Replication>, id: string): number[] =>
  nodes.flatMap((node, at) => (simulation.isUp(at) && node.objects.has(id) ? [at] : []))

describe('Replication', () => {
  test('creates exactly the requested number of replicas, or one per node in a small network', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 2, max: 12 }), fc.integer({ min: 1, max: 6 }), (seed, size, copies) => {
        const net = network(seed, size, { copies })
        put(net.simulation, seed % size, 'a')
        net.simulation.runUntil(20 * interval)
        const holders = holdersOf(net, 'a')
        expect(holders).toHaveLength(Math.min(copies, size))
        for (const holder of holders) {
          expect([...net.nodes[holder]!.objects.get('a')!].sort((x, y) => x - y)).toEqual(holders)
        }
      }),
      cases(30),
    )
  })

  test('repair restores all replicas if one node with a replica survives, but not if all such nodes crash', () => {
    for (let seed = 0; seed < 20; seed++) {
      for (const isOneLeft of [true, false]) {
        const net = network(seed, 10)
        put(net.simulation, 0, 'a')
        net.simulation.runUntil(500)
        const holders = holdersOf(net, 'a')
        expect(holders).toHaveLength(3)
        for (const holder of isOneLeft ? holders.slice(1) : holders) net.simulation.crash(holder)
        net.simulation.runUntil(5 * interval)
        expect(holdersOf(net, 'a')).toHaveLength(isOneLeft ? 3 : 0)
      }
    }
  })

  test('a node can check the replicas of more than 1,000 objects without sending a malformed message', () => {
    const net = network(1, 2, { copies: 2 })
    for (let i = 0; i < 1001; i++) put(net.simulation, 0, `o${i}`)
    net.simulation.runUntil(5 * interval)
    expect(new Set(net.reports.map(({ event }) => event))).toEqual(new Set(['stored']))
    expect(net.nodes.map(({ objects }) => objects.size)).toEqual([1001, 1001])
  })

  test('never repairs when repairInterval is 0', () => {
    const net = network(1, 10, { repairInterval: 0 })
    put(net.simulation, 0, 'a')
    net.simulation.runUntil(500)
    net.simulation.crash(0)
    net.simulation.runUntil(50 * interval)
    expect(holdersOf(net, 'a')).toHaveLength(2)
    expect(net.simulation.nextTime).toBe(Infinity)
  })

  test('eventually creates all replicas despite 10% packet loss', () => {
    const net = network(4, 10)
    net.simulation.addRule(loss(0.1))
    for (let i = 0; i < 10; i++) put(net.simulation, i, `o${i}`)
    net.simulation.runUntil(30 * interval)
    for (let i = 0; i < 10; i++) expect(holdersOf(net, `o${i}`).length).toBeGreaterThanOrEqual(3)
  })

  test('a node loses its replicas when it restarts', () => {
    const net = network(4, 10, { repairInterval: 0 })
    put(net.simulation, 0, 'a')
    net.simulation.runUntil(500)
    net.simulation.crash(0)
    net.simulation.restart(0)
    expect(net.nodes[0]!.objects.size).toBe(0)
  })
})

test.each([
  { type: 'noise' },
  { type: 'check', ids: ['a'] },
  { type: 'check', requestId: 1, ids: 'a' },
  { type: 'check', requestId: 1, ids: [1] },
  { type: 'store', requestId: 1, id: 'a' },
  { type: 'store', requestId: 1, id: 7, holders: [] },
  { type: 'store', requestId: 1, id: 'a'.repeat(257), holders: [] },
  { type: 'store', requestId: 1, id: 'a', holders: [-1] },
  { type: 'store', requestId: -1, id: 'a', holders: [] },
])('Replication drops and reports the malformed message %j', (message) => {
  const { simulation, nodes, reports } = network(1, 3)
  simulation.inject(1, 0, message as unknown as Message)
  simulation.runUntil(100)
  expect(reports.map(({ event }) => event)).toEqual(['malformed'])
  expect(nodes[0]!.objects.size).toBe(0)
})

describe('objectSurvival', () => {
  test('an object with one replica is as likely to survive as its node is to stay online, regardless of the repair interval', () => {
    for (const interval of [0, 1, 7]) {
      expect(objectSurvival({ copies: 1, session: 10, interval }, 14)).toBeCloseTo(Math.exp(-1.4), 12)
    }
    expect(objectSurvival({ copies: 1, session: 10, interval: 1 }, 0)).toBe(1)
  })

  test('objectSurvival() rejects an invalid replica count, session length, or time with an error that includes the value', () => {
    expect(() => objectSurvival({ copies: 0, session: 1, interval: 1 }, 1)).toThrow('copies is 0')
    expect(() => objectSurvival({ copies: 1, session: 0, interval: 1 }, 1)).toThrow('session is 0')
    expect(() => objectSurvival({ copies: 1, session: 1, interval: 1 }, -1)).toThrow('time is -1')
  })
})
