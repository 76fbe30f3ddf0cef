/** Tests the first-spy estimator and Dandelion. */
import { ring, Simulation, type Address, type Host, type Message } from '@peerlab/engine'
import { Dandelion } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { act, finished, measured, statesOf } from '../../../support/scenario-runs.ts'

const runWith = (parameters: object = {}, actions: ReturnType<typeof act>[] = []) =>
  finished('first-spy', 4, { messages: 10, interval: 0, ...parameters }, actions)

/** Builds a ring of six Dandelion nodes whose stems run clockwise, and logs the packets they send. */
function ringOfStems(fluff: number) {
  const sent: string[] = []
  const simulation = new Simulation({
    seed: 1,
    topology: ring(6),
    protocol: (host: Host) =>
      new Dandelion(host, { outgoing: [((Number(host.address) + 1) % 6) as Address], fluff, embargo: [1000, 100] }),
  })
  simulation.observe({ onSend: (_time, from, to, { type }) => void sent.push(`${type} ${from}-${to}`) })
  simulation.runUntil(0)
  const publish = (node: number): void =>
    void simulation.command(node, { type: 'publish', id: 'tx', payload: 1 } as Message)
  return { simulation, sent, publish }
}

test('a message always travels at least one hop in the stem phase, even with a fluff probability of 1', () => {
  const { simulation, sent, publish } = ringOfStems(1)
  publish(2)
  simulation.runUntil(100)
  expect(sent.slice(0, 3)).toEqual(['stem 2-3', 'rumor 3-2', 'rumor 3-4'])
})

test('floods a message after the embargo expires if its stem ends at a crashed node', () => {
  const { simulation, sent, publish } = ringOfStems(0)
  const deliveredTo = new Set<number>()
  simulation.observe({ onReport: (_time, node, event) => void (event === 'delivered' && deliveredTo.add(node)) })
  simulation.crash(5)
  publish(2)
  simulation.runUntil(999)
  expect(sent).toEqual(['stem 2-3', 'stem 3-4', 'stem 4-5'])
  simulation.run()
  expect(deliveredTo).toEqual(new Set([0, 1, 2, 3, 4]))
})

test("an attacker can't stop a Dandelion message from spreading by broadcasting a copy with a low TTL", () => {
  const { simulation, publish } = ringOfStems(0)
  const deliveredTo = new Set<number>()
  simulation.observe({ onReport: (_time, node, event) => void (event === 'delivered' && deliveredTo.add(node)) })
  simulation.crash(5)
  publish(2)
  simulation.runUntil(500)
  for (const node of [2, 3, 4]) {
    simulation.inject(0, node, { type: 'noise', id: 'tx', payload: 1 } as Message)
    simulation.inject(0, node, { type: 'rumor', id: 'tx', payload: 1, ttl: 1 } as Message)
  }
  simulation.run()
  expect(deliveredTo).toEqual(new Set([0, 1, 2, 3, 4]))
})

test('no source is identified when there are no spies', () => {
  const run = runWith({ spies: 'members', share: 0 })
  expect(statesOf(run)).not.toContain('spy')
  expect(run.world.measures()).toMatchObject({ named: 0, expected: 0, traced: 0 })
})

test('rejects a send action on a spy and drops malformed packets', () => {
  expect(() => runWith({}, [act(1, 'send', { node: 60 })])).toThrow("node 60 is a spy and can't publish messages")
  const malformed = [
    { type: 'stem' },
    { type: 'stem', id: 3, payload: 1 },
    { type: 'rumor', id: 'x', payload: 1, ttl: -1 },
  ]
  const actions = malformed.map((message, i) => act(1 + i, 'inject', { from: 1, to: 2, message }))
  expect(measured(runWith({ spreading: 'dandelion' }, actions), 'traced')).toBe(10)
})
