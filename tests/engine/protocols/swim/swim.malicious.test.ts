import { complete, constantLatency, type Address, type Host, type Message } from '@peerlab/engine'
import { Swim, type MemberUpdate, type SwimMessage } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { SwimMembers } from '../../../../engine/protocols/swim/members.ts'
import { isSwimMessage } from '../../../../engine/protocols/swim/messages.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { startNetwork } from '../../../support/network.ts'
import { plainData } from '../../../support/plain-data.ts'

const period = 1000

function group(size: number, maxMembers = 1000) {
  const create = (host: Host) => new Swim(host, { period, timing: 'periodic', maxMembers })
  return startNetwork(create, { topology: complete(size), latency: constantLatency(20), strict: true })
}

const update = (member: number, status: MemberUpdate['status'], incarnation: number): MemberUpdate => ({
  member: member as Address,
  status,
  incarnation,
})

describe('SWIM update precedence', () => {
  test('membership updates produce the same state even if they are reordered or duplicated', async () => {
    const anyUpdate = fc.record({
      member: fc.nat(2),
      status: fc.constantFrom('alive' as const, 'suspect' as const, 'failed' as const),
      incarnation: fc.nat(3),
    })
    const finalState = (updates: readonly MemberUpdate[]): MemberUpdate[] => {
      const members = new SwimMembers({ lambda: 3, maxMembers: 100 })
      for (const member of [0, 1, 2]) members.set(update(member, 'alive', 0))
      for (const each of updates) if (members.isNewer(each)) members.set(each)
      return members.list()
    }
    await fc.assert(
      fc.property(
        fc
          .array(anyUpdate, { maxLength: 12 })
          .chain((list) =>
            fc.tuple(fc.constant(list), fc.shuffledSubarray([...list, ...list], { minLength: 2 * list.length })),
          ),
        ([list, shuffled]) => {
          expect(finalState(shuffled as MemberUpdate[])).toEqual(finalState(list as MemberUpdate[]))
        },
      ),
      cases(300),
    )
  })

  test.each<[string, MemberUpdate, MemberUpdate, boolean]>([
    ['suspect overrides alive at the same incarnation', update(1, 'alive', 4), update(1, 'suspect', 4), true],
    ['failed overrides suspect at the same incarnation', update(1, 'suspect', 4), update(1, 'failed', 4), true],
    ["alive doesn't override suspect at the same incarnation", update(1, 'suspect', 4), update(1, 'alive', 4), false],
    ['alive overrides suspect at a higher incarnation', update(1, 'suspect', 4), update(1, 'alive', 5), true],
    ['alive overrides failed at a higher incarnation', update(1, 'failed', 4), update(1, 'alive', 5), true],
    ['suspect is ignored at a lower incarnation', update(1, 'alive', 5), update(1, 'suspect', 4), false],
    ['failed is ignored at a lower incarnation', update(1, 'alive', 5), update(1, 'failed', 4), false],
    ['a repeated update is ignored', update(1, 'suspect', 4), update(1, 'suspect', 4), false],
  ])('membership update precedence: %s', (_title, current, incoming, overrides) => {
    const members = new SwimMembers({ lambda: 3, maxMembers: 100 })
    members.set(current)
    expect(members.isNewer(incoming)).toBe(overrides)
  })

  test("a message piggybacks the least-transmitted updates first, and always tells a suspected recipient that it's suspected", () => {
    const members = new SwimMembers({ lambda: 1, maxMembers: 100 })
    for (const member of [1, 2, 3]) {
      members.set(update(member, 'suspect', 0))
      members.enqueue(update(member, 'suspect', 0))
    }
    const names = (to: number): number[] => members.takeUpdates(to as Address, 2).map(({ member }) => member)
    expect(names(9)).toEqual([3, 2])
    expect(names(9)).toEqual([1, 3])
    expect(names(9)).toEqual([2, 1]) // the updates about members 1 and 2 have each been sent once, and the limit is two
    expect(names(9)).toEqual([])
    expect(names(2)).toEqual([2])
    for (const [member, incarnation] of [
      [1, 1],
      [2, 1],
      [1, 2],
    ] as const)
      members.enqueue(update(member, 'alive', incarnation))
    expect(names(9)).toEqual([1, 2])
  })
})

describe('SWIM with a malicious member', () => {
  test('a member that is falsely declared failed refutes the claim and is considered alive again', () => {
    const { simulation, nodes } = group(20)
    simulation.runUntil(3 * period)
    simulation.inject(3, 4, { type: 'ping', number: 0, updates: [update(7, 'failed', 0)] })
    simulation.runUntil(simulation.now + 20)
    expect(nodes[4]!.members.find(({ member }) => member === 7)!.status).toBe('failed')
    simulation.runUntil(60 * period)
    for (const [node, { members }] of nodes.entries()) {
      if (node === 7) continue
      expect(members.find(({ member }) => member === 7)).toMatchObject({ status: 'alive', incarnation: 1 })
    }
  })

  test('ignores acks that are forged on behalf of a crashed member', () => {
    const { simulation, nodes } = group(10)
    simulation.crash(7)
    // Node 3 sees the sequence number of every ping to node 7, but can only send acks from its own address.
    const seen: { from: number; number: number }[] = []
    simulation.observe({
      onSend: (_time, from, to, message) => {
        if (to === 7 && message.type === 'ping') seen.push({ from, number: (message as SwimMessage).number })
      },
    })
    while (simulation.now < 60 * period) {
      simulation.step()
      for (const { from, number } of seen.splice(0)) {
        simulation.inject(3, from, { type: 'ack', number, updates: [update(7, 'alive', 0)] })
      }
    }
    expect(nodes[0]!.members.find(({ member }) => member === 7)!.status).toBe('failed')
  })

  test("doesn't relay a ping-req to a non-member", () => {
    const { simulation } = group(4)
    const sent: number[] = []
    simulation.observe({ onDrop: (_time, _from, to) => void sent.push(to) })
    simulation.inject(3, 0, { type: 'ping-req', number: 0, target: 4711, updates: [] })
    simulation.runUntil(40)
    expect(sent).toEqual([])
  })

  test("a node stops adding an attacker's fake members once its membership list reaches maxMembers", () => {
    const { simulation, nodes } = group(4, 10)
    for (let i = 0; i < 20; i++) {
      const updates = Array.from({ length: 10 }, (_, j) => update(1000 + 10 * i + j, 'alive', 0))
      simulation.inject(3, 0, { type: 'ack', number: 0, updates })
    }
    simulation.runUntil(20)
    expect(nodes[0]!.members.length).toBe(10)
    expect(nodes[0]!.members.slice(0, 3).map(({ member }) => member)).toEqual([1, 2, 3])
  })

  test('ignores a failure update about an unknown member', () => {
    const { simulation, nodes } = group(4)
    simulation.inject(3, 0, { type: 'ack', number: 0, updates: [update(4711, 'failed', 3)] })
    simulation.runUntil(20)
    expect(nodes[0]!.members.length).toBe(3)
  })

  test('reports malformed messages without changing the membership list or crashing', async () => {
    const field = fc.oneof(fc.nat(5), plainData)
    const someUpdate = fc.record({
      member: field,
      status: fc.oneof(fc.constantFrom('alive', 'suspect', 'failed'), plainData),
      incarnation: field,
    })
    const message = fc.record(
      {
        type: fc.constantFrom('ping', 'ack', 'ping-req', 'nonsense'),
        number: field,
        updates: fc.oneof(fc.array(someUpdate, { maxLength: 3 }), plainData),
        target: field,
        join: fc.oneof(fc.boolean(), plainData),
      },
      { requiredKeys: ['type'] },
    )
    await fc.assert(
      fc.property(fc.array(message, { minLength: 1, maxLength: 6 }), (messages) => {
        const { simulation, nodes, reports } = group(4)
        const garbage = messages.filter((each) => !isSwimMessage(each, 1000))
        const before = nodes[1]!.members
        for (const each of garbage) simulation.inject(0, 1, each as Message)
        simulation.runUntil(20)
        expect(reports.filter(({ event }) => event === 'malformed').length).toBe(garbage.length)
        expect(nodes[1]!.members).toEqual(before)
        for (const each of messages) simulation.inject(0, 1, each as Message)
        simulation.runUntil(30 * period)
        for (const member of [0, 2, 3]) {
          expect(nodes[1]!.members.find((each) => each.member === member)!.status).toBe('alive')
        }
      }),
      cases(150),
    )
  })
})
