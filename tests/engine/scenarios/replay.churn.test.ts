import { replayChurn, ring, type ChurnChange } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { changesOf } from '../../support/churn.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { journal, startedSimulation } from '../../support/nodes.ts'

const size = 6

const change = fc.record(
  {
    time: fc.integer({ min: 0, max: 40 }).map((half) => half / 2),
    node: fc.nat(size - 1),
    up: fc.boolean(),
  },
  { noNullPrototype: true },
)
const changeList = fc.array(change, { maxLength: 30 }).map((list) => list.sort((a, b) => a.time - b.time))

describe('replayChurn', () => {
  test('applies the listed changes at their times and in order', async () => {
    await fc.assert(
      fc.property(changeList, (list) => {
        const simulation = startedSimulation({ topology: ring(size) })
        const changes = changesOf(simulation)
        replayChurn(simulation, list)
        simulation.run()
        const isUp = new Array<boolean>(size).fill(true)
        const expected = list.filter(({ node, up }) => {
          const isNew = isUp[node] !== up
          isUp[node] = up
          return isNew
        })
        expect(changes).toEqual(expected)
        expect(isUp).toEqual(isUp.map((_, node) => simulation.isUp(node)))
      }),
      { ...cases(200), examples: [[[]]] },
    )
  })

  test('applies simultaneous changes in one event and goes idle after the last change', () => {
    const simulation = startedSimulation({ topology: ring(size) })
    const lines = journal(simulation)
    replayChurn(simulation, [
      { time: 5, node: 1, up: false },
      { time: 5, node: 2, up: false },
      { time: 5.0001, node: 1, up: true }, // Rounds to the same microsecond as 5 ms.
      { time: 7, node: 2, up: true },
    ])
    expect(simulation.run()).toBe('idle')
    expect(lines).toEqual([
      '5 control -1 churn',
      '5 crash 1',
      '5 crash 2',
      '5 restart 1',
      '7 control -1 churn',
      '7 restart 2',
    ])
  })

  test('replayChurn() keeps only one event in the queue at a time, regardless of how many changes are listed', () => {
    const simulation = startedSimulation({ topology: ring(size) })
    const schedule = simulation.schedule.bind(simulation)
    let waiting = 0
    let maxWaiting = 0
    simulation.schedule = (time, label, action) => {
      maxWaiting = Math.max(maxWaiting, ++waiting)
      schedule(time, label, () => {
        waiting--
        action()
      })
    }
    replayChurn(
      simulation,
      Array.from({ length: 1000 }, (_, i): ChurnChange => ({ time: i, node: 0, up: i % 2 === 1 })),
    )
    simulation.run()
    expect(maxWaiting).toBe(1)
    expect(simulation.incarnation(0)).toBe(500)
  })

  test('stops when its cancel function is called', () => {
    const simulation = startedSimulation({ topology: ring(size) })
    const stop = replayChurn(simulation, [
      { time: 5, node: 1, up: false },
      { time: 9, node: 1, up: true },
    ])
    simulation.runUntil(6)
    stop()
    simulation.run()
    expect(simulation.isUp(1)).toBe(false)
  })

  test.each<[string, ChurnChange, string]>([
    ['an out-of-range node', { time: 9, node: 6, up: true }, 'change 2: node is 6; it must be an integer'],
    [
      'an out-of-order time',
      { time: 4, node: 1, up: true },
      'change 2 is at 4 ms, but the previous one is at 5 ms. Sort them',
    ],
    ['a NaN time', { time: NaN, node: 1, up: true }, 'change 2: time (ms) is NaN'],
    [
      'a non-boolean "up" field',
      { time: 9, node: 1, up: 'yes' as never },
      'change 2: up is "yes"; it must be true or false',
    ],
  ])('rejects a list with %s without applying any of it', (_name, wrong, message) => {
    const simulation = startedSimulation({ topology: ring(size) })
    expect(() => replayChurn(simulation, [{ time: 5, node: 1, up: false }, wrong])).toThrow(message)
    simulation.run()
    expect(simulation.isUp(1)).toBe(true)
  })

  test('rejects a change in the past', () => {
    const simulation = startedSimulation({ topology: ring(size) })
    simulation.runUntil(10)
    expect(() => replayChurn(simulation, [{ time: 9, node: 1, up: false }])).toThrow(
      'change 1 is at 9 ms, but the simulation is already at 10 ms. Remove past changes',
    )
    expect(() => replayChurn(simulation, [{ time: 10, node: 1, up: false }])).not.toThrow()
  })
})
