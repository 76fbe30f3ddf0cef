/** A node among those of other people: whatever its code does, the run goes on. */
import type { Host, Protocol } from '@peerlab/engine'
import { SubjectGone } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { ContainedNode } from '../../../../engine/judging/arena/contained-node.ts'
import { SubjectError } from '../../../../engine/judging/subject/subject-protocol.ts'
import { journal, startedSimulation } from '../../../support/nodes.ts'

/** Node 0 of a running simulation does this with each message. Returns what happens, and why it stopped. */
function contained(act: (host: Host) => void) {
  const [stops, starts]: [string[], number[]] = [[], []]
  const simulation = startedSimulation({
    protocol: (host, node) =>
      node > 0
        ? ({ onMessage: () => undefined } as Protocol)
        : new ContainedNode(host, {
            make: (counting) => ({
              onStart: () => void starts.push(counting.address),
              onMessage: () => act(counting),
              onTimer: () => act(counting),
            }),
            actions: 4,
            isTrue: (event) => event === 'true',
            onStop: (time, why) => void stops.push(`${time}: ${why}`),
          }),
  })
  expect(starts).toEqual([0])
  const lines = journal(simulation)
  const happens = (): readonly string[] => {
    lines.length = 0
    simulation.inject(1, 0, { type: 'x' })
    simulation.runUntil(simulation.now + 100)
    return lines.filter((line) => !/control|message 1→0 x/.test(line))
  }
  return { happens, stops }
}

test('packets, timers, reports and stored values count, up to a number for the whole run', () => {
  const uses: ((host: Host) => void)[] = [
    (host) => host.send(host.neighbors[0]!, { type: 'y' }),
    (host) => host.setTimer('t', 1000),
    (host) => host.report('true'),
    (host) => host.storage.set('a', 1),
    (host) => host.storage.delete('a'),
  ]
  for (const use of uses) {
    const { happens, stops } = contained(use)
    for (let i = 0; i < 4; i++) happens()
    expect(stops).toEqual([])
    for (let i = 0; i < 3; i++) happens()
    expect(stops).toEqual(['410: it did more than 4 things in one run: packets, timers and reports'])
  }
  const { happens, stops } = contained((host) => (host.cancelTimer('t'), host.storage.get('a'), host.storage.keys()))
  for (let i = 0; i < 9; i++) happens()
  expect(stops).toEqual([])
})

test('a protocol need not have every handler', () => {
  const stops: string[] = []
  const simulation = startedSimulation({
    protocol: (host) =>
      new ContainedNode(host, {
        make: (counting) => ({ onMessage: () => counting.setTimer('t', 1) }),
        ...{ actions: 4, isTrue: () => true, onStop: (_time, why) => void stops.push(why) },
      }),
  })
  simulation.inject(1, 0, { type: 'x' })
  simulation.run()
  simulation.command(0, { type: 'x' })
  expect(stops).toEqual([])
  expect(simulation.now).toBe(11)
})

test('only what has really happened can be reported', () => {
  expect(contained((host) => (host.report('false'), host.report('true'))).happens()).toEqual(['10 report 0 true'])
})

test('a node that throws falls silent, and its error has the place in its file', () => {
  const failure = { name: 'TypeError', message: 'no', stack: 'TypeError: no\n    at peer.ts:31:7\n    at other.ts:1:1' }
  const { happens, stops } = contained((host) => {
    host.report('true')
    throw new SubjectError(failure)
  })
  expect(happens()).toEqual(['10 report 0 true'])
  expect(happens()).toEqual([])
  expect(stops).toEqual(['10: TypeError: no, at peer.ts:31'])
  const { stack: _, ...placeless } = failure
  for (const [error, text] of [
    [new SubjectError(placeless), 'TypeError: no'],
    [new Error('late'), 'late'],
    ['me', 'me'],
  ] as const) {
    const other = contained(() => {
      throw error as Error
    })
    other.happens()
    expect(other.stops).toEqual([`10: ${text}`])
  }
})

test('what ends the whole sandbox ends the run', () => {
  const { happens, stops } = contained(() => {
    throw new SubjectGone('it took too long')
  })
  expect(happens).toThrow('it took too long')
  expect(stops).toEqual([])
})
