import type { Host, Protocol } from '@peerlab/engine'
import { SubjectGone } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { ContainedNode } from '../../../../engine/judging/arena/contained-node.ts'
import { SubjectError } from '../../../../engine/judging/subject/subject-protocol.ts'
import { journal, startedSimulation } from '../../../support/nodes.ts'

/**
 * Starts a simulation in which node 0 runs `act` for every event. `deliver` sends node 0 a message and returns the
 * event log.
 */
function startContainedNode(act: (host: Host) => void) {
  const stops: string[] = []
  const starts: number[] = []
  const simulation = startedSimulation({
    protocol: (host, node) =>
      node > 0
        ? ({ onMessage: () => undefined } as Protocol)
        : new ContainedNode(host, {
            createProtocol: (countingHost) => ({
              onStart: () => void starts.push(countingHost.address),
              onMessage: () => act(countingHost),
              onTimer: () => act(countingHost),
            }),
            maxActions: 4,
            isValidReport: (event) => event === 'true',
            onStop: (time, reason) => void stops.push(`${time}: ${reason}`),
          }),
  })
  expect(starts).toEqual([0])
  const lines = journal(simulation)
  const deliver = (): readonly string[] => {
    lines.length = 0
    simulation.inject(1, 0, { type: 'x' })
    simulation.runUntil(simulation.now + 100)
    return lines.filter((line) => !/control|message 1→0 x/.test(line))
  }
  return { deliver, stops }
}

test('a node is stopped when its total of packets, timers, reports, and storage writes exceeds the per-run limit', () => {
  const uses: ((host: Host) => void)[] = [
    (host) => host.send(host.neighbors[0]!, { type: 'y' }),
    (host) => host.setTimer('t', 1000),
    (host) => host.report('true'),
    (host) => host.storage.set('a', 1),
    (host) => host.storage.delete('a'),
  ]
  for (const use of uses) {
    const { deliver, stops } = startContainedNode(use)
    for (let i = 0; i < 4; i++) deliver()
    expect(stops).toEqual([])
    for (let i = 0; i < 3; i++) deliver()
    expect(stops).toEqual(['410: the node exceeded the limit of 4 actions (packets, timers, and reports) per run'])
  }
  const { deliver, stops } = startContainedNode(
    (host) => (host.cancelTimer('t'), host.storage.get('a'), host.storage.keys()),
  )
  for (let i = 0; i < 9; i++) deliver()
  expect(stops).toEqual([])
})

test('ignores events for which the protocol has no handler', () => {
  const stops: string[] = []
  const simulation = startedSimulation({
    protocol: (host) =>
      new ContainedNode(host, {
        createProtocol: (countingHost) => ({ onMessage: () => countingHost.setTimer('t', 1) }),
        ...{ maxActions: 4, isValidReport: () => true, onStop: (_time, reason) => void stops.push(reason) },
      }),
  })
  simulation.inject(1, 0, { type: 'x' })
  simulation.run()
  simulation.command(0, { type: 'x' })
  expect(stops).toEqual([])
  expect(simulation.now).toBe(11)
})

test('drops reports that fail validation', () => {
  expect(startContainedNode((host) => (host.report('false'), host.report('true'))).deliver()).toEqual([
    '10 report 0 true',
  ])
})

test("stops a node that throws and reports the error's file and line", () => {
  const failure = { name: 'TypeError', message: 'no', stack: 'TypeError: no\n    at peer.ts:31:7\n    at other.ts:1:1' }
  const { deliver, stops } = startContainedNode((host) => {
    host.report('true')
    throw new SubjectError(failure)
  })
  expect(deliver()).toEqual(['10 report 0 true'])
  expect(deliver()).toEqual([])
  expect(stops).toEqual(['10: TypeError: no, at peer.ts:31'])
  const { stack: _, ...withoutStack } = failure
  for (const [error, text] of [
    [new SubjectError(withoutStack), 'TypeError: no'],
    [new Error('late'), 'late'],
    ['me', 'me'],
  ] as const) {
    const other = startContainedNode(() => {
      throw error as Error
    })
    other.deliver()
    expect(other.stops).toEqual([`10: ${text}`])
  }
})

test('ends the whole run if the sandbox dies', () => {
  const { deliver, stops } = startContainedNode(() => {
    throw new SubjectGone('it took too long')
  })
  expect(deliver).toThrow('it took too long')
  expect(stops).toEqual([])
})
