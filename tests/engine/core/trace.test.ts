import { complete, constantLatency, drop, pass, Simulation, Trace, type Observer } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { fc } from '../../support/fast-check.ts'
import { node, say, startedSimulation, talker } from '../../support/nodes.ts'

/**
 * Forwards a message from node 0 through node 1 to node 2. A rule drops the next hop, to node 3. Events 1 to 4 start
 * the nodes.
 */
function relay(trace: Trace): Simulation {
  const simulation = new Simulation({
    seed: 1,
    topology: complete(4),
    latency: constantLatency(10),
    protocol: node((index) => ({
      onCommand: (host) => host.setTimer('later', 5),
      onTimer: (host) => host.send(host.neighbors[0]!, { type: 'hop' }),
      onMessage: (host) => {
        host.report('passing', { index })
        host.send(host.neighbors[0]!, { type: 'hop' })
      },
    })),
  })
  simulation.addRule({ name: 'last link', judge: ({ from }) => (from === 2 ? drop : pass) })
  simulation.observe(trace)
  simulation.runUntil(3)
  simulation.command(0, { type: 'go' })
  simulation.run()
  return simulation
}

describe('Trace', () => {
  test('records every event in order with the number of the event that caused it, or 0 if the cause was external', () => {
    const trace = new Trace()
    const simulation = relay(trace)
    expect([...trace.events()].slice(4)).toEqual([
      { number: 5, time: 3, kind: 'command', node: 0, peer: -1, subject: { type: 'go' }, cause: 0 },
      { number: 6, time: 8, kind: 'timer', node: 0, peer: -1, subject: 'later', cause: 5 },
      { number: 7, time: 18, kind: 'message', node: 1, peer: 0, subject: { type: 'hop' }, cause: 6 },
      { number: 8, time: 28, kind: 'message', node: 2, peer: 1, subject: { type: 'hop' }, cause: 7 },
    ])
    expect([...trace.events()].slice(0, 4).map(({ kind, node: at, cause }) => `${kind} ${at} ${cause}`)).toEqual([
      'start 0 0',
      'start 1 0',
      'start 2 0',
      'start 3 0',
    ])
    expect(trace.length).toEqual(simulation.events)
    expect(trace.complete).toBe(true)
  })

  test('chain() returns the causes of an event, oldest first', () => {
    const trace = new Trace()
    relay(trace)
    expect(trace.chain(8).map(({ number }) => number)).toEqual([5, 6, 7, 8])
    expect(trace.chain(trace.drops[0]!.cause).map(({ kind }) => kind)).toEqual([
      'command',
      'timer',
      'message',
      'message',
    ])
    expect(trace.chain(2).map(({ number }) => number)).toEqual([2])
  })

  test('records drops and reports with the event that caused them', () => {
    const trace = new Trace()
    relay(trace)
    expect(trace.drops).toEqual([{ time: 28, from: 2, to: 3, message: { type: 'hop' }, reason: 'last link', cause: 8 }])
    expect(trace.reports).toEqual([
      { time: 18, node: 1, event: 'passing', detail: { index: 1 }, cause: 7 },
      { time: 28, node: 2, event: 'passing', detail: { index: 2 }, cause: 8 },
    ])
  })

  test('keeps every event when a run outgrows the initial buffers', () => {
    const trace = new Trace()
    const simulation = startedSimulation({ protocol: talker })
    simulation.observe(trace)
    say(simulation, 0, 1, ...Array.from({ length: 5000 }, (_, i) => `m${i}`))
    simulation.run()
    expect(trace.length).toBe(5001)
    expect([2, 1025, 1026, 5001].map((number) => trace.event(number).subject)).toEqual(
      [0, 1023, 1024, 4999].map((i) => ({ type: `m${i}` })),
    )
    for (const number of [2, 1024, 5001]) {
      expect(trace.event(number)).toMatchObject({ time: 10, kind: 'message', node: 1, peer: 0, cause: 5 })
    }
  })

  test('a trace that exceeds its size limit keeps the earliest records, samples the later ones evenly, and calls onSampling once', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 40 }), fc.nat(300), (limit, count) => {
        let warnings = 0
        const trace = new Trace({ limit, onSampling: () => warnings++ })
        for (let number = 1; number <= count; number++) {
          trace.onEvent(number, number, 'timer', number, -1, `t${number}`, number - 1)
          trace.onReport(number, number, 'done', undefined, number)
          trace.onDrop(number, 0, 1, { type: 'm' }, 'loss', number)
        }
        const kept = [...trace.events()].map(({ number }) => number)
        expect(kept.length).toBeLessThanOrEqual(limit)
        const sampled = kept.slice(Math.min(limit >> 1, count))
        expect(kept.slice(0, limit >> 1)).toEqual(Array.from({ length: Math.min(limit >> 1, count) }, (_, i) => i + 1))
        const stride = (sampled[0] ?? 0) - (limit >> 1)
        expect(sampled).toEqual(sampled.map((_, i) => (limit >> 1) + (i + 1) * stride))
        if (count > limit && sampled.length > 0) expect(Math.log2(stride) % 1).toBe(0)
        // Once it has filled up, the buffer stays at least three quarters full.
        if (count > limit) expect(kept.length).toBeGreaterThanOrEqual(limit - Math.ceil((limit - (limit >> 1)) / 2))
        for (const list of [trace.reports, trace.drops]) expect(list.map(({ cause }) => cause)).toEqual(kept)
        for (const number of kept) {
          expect(trace.event(number)).toEqual({
            ...{ number, time: number, kind: 'timer', node: number, peer: -1 },
            ...{ subject: `t${number}`, cause: number - 1 },
          })
        }
        expect(trace.length).toEqual(count)
        expect(trace.complete).toEqual(count <= limit)
        expect(warnings).toBe(count <= limit ? 0 : 1)
        expect(trace.remark === undefined).toBe(count <= limit)
      }),
    )
  })

  test('event() throws for a discarded event, and chain() stops when it reaches a discarded event', () => {
    const trace = new Trace({ limit: 4 })
    for (let number = 1; number <= 9; number++) trace.onEvent(number, number, 'timer', 0, -1, 't', number - 1)
    expect([...trace.events()].map(({ number }) => number)).toEqual([1, 2, 6])
    expect(() => trace.event(7)).toThrow(
      "event 7: the trace keeps the first 2 of this run's 9 events, and 1 in 4 after that",
    )
    expect(trace.chain(6).map(({ number }) => number)).toEqual([6])
    expect(trace.chain(2).map(({ number }) => number)).toEqual([1, 2])
  })

  test('event() throws for an out-of-range event number', () => {
    const trace = new Trace()
    relay(trace)
    for (const number of [0, 9, NaN]) {
      expect(() => trace.event(number)).toThrow(`event ${number}: this trace has events 1 to 8`)
    }
  })
})

describe('observers', () => {
  test("observers receive each event before the sends and reports from that event's handler", () => {
    const simulation = startedSimulation({ protocol: talker })
    const calls: string[] = []
    const observer: Observer = {
      onEvent: (_number, _time, kind) => void calls.push(kind),
      onSend: (time, from, to, message, arrival) =>
        void calls.push(`send ${from}→${to} ${message.type} ${time}–${arrival}`),
      onReport: (_time, at, event) => void calls.push(`report ${at} ${event}`),
    }
    simulation.observe(observer)
    say(simulation, 0, 1, 'a')
    simulation.run()
    expect(calls).toEqual(['command', 'send 0→1 a 0–10', 'message', 'report 1 got'])
  })

  test("observers don't affect the run's fingerprint", () => {
    const fingerprint = (isObserved: boolean): string => {
      const simulation = startedSimulation({ protocol: talker })
      if (isObserved) simulation.observe(new Trace())
      say(simulation, 0, 1, 'a', 'b')
      simulation.run()
      return simulation.fingerprint
    }
    expect(fingerprint(true)).toBe(fingerprint(false))
  })
})
