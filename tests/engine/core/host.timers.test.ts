import { complete, type Host } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { journal, node, startedSimulation, type Handlers } from '../../support/nodes.ts'

/** Runs a single node with the given handlers, and returns a log of the events after its initial command. */
function runSingleNode(handlers: Handlers, until = 1000): string[] {
  const simulation = startedSimulation({
    topology: complete(1),
    protocol: node(() => ({ onCommand: handlers.onStart!, ...handlers })),
  })
  const lines = journal(simulation)
  simulation.command(0, { type: 'go' })
  simulation.runUntil(until)
  return lines.slice(1).map((line) => line.replace(' 0 ', ' '))
}

const once = (onStart: NonNullable<Handlers['onStart']>): Handlers => ({ onCommand: onStart })

describe('timers', () => {
  test('a timer fires once after its delay', () => {
    expect(runSingleNode(once((host) => host.setTimer('tick', 12.5)))).toEqual(['12.5 timer tick'])
  })

  test('a zero-delay timer fires at the current time, after events that are already due', () => {
    expect(
      runSingleNode(
        once((host) => {
          host.setTimer('zero', 0)
          host.send(host.address, { type: 'self' })
          host.setTimer('also zero', 0)
        }),
      ),
    ).toEqual(['0 timer zero', '0 timer also zero', '10 message 0→0 self'])
  })

  test('a handler can cancel or replace a timer that is due at the same time', () => {
    const onCommand = (host: Host): void => ['first', 'canceled', 'replaced'].forEach((name) => host.setTimer(name, 3))
    const onTimer = (host: Host, name: string): void => {
      if (name !== 'first') return
      host.cancelTimer('canceled')
      host.setTimer('replaced', 20)
    }
    expect(runSingleNode({ onCommand, onTimer })).toEqual(['3 timer first', '23 timer replaced'])
  })

  test('delays are rounded to the nearest microsecond', () => {
    expect(runSingleNode(once((host) => host.setTimer('tick', 1 / 3)))).toEqual(['0.333 timer tick'])
  })

  test('a sub-microsecond delay still advances the clock, so waiting for a deadline terminates', () => {
    let timers = 0
    const wait = (host: Host): void => {
      if (host.now < 12.3453 && timers++ < 5) host.setTimer('rest', 12.3453 - host.now)
    }
    expect(runSingleNode({ onCommand: wait, onTimer: wait })).toEqual(['12.345 timer rest', '12.346 timer rest'])
  })

  test('setting a timer again replaces it, whether the new time is earlier or later', () => {
    expect(runSingleNode(once((host) => (host.setTimer('tick', 10), host.setTimer('tick', 30))))).toEqual([
      '30 timer tick',
    ])
    expect(runSingleNode(once((host) => (host.setTimer('tick', 30), host.setTimer('tick', 10))))).toEqual([
      '10 timer tick',
    ])
    expect(runSingleNode(once((host) => (host.setTimer('tick', 30), host.setTimer('tick', 30))))).toEqual([
      '30 timer tick',
    ])
  })

  test('timers with different names are independent', () => {
    expect(
      runSingleNode(once((host) => (host.setTimer('b', 10), host.setTimer('a', 10), host.setTimer('c', 5)))),
    ).toEqual(['5 timer c', '10 timer b', '10 timer a'])
  })

  test("a canceled timer doesn't fire and can be set again", () => {
    expect(runSingleNode(once((host) => (host.setTimer('tick', 10), host.cancelTimer('tick'))))).toEqual([])
    expect(
      runSingleNode(once((host) => (host.setTimer('tick', 10), host.cancelTimer('tick'), host.setTimer('tick', 20)))),
    ).toEqual(['20 timer tick'])
  })

  test("canceling a timer that isn't set does nothing", () => {
    expect(runSingleNode(once((host) => host.cancelTimer('never set')))).toEqual([])
  })

  test('a timer can be set again from its own handler, and that new timer can be canceled', () => {
    let left = 3
    const again: Handlers = {
      onCommand: (host) => host.setTimer('tick', 10),
      onTimer: (host) => {
        if (--left > 0) host.setTimer('tick', 10)
      },
    }
    expect(runSingleNode(again)).toEqual(['10 timer tick', '20 timer tick', '30 timer tick'])
    const setThenCancel: Handlers = {
      ...again,
      onTimer: (host) => (host.setTimer('tick', 10), host.cancelTimer('tick')),
    }
    expect(runSingleNode(setThenCancel)).toEqual(['10 timer tick'])
  })

  test('different nodes can use the same timer name', () => {
    const simulation = startedSimulation({
      topology: complete(2),
      protocol: node((index) => ({
        onCommand: (host) => {
          host.setTimer('tick', 10 + index)
          if (index === 0) host.cancelTimer('tick')
        },
      })),
    })
    const lines = journal(simulation)
    simulation.command(1, { type: 'go' })
    simulation.command(0, { type: 'go' })
    simulation.runUntil(100)
    expect(lines.slice(2)).toEqual(['11 timer 1 tick'])
  })

  test("a canceled timer isn't counted as an event or shown to observers", () => {
    const run = (cancel: boolean): [number, string[]] => {
      const simulation = startedSimulation({
        topology: complete(1),
        protocol: node(() => ({
          onStart: (host) => {
            host.setTimer('tick', 10)
            if (cancel) host.cancelTimer('tick')
          },
        })),
      })
      const lines = journal(simulation)
      simulation.runUntil(100)
      return [simulation.events, lines]
    }
    expect(run(true)).toEqual([1, []])
    expect(run(false)).toEqual([2, ['10 timer 0 tick']])
  })
})
