import {
  complete,
  constantLatency,
  duplication,
  loss,
  partition,
  topologyFromEdges,
  uniformLatency,
  type Host,
  type Topology,
} from '@peerlab/engine'
import { Swim, type MemberStatus, type SwimMessage, type SwimOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../../support/expect-between.ts'
import { startNetwork, type Network, type NetworkOptions } from '../../../support/network.ts'
import { recordSent } from '../../../support/reports.ts'

const period = 1000

interface Group extends Network<Swim> {
  /** All membership changes, in the order in which they were reported. */
  readonly changes: readonly { time: number; node: number; status: string; member: number }[]
}

type Setup = NetworkOptions & Partial<SwimOptions>

/** Starts a group. By default, it has 30 members that all know each other and probe at different phases. */
function group({ seed = 1, topology = complete(30), latency = constantLatency(20), ...options }: Setup = {}): Group {
  const changes: { time: number; node: number; status: string; member: number }[] = []
  const create = (host: Host) => new Swim(host, { period, timing: 'periodic', ...options })
  const network = startNetwork(create, { seed, topology, latency, strict: true })
  network.simulation.observe({
    onReport: (time, node, status, detail) => {
      const { member } = detail as { member?: number }
      if (member !== undefined) changes.push({ time, node, status, member })
    },
  })
  return { ...network, changes }
}

/** Returns the distinct statuses that online nodes assign to a member. */
function statusesOf({ simulation, nodes }: Group, member: number): MemberStatus[] {
  const statuses = nodes.flatMap(({ members }, node) =>
    simulation.isUp(node) && node !== member ? [members.find((each) => each.member === member)!.status] : [],
  )
  return [...new Set(statuses)]
}

const failedMembers = ({ changes }: Group): number[] => [
  ...new Set(changes.flatMap(({ status, member }) => (status === 'failed' ? [member] : []))),
]

/** Enough time for a suspicion to expire and for the failure to reach every member. */
const settleTimeMs = (size: number): number => (2 * size + 8 * Math.ceil(Math.log(size + 1))) * period

describe('a crashed SWIM member', () => {
  test('a crashed member is suspected first, and declared failed after the suspicion timeout', () => {
    const run = group({ suspicion: 2 })
    run.simulation.crash(7)
    run.simulation.runUntil(settleTimeMs(30))
    const suspected = run.changes.find(({ status }) => status === 'suspect')!
    const failed = run.changes.find(({ status }) => status === 'failed')!
    expect(failed).toMatchObject({ node: suspected.node, member: 7 })
    expect(failed.time - suspected.time).toBeCloseTo(2 * Math.ceil(Math.log(31)) * period, 3)
  })

  test('in a group of n members, each member detects a crash within 2n - 1 protocol periods, even without dissemination', () => {
    for (const seed of [1, 2, 3]) {
      const run = group({ seed, topology: complete(12), lambda: 0, suspicion: 0 })
      run.simulation.runUntil(20.5 * period)
      run.simulation.crash(7)
      // Each node probes n = 11 other members. Add one period for the last probe to time out.
      run.simulation.runUntil((20.5 + 2 * 11 - 1 + 1) * period)
      expect(statusesOf(run, 7), `seed ${seed}`).toEqual(['failed'])
      expect(new Set(run.changes.map(({ node }) => node)).size).toBe(11)
      // Without suspicion, a member goes straight from alive to failed.
      expect(run.changes.every(({ status }) => status === 'failed')).toBe(true)
    }
  })

  test('a crashed member is never declared failed if it restarts before the crash is detected', () => {
    const run = group()
    run.simulation.runUntil(5 * period)
    run.simulation.crash(7)
    run.simulation.runUntil(5.1 * period)
    run.simulation.restart(7)
    run.simulation.runUntil(60 * period)
    expect(statusesOf(run, 7)).toEqual(['alive'])
    expect(failedMembers(run)).toEqual([])
  })

  test('a restarted member rejoins with a higher incarnation number after being declared failed', () => {
    const run = group()
    run.simulation.crash(7)
    run.simulation.runUntil(settleTimeMs(30))
    expect(statusesOf(run, 7)).toEqual(['failed'])
    for (const incarnation of [1, 2]) {
      run.simulation.crash(7)
      run.simulation.restart(7)
      run.simulation.runUntil(run.simulation.now + 20 * period)
      expect(statusesOf(run, 7)).toEqual(['alive'])
      expect(run.nodes[0]!.members.find(({ member }) => member === 7)!.incarnation).toBe(incarnation)
    }
  })
})

describe('SWIM probing', () => {
  /** Returns the longest gap, in periods, between two pings from one member to another. */
  function longestGap(choice: 'round-robin' | 'random'): number {
    const size = 10
    const run = group({ topology: complete(size), choice })
    const last = new Map<string, number>()
    let longest = 0
    run.simulation.observe({
      onSend: (time, from, to, { type }) => {
        if (type !== 'ping') return
        const pair = `${from}→${to}`
        longest = Math.max(longest, time - (last.get(pair) ?? time))
        last.set(pair, time)
      },
    })
    run.simulation.runUntil(400 * period)
    return longest / period
  }

  test('shuffled round-robin probes each of n members at least once every 2n - 1 protocol periods', () => {
    const others = 9
    expect(longestGap('round-robin')).toBeLessThan(2 * others - 1 + 1e-6)
    expect(longestGap('round-robin')).toBeGreaterThan(others + 1)
  })

  test('choosing probe targets at random can leave a member unprobed for longer than round-robin does', () => {
    expect(longestGap('random')).toBeGreaterThan(2 * 9 - 1)
  })

  test('sends the configured number of indirect probes, and only after a direct probe times out', () => {
    const run = group({ helpers: 4, suspicion: 1000 })
    const sent = recordSent<{ type: string; target?: number }>(run.simulation)
    const requests = () => sent.filter(({ message }) => message.type === 'ping-req')
    run.simulation.runUntil(10 * period)
    expect(requests()).toEqual([])
    run.simulation.crash(7)
    run.simulation.runUntil(60 * period)
    expect(requests().length).toBeGreaterThan(0)
    expect(requests().length % 4).toBe(0)
    expect(requests().every(({ from, to, message }) => message.target === 7 && to !== 7 && to !== from)).toBe(true)
  })

  test("a member behind one broken link isn't suspected if indirect probes reach that member", () => {
    for (const [helpers, suspects] of [
      [3, []],
      [0, [7]],
    ] as const) {
      const run = group({ helpers })
      run.simulation.addRule({
        name: 'bad link',
        judge: ({ from, to }) => ({ kind: from + to === 10 && (from === 3 || to === 3) ? 'drop' : 'pass' }),
      })
      run.simulation.runUntil(100 * period)
      expect([
        ...new Set(
          run.changes.flatMap(({ node, status, member }) => (node === 3 && status === 'suspect' ? [member] : [])),
        ),
      ]).toEqual(suspects)
    }
  })
})

describe('SWIM false positives', () => {
  /** Counts how often a live member is declared failed during 50 periods with 20% packet loss. */
  function falseFailures(options: Partial<SwimOptions>): number {
    const run = group(options)
    run.simulation.addRule(loss(0.2))
    run.simulation.runUntil(50 * period)
    return run.changes.filter(({ status }) => status === 'failed').length
  }

  test('false positives nearly disappear when suspected members have time to refute the suspicion', () => {
    const without = falseFailures({ helpers: 0, suspicion: 0 })
    expectBetween(without, 4000, 5500)
    expect(falseFailures({ helpers: 0 })).toBeLessThan(0.01 * without)
    expect(falseFailures({})).toBe(0)
    // With few updates per packet, refutations arrive too late.
    expectBetween(falseFailures({ helpers: 0, maxUpdates: 3 }), 0.1 * without, 0.3 * without)
  })

  test("a briefly partitioned member isn't declared failed, because it refutes the suspicion", () => {
    const run = group()
    const heal = run.simulation.addRule(partition([7]))
    run.simulation.runUntil(4 * period)
    heal()
    expect(statusesOf(run, 7)).toContain('suspect')
    run.simulation.runUntil(40 * period)
    expect(statusesOf(run, 7)).toEqual(['alive'])
    expect(run.nodes[0]!.members.find(({ member }) => member === 7)!.incarnation).toBe(1)
    expect(failedMembers(run)).not.toContain(7)
    // The partitioned member also suspected other members, and they all refuted those suspicions.
    for (let node = 0; node < 30; node++) expect(statusesOf(run, node)).toEqual(['alive'])
  })
})

/** Nodes 0 to size - 2 know each other. The last node knows only node 0, and no other node knows it. */
function withNewcomer(size: number): Topology {
  const others = Array.from({ length: size - 1 }, (_, node) => node)
  const edges = others.flatMap((a) => others.flatMap((b) => (a === b ? [] : [[a, b] as const])))
  return topologyFromEdges(size, [...edges, [size - 1, 0]], { directed: true })
}

describe('a joining SWIM member', () => {
  test('a joining member gets the full membership list from its only contact and becomes known to all members', () => {
    const lossless = group({ topology: withNewcomer(20) })
    lossless.simulation.runUntil(1.1 * period) // enough for one ping
    expect(lossless.nodes[19]!.members.length).toBe(19)
    const run = group({ topology: withNewcomer(20) })
    run.simulation.addRule(loss(0.2))
    expect(run.nodes.map(({ members }) => members.length)).toEqual([...Array<number>(19).fill(18), 1])
    run.simulation.runUntil(30 * period)
    expect(run.nodes.map(({ members }) => members.length)).toEqual(Array<number>(20).fill(19))
  })

  test('every member probes a new member during the current round-robin pass', () => {
    const run = group({ topology: withNewcomer(20) })
    const pinged = new Map<number, number>()
    run.simulation.observe({
      onSend: (time, from, to, { type }) => {
        if (type === 'ping' && to === 19 && !pinged.has(from)) pinged.set(from, time)
      },
    })
    run.simulation.runUntil(60 * period)
    const discoveredAt = new Map(run.changes.flatMap(({ time, node, member }) => (member === 19 ? [[node, time]] : [])))
    const waits = Array.from({ length: 19 }, (_, node) => (pinged.get(node)! - discoveredAt.get(node)!) / period)
    expect(Math.max(...waits)).toBeLessThan(19)
    expect(Math.max(...waits)).toBeGreaterThan(10)
  })
})

describe('SWIM dissemination', () => {
  test('each of n nodes transmits an update at most λ ⌈ln(n + 1)⌉ times, and a packet carries at most maxUpdates updates', () => {
    const run = group({ lambda: 2, maxUpdates: 6 })
    run.simulation.runUntil(5 * period) // let all members join
    const transmits = new Map<string, number>()
    let largestPacket = 0
    run.simulation.observe({
      onSend: (_time, from, to, message) => {
        const { updates } = message as SwimMessage
        largestPacket = Math.max(largestPacket, updates.length)
        for (const { member, status, incarnation } of updates) {
          const line = `${from} sends ${member} ${status} ${incarnation}`
          if (member !== to) transmits.set(line, (transmits.get(line) ?? 0) + 1)
        }
      },
    })
    for (const member of [3, 4, 5, 6, 7, 8, 9, 10]) run.simulation.crash(member)
    run.simulation.runUntil(100 * period)
    expect(Math.max(...transmits.values())).toBe(2 * Math.ceil(Math.log(31)))
    expect(largestPacket).toBe(6)
  })

  test('a suspicion spreads to all members before the suspicion timeout expires', () => {
    const run = group({ topology: complete(100) })
    run.simulation.crash(7)
    run.simulation.runUntil(60 * period)
    const suspicions = run.changes.filter(({ status }) => status === 'suspect')
    expect(new Set(suspicions.map(({ node }) => node)).size).toBe(99)
    expect(suspicions.at(-1)!.time - suspicions[0]!.time).toBeLessThan(3 * Math.ceil(Math.log(101)) * period)
  })
})

describe('SWIM on an unreliable network', () => {
  test('declares only the crashed member failed despite loss, duplication, and reordering', () => {
    const run = group({ latency: uniformLatency(1, 150) })
    run.simulation.addRule(loss(0.1))
    run.simulation.addRule(duplication(0.3))
    run.simulation.runUntil(20 * period)
    run.simulation.crash(7)
    run.simulation.runUntil(120 * period)
    expect(failedMembers(run)).toEqual([7])
    expect(statusesOf(run, 7)).toEqual(['failed'])
  })

  test('members declare the other side of a long partition failed, and the group recovers after the partition heals', () => {
    const run = group()
    const half = Array.from({ length: 15 }, (_, node) => node)
    const heal = run.simulation.addRule(partition(half))
    run.simulation.runUntil(100 * period)
    expect(half.every((node) => statusesOf(run, node).includes('failed'))).toBe(true)
    for (const member of run.nodes[0]!.members) expect(member.status).toBe(member.member < 15 ? 'alive' : 'failed')
    heal()
    run.simulation.runUntil(250 * period)
    for (let node = 0; node < 30; node++) expect(statusesOf(run, node)).toEqual(['alive'])
  })

  test('a member rediscovers its peers after they all crash and later restart', () => {
    const run = group({ topology: complete(4) })
    for (const node of [1, 2, 3]) run.simulation.crash(node)
    run.simulation.runUntil(60 * period)
    expect(run.nodes[0]!.members.map(({ status }) => status)).toEqual(['failed', 'failed', 'failed'])
    for (const node of [1, 2, 3]) run.simulation.restart(node)
    run.simulation.runUntil(90 * period)
    expect(run.nodes[0]!.members.map(({ status }) => status)).toEqual(['alive', 'alive', 'alive'])
  })
})

test("Swim rejects an invalid option with an error that states the option's name and valid range", () => {
  expect(() => group({ timeout: 2 * period })).toThrow('timeout is 2000; it must be a number from 0 to 1000')
  expect(() => group({ helpers: -1 })).toThrow('helpers is -1; it must be an integer from 0 to 100')
  expect(() => group({ maxUpdates: 0 })).toThrow('maxUpdates is 0; it must be an integer from 1 to 100')
})
