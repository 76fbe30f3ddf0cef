import { duplication, loss, partition, uniformLatency } from '@peerlab/engine'
import type { DiscoveryPeers } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import {
  discoveryNetwork,
  outgoing,
  componentSizesWithout,
  upNodes,
  type DiscoveryNetwork,
} from '../../../support/discovery.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { recordReports, recordSent } from '../../../support/reports.ts'
import { summarize } from '../../../support/statistics.ts'

const second = 1000

const outboundCounts = (run: DiscoveryNetwork): number[] =>
  upNodes(run).map(([, discovery]) => outgoing(discovery).length)

describe('starting from one bootnode', () => {
  test('nodes connect despite packet loss, duplication, and reordering', () => {
    const run = discoveryNetwork({ latency: uniformLatency(10, 400) })
    run.simulation.addRule(loss(0.2))
    run.simulation.addRule(duplication(0.2))
    run.simulation.runUntil(60 * second)
    expect(summarize(outboundCounts(run).slice(1)).mean).toBe(8)
    expect(componentSizesWithout(run, [0])).toEqual([59])
  })

  test('nodes connect through the addresses that a bootnode suggests when it has no free slots', () => {
    const run = discoveryNetwork({ limit: 10, target: 4 })
    const refused: number[] = []
    run.simulation.observe({
      onSend: (_time, from, to, { type }) => void (type === 'full' && from === 0 && refused.push(to)),
    })
    run.simulation.runUntil(20 * second)
    expect(run.nodes[0]!.connections.size).toBe(10)
    expect(refused.length).toBeGreaterThan(20)
    // A rejection still proves that the bootnode is online.
    const bootnode = run.simulation.addresses.addressOf(0)
    expect(refused.every((node) => run.nodes[node]!.known.get(bootnode)?.isVerified)).toBe(true)
    expect(Math.min(...outboundCounts(run).slice(1))).toBe(4)
  })

  test('every connection is recorded by both of its nodes, and at least one of the two dialed the other', () => {
    const run = discoveryNetwork()
    run.simulation.runUntil(10 * second)
    for (const [node, { connections }] of upNodes(run)) {
      for (const [peer, { isOutgoing }] of connections) {
        const back = run.nodes[peer]!.connections.get(run.simulation.addresses.addressOf(node))
        expect(back, `${node} and ${peer}`).toBeDefined()
        expect(isOutgoing || back!.isOutgoing).toBe(true)
      }
    }
  })

  test('a node knows more addresses than it has connections, and some of those addresses are unverified', () => {
    const run = discoveryNetwork()
    run.simulation.runUntil(10 * second)
    for (const [, { known, connections }] of upNodes(run).slice(1)) {
      expect(known.size).toBeGreaterThan(connections.size)
      expect([...known.values()].some(({ isVerified }) => !isVerified)).toBe(true)
      expect([...connections.keys()].every((peer) => known.has(peer))).toBe(true)
    }
  })

  test('an idle connection is kept open by exchanging a ping and a pong three times per idle timeout', () => {
    const run = discoveryNetwork({ feelerInterval: 1e9 })
    run.simulation.runUntil(10 * second)
    const ends = upNodes(run).reduce((sum, [, { connections }]) => sum + connections.size, 0)
    const sent = recordSent(run.simulation)
    run.simulation.runUntil(310 * second)
    const packets = sent.filter(({ message }) => message.type === 'ping' || message.type === 'pong').length
    // One or both ends of a connection send pings. The round timer stretches the 10-second ping interval to at most 11
    // seconds.
    expect(packets / (ends / 2)).toBeGreaterThan(2 * 27)
    expect(packets / (ends / 2)).toBeLessThan(4 * 30)
    expect(upNodes(run).reduce((sum, [, { connections }]) => sum + connections.size, 0)).toBe(ends)
  })
})

test('address and connection limits hold after every event, and no node connects to itself', async () => {
  await fc.assert(
    fc.property(
      fc.record({
        seed: fc.nat(),
        target: fc.nat(6),
        spare: fc.integer({ min: 0, max: 5 }),
        maxKnown: fc.integer({ min: 8, max: 20 }),
        maxShared: fc.integer({ min: 1, max: 10 }),
        lost: fc.double({ min: 0, max: 0.3, noNaN: true }),
      }),
      ({ lost, spare, ...options }) => {
        const limit = options.target + spare
        const run = discoveryNetwork({ size: 20, ...options, limit, silence: 5 * second, feelerInterval: 3 * second })
        run.simulation.addRule(loss(lost))
        run.simulation.observe({
          onEvent: (_number, _time, _kind, node) => {
            if (!run.simulation.isUp(node)) return
            const { known, connections } = run.nodes[node]!
            const own = run.simulation.addresses.addressOf(node)
            if (
              connections.size > limit ||
              known.size > options.maxKnown ||
              outgoing(run.nodes[node]!).length > options.target
            )
              throw new Error(
                `node ${node} exceeds a limit with ${connections.size} connections and ${known.size} addresses`,
              )
            if (connections.has(own) || known.has(own)) throw new Error(`node ${node} stored its own address`)
          },
          onSend: (_time, from, _to, message) => {
            const { type, peers } = message as DiscoveryPeers
            if (type !== 'peers' && type !== 'full') return
            if (peers.length > options.maxShared || new Set(peers).size < peers.length)
              throw new Error(`node ${from} sent too many or duplicate addresses: ${peers.join()}`)
          },
        })
        run.simulation.runUntil(20 * second)
        run.simulation.crash(3)
        run.simulation.runUntil(40 * second)
        run.simulation.restart(3)
        run.simulation.runUntil(50 * second)
      },
    ),
    cases(20),
  )
})

describe('when the bootnode crashes', () => {
  test('if the bootnode crashes before any node has joined, no node can join until the bootnode restarts', () => {
    const run = discoveryNetwork()
    run.simulation.crash(0)
    run.simulation.runUntil(60 * second)
    expect(run.nodes.slice(1).every(({ connections }) => connections.size === 0)).toBe(true)
    run.simulation.restart(0)
    run.simulation.runUntil(80 * second)
    expect(outboundCounts(run).slice(1)).toEqual(Array<number>(59).fill(8))
  })

  test('a restarted node rejoins through its saved addresses', () => {
    const run = discoveryNetwork()
    run.simulation.runUntil(10 * second)
    run.simulation.crash(0)
    run.simulation.crash(7)
    run.simulation.runUntil(60 * second)
    run.simulation.restart(7)
    expect(run.nodes[7]!.known.size).toBeGreaterThan(8)
    expect([...run.nodes[7]!.known.values()].some(({ isVerified }) => isVerified)).toBe(false)
    run.simulation.runUntil(80 * second)
    expect(outgoing(run.nodes[7]!).length).toBe(8)
  })
})

describe('dead peers', () => {
  test('dead peers are disconnected after the idle timeout and replaced', () => {
    const run = discoveryNetwork()
    run.simulation.runUntil(10 * second)
    for (let node = 1; node < 30; node++) run.simulation.crash(node)
    run.simulation.runUntil(30 * second)
    expect(
      upNodes(run).some(([, { connections }]) => [...connections.keys()].some((peer) => peer > 0 && peer < 30)),
    ).toBe(true)
    run.simulation.runUntil(200 * second)
    for (const [node, { connections }] of upNodes(run)) {
      expect(
        [...connections.keys()].every((peer) => run.simulation.isUp(peer)),
        `node ${node}`,
      ).toBe(true)
    }
    expect(outboundCounts(run).slice(1)).toEqual(Array<number>(30).fill(8))
    expect(componentSizesWithout(run, [0])).toEqual([30])
  })

  test('a verified peer that has died is evicted from the table after three failures', () => {
    const run = discoveryNetwork({ size: 12, target: 11, silence: 5 * second, dialTimeout: second })
    run.simulation.runUntil(10 * second)
    expect(run.nodes[5]!.known.has(run.simulation.addresses.addressOf(7))).toBe(true)
    const lost = run.simulation.addresses.addressOf(7)
    const left: unknown[] = []
    const times: number[] = []
    run.simulation.crash(7)
    run.simulation.observe({
      onReport: (time, node, event, detail) => {
        const { peer, reason } = detail as { peer?: number; reason?: string }
        if (node !== 5 || peer !== 7) return
        times.push(time)
        if (event === 'disconnected') left.push(reason)
        if (event === 'no-answer') left.push(run.nodes[5]!.known.get(lost)?.isVerified)
      },
    })
    run.simulation.runUntil(60 * second)
    // The idle timeout counts as the first failure. Other peers may share the address again, but it's then stored as
    // unverified.
    expect(left.slice(0, 4)).toEqual(['silence', true, true, undefined])
    expect(times[1]).toBe(times[0])
    expect(run.nodes[5]!.known.get(lost)?.isVerified).not.toBe(true)
  })

  test('a peer that restarts immediately responds with "bye" to pings on its old connections, and then reconnects', () => {
    const run = discoveryNetwork()
    run.simulation.runUntil(10 * second)
    const reports = recordReports(run.simulation)
    run.simulation.crash(7)
    run.simulation.restart(7)
    run.simulation.runUntil(40 * second)
    const reasons = reports.filter(({ event }) => event === 'disconnected').map(({ detail }) => detail['reason'])
    expect(new Set(reasons)).toEqual(new Set(['bye']))
    expect(outgoing(run.nodes[7]!).length).toBe(8)
  })
})

test('a node sends "bye" to a peer that answers after the dial timeout, and connects to other peers instead', () => {
  const slow = new Set([5, 6, 7, 8, 9, 10, 11, 12, 13, 14])
  const run = discoveryNetwork({ dialTimeout: 2 * second })
  run.simulation.addRule({
    name: 'slow',
    judge: ({ from, message }) =>
      slow.has(from) && message.type === 'welcome' ? { kind: 'delay', delay: 4 * second } : { kind: 'pass' },
  })
  let late = 0
  run.simulation.observe({ onSend: (_time, _from, to, { type }) => void (type === 'bye' && slow.has(to) && late++) })
  run.simulation.runUntil(10 * second) // too early for a bye in response to a ping
  expect(late).toBeGreaterThan(10)
  run.simulation.runUntil(60 * second)
  for (const [node, discovery] of upNodes(run).slice(1)) {
    if (slow.has(node)) continue
    expect(outgoing(discovery).length, `node ${node}`).toBe(8)
    expect(outgoing(discovery).some((peer) => slow.has(peer))).toBe(false)
  }
})

describe('feelers', () => {
  test('feeler connections replace outbound connections over time without changing the number of connections', () => {
    const run = discoveryNetwork({ feelerInterval: 10 * second })
    run.simulation.runUntil(20 * second)
    const before = outgoing(run.nodes[7]!)
    const replaced = new Set<string>()
    const byes = new Set<string>()
    run.simulation.observe({
      onReport: (time, node, event, detail) => {
        const { peer, reason } = detail as { peer: number; reason?: string }
        if (reason === 'replaced') replaced.add(`${time} ${node}→${peer}`)
      },
      onSend: (time, from, to, { type }) => void (type === 'bye' && byes.add(`${time} ${from}→${to}`)),
    })
    run.simulation.runUntil(300 * second)
    expect(replaced.size).toBeGreaterThan(100)
    expect([...replaced].every((line) => byes.has(line))).toBe(true)
    const after = outgoing(run.nodes[7]!)
    expect(after.length).toBe(8)
    expect(after.filter((peer) => before.includes(peer)).length).toBeLessThan(5)
  })

  test('the network reconnects after a long partition only if feeler connections are enabled', () => {
    const half = Array.from({ length: 30 }, (_, node) => node + 1)
    const [withFeelers, withoutFeelers] = [20 * second, 1e9].map((feelerInterval) => {
      const run = discoveryNetwork({ size: 61, feelerInterval })
      run.simulation.runUntil(10 * second)
      run.simulation.crash(0)
      const heal = run.simulation.addRule(partition(half))
      run.simulation.runUntil(250 * second)
      expect(componentSizesWithout(run)).toEqual([30, 30])
      heal()
      run.simulation.runUntil(500 * second)
      return componentSizesWithout(run)
    })
    expect(withFeelers).toEqual([60])
    expect(withoutFeelers).toEqual([30, 30])
  })
})

test("an invalid option is rejected with an error that states the option's name and valid range", () => {
  expect(() => discoveryNetwork({ target: -1 })).toThrow('target is -1; it must be an integer from 0 to 1000')
  expect(() => discoveryNetwork({ maxKnown: 5 })).toThrow('maxKnown is 5; it must be an integer from 8 to 100000')
  expect(() => discoveryNetwork({ silence: 0 })).toThrow('silence is 0; it must be a number from 1 to 1000000000000')
})

test('a hello from an already connected peer leaves the connections unchanged', () => {
  const run = discoveryNetwork()
  run.simulation.runUntil(10 * second)
  const before = [...run.nodes[3]!.connections.keys()]
  run.simulation.inject(before[0]!, 3, { type: 'hello' })
  run.simulation.runUntil(10.2 * second)
  expect([...run.nodes[3]!.connections.keys()]).toEqual(before)
})
