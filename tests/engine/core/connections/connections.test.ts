import {
  complete,
  constantLatency,
  cutLink,
  deriveStream,
  duplication,
  extraDelay,
  loss,
  uniformLatency,
} from '@peerlab/engine'
import type { Address, Command, ConnectionHost, Message, SimulationOptions } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { node, startedSimulation } from '../../../support/nodes.ts'

/** Links carry one full segment per millisecond, and a round trip takes 100 ms, so a window opens to 100 segments. */
const segmentPerMs = 1_500_000
const warm = { connections: { warm: true } }

function network(options: Partial<SimulationOptions> = {}) {
  const arrivals = new Map<string, number>()
  const drops = new Map<string, string>()
  const simulation = startedSimulation({
    latency: constantLatency(50),
    bandwidth: () => ({ up: segmentPerMs, down: segmentPerMs }),
    connections: {},
    protocol: node(() => ({
      onCommand(host, command) {
        const { type, to, segments } = command as Command & { to: Address; segments: number }
        if (type === 'cancel') (host as ConnectionHost).cancelSends(to, (message) => message.type !== 'kept')
        else
          host.send(to, { type, data: new Uint8Array(1460 * segments - 30) } as Message, {
            urgent: type.startsWith('urgent'),
          })
      },
      onMessage: (host, _from, { type }) => arrivals.set(type, Math.round(host.now)),
    })),
    ...options,
  })
  simulation.observe({ onDrop: (_time, _from, _to, { type }, reason) => drops.set(type, reason) })
  return {
    simulation,
    arrivals,
    drops,
    send: (type: string, from: number, to: number, segments: number) =>
      simulation.command(from, { type, to, segments }),
    finish() {
      simulation.run()
      return Object.fromEntries(arrivals)
    },
  }
}

describe('congestion windows', () => {
  test.each([
    [10, 60],
    [11, 151],
    [30, 170],
    [70, 290],
  ])('a new connection delivers %i segments in %i ms, doubling a window of ten', (segments, time) => {
    const { send, finish } = network()
    send('a', 0, 1, segments)
    expect(finish()).toEqual({ a: time })
  })

  test.each([
    ['stays open during a short pause', 500, true, 120],
    ['halves after one timeout', 600, true, 180],
    ['halves again after a second timeout', 900, true, 260],
    ['closes after a long pause', 2000, true, 290],
    ['stays open if restartAfterIdle is off', 60_000, false, 120],
  ])('the window %s', (_, time, restartAfterIdle, delay) => {
    const { simulation, send, finish } = network({ connections: { restartAfterIdle } })
    send('a', 0, 1, 70)
    simulation.runUntil(time)
    send('b', 0, 1, 70)
    expect(finish()['b']).toBe(time + delay)
  })

  test('a larger initial window saves round trips', () => {
    const { send, finish } = network({ connections: { initialWindow: 30 * 1500 } })
    send('a', 0, 1, 70)
    expect(finish()).toEqual({ a: 190 })
  })

  test.each([
    [790, 330],
    [810, 910],
  ])('a 600 ms round trip extends the idle timeout: after %i ms, a message takes %i ms', (pause, delay) => {
    const { simulation, send, finish } = network({ latency: constantLatency(300) })
    send('a', 0, 1, 30)
    const lastSentAt = 620
    simulation.runUntil(lastSentAt + pause)
    send('b', 0, 1, 30)
    expect(finish()['b']).toBe(lastSentAt + pause + delay)
  })

  test.each([
    ['does not open a new window', {}, 290],
    ['does not keep a warm window open', warm, 290],
  ])('a trickle of single packets %s', (_, options, delay) => {
    const { simulation, send, finish } = network(options)
    for (const time of [500, 1000, 1500, 2000]) {
      send('ping', 0, 1, 1)
      simulation.runUntil(time)
    }
    send('large', 0, 1, 70)
    expect(finish()['large']).toBe(2000 + delay)
  })

  test('a later message does not postpone the end of a round', () => {
    const { simulation, send, finish } = network()
    send('a', 0, 1, 5)
    simulation.runUntil(50)
    send('b', 0, 1, 25)
    expect(finish()['b']).toBe(100 + 20 + 50)
  })

  test('a round starts only when its flight gets a turn on the uplink', () => {
    const { send, finish } = network()
    send('a', 0, 1, 11)
    send('b', 0, 2, 11)
    expect(finish()).toEqual({ a: 151, b: 161 })
  })

  test('a round trip adds the latencies of both directions', () => {
    const { send, finish } = network({ latency: { micros: (from) => (from === 0 ? 20_000 : 80_000) } })
    send('a', 0, 1, 11)
    expect(finish()['a']).toBe(100 + 1 + 20)
  })

  test('single packets count against the window', () => {
    const { send, finish } = network()
    for (let i = 1; i <= 11; i++) send(`m${i}`, 0, 1, 1)
    expect(finish()).toMatchObject({ m10: 61, m11: 152 })
  })
})

describe('sharing', () => {
  test.each([
    ['one after another if they fit in the window', 50, { a: 100, b: 150 }],
    ['side by side if they are much larger than the window', 1000, { a: 1950, b: 2050 }],
  ])('copies leave %s', (_, segments, expected) => {
    const { send, finish } = network(warm)
    send('a', 0, 1, segments)
    send('b', 0, 2, segments)
    expect(finish()).toEqual(expected)
  })

  test('a fast sender gets the part of a downlink that a slow sender cannot use', () => {
    const bandwidth = (index: number) => ({ up: segmentPerMs / (index === 1 ? 4 : 1), down: segmentPerMs })
    const { send, finish } = network({ ...warm, bandwidth })
    send('slow', 1, 0, 1000)
    send('fast', 2, 0, 750)
    expect(finish()).toEqual({ fast: 1050, slow: 4050 })
  })

  test('a slow receiver has a small window, so its copy delays the next one only briefly', () => {
    const bandwidth = (index: number) => ({ up: segmentPerMs, down: segmentPerMs / (index === 1 ? 10 : 1) })
    const { send, finish } = network({ ...warm, bandwidth })
    send('slow', 0, 1, 1000)
    send('fast', 0, 2, 90)
    // It waits for ten segments, and then gets 90% of the uplink.
    expect(finish()['fast']).toBe(10 + 100 + 50)
  })

  test('a small message waits behind a large one only on the same connection', () => {
    const { simulation, send, finish } = network(warm)
    send('large', 0, 1, 1000)
    simulation.runUntil(100)
    send('same', 0, 1, 1)
    send('other', 0, 2, 1)
    expect(finish()).toEqual({ other: 152, large: 1051, same: 1053 })
  })

  test('bytes count as sent as they leave, and as queued until then', () => {
    const { simulation, send } = network(warm)
    send('a', 0, 1, 1000)
    simulation.runUntil(400)
    expect(simulation.bytes(0).sent).toBe(600_000)
    expect(simulation.bytes(0).queued).toBeCloseTo(900_000, -2)
  })

  test.each([1, 100])('the receiver counts the bytes of %i segments once', (segments) => {
    const { simulation, send, finish } = network()
    send('a', 0, 1, segments)
    finish()
    expect(simulation.bytes(1).received).toBeCloseTo(1500 * segments, -2)
  })

  test('the number of steps does not grow with the size of a message', () => {
    const steps = [200, 20_000].map((segments) => {
      const { simulation, send } = network()
      send('a', 0, 1, segments)
      let count = 0
      for (; simulation.nextTime < Infinity; count++) simulation.runUntil(simulation.nextTime)
      return count
    })
    expect(steps[1]).toBe(steps[0])
  })

  test('unlimited bandwidth and zero latency deliver at once', () => {
    const { send, finish } = network({
      latency: constantLatency(0),
      bandwidth: () => ({ up: Infinity, down: Infinity }),
    })
    send('a', 0, 1, 1000)
    expect(finish()).toEqual({ a: 0 })
  })
})

describe('faults', () => {
  test.each(['sender down', 'cut link'])('a transfer that ends with "%s" frees its bandwidth', (reason) => {
    const { simulation, drops, send, finish } = network(warm)
    send('lost', 1, 0, 1000)
    send('kept', 2, 0, 1000)
    simulation.runUntil(400)
    if (reason === 'cut link') simulation.addRule(cutLink(0, 1))
    else simulation.crash(1)
    expect(finish()).toEqual({ kept: 1250 })
    expect(drops.get('lost')).toBe(reason)
  })

  test('a restarted receiver loses the transfer in progress, and repeats slow start', () => {
    const { simulation, send, finish } = network(warm)
    send('before', 0, 1, 1000)
    simulation.runUntil(400)
    simulation.crash(1)
    simulation.restart(1)
    send('after', 0, 1, 70)
    expect(finish()).toEqual({ after: 690 })
  })

  test.each([0, 1])('a connection that opens after node %i has restarted is not warm', (restarted) => {
    const { simulation, send, finish } = network(warm)
    simulation.crash(restarted)
    simulation.restart(restarted)
    send('a', 0, 1, 70)
    expect(finish()).toEqual({ a: 290 })
  })

  test('a restarted sender does not wait for the flights that it lost', () => {
    const { simulation, send, finish } = network(warm)
    send('before', 0, 1, 100)
    simulation.crash(0)
    simulation.restart(0)
    send('after', 0, 2, 10)
    expect(finish()).toEqual({ after: 60 })
  })

  test('a transfer to a crashed node uses no bandwidth', () => {
    const { simulation, send, finish } = network(warm)
    simulation.crash(1)
    send('a', 0, 1, 1000)
    finish()
    expect(simulation.bytes(0).sent).toBe(0)
  })

  test('a rule that is removed at once leaves transfers alone', () => {
    const { simulation, send, finish } = network(warm)
    send('a', 0, 1, 100)
    const removeRule = simulation.addRule(cutLink(0, 1))
    removeRule()
    expect(finish()).toEqual({ a: 150 })
  })

  test('a rule sees a message only once if it is sent right after the rule is added', () => {
    const { simulation, send, finish } = network()
    let calls = 0
    simulation.addRule({ name: 'count', judge: () => (calls++, { kind: 'pass' }) })
    send('a', 0, 1, 100)
    finish()
    expect(calls).toBe(1)
  })

  test('cancelSends withdraws the matching messages, except for the one that is being sent', () => {
    const { drops, send, finish } = network(warm)
    for (const type of ['first', 'second', 'kept', 'cancel']) send(type, 0, 1, 100)
    expect(finish()).toEqual({ first: 150, kept: 250 })
    expect(drops.get('second')).toBe('canceled')
  })

  test.each([1, 2, 3])('random faults keep messages in order, and account for each one (seed %i)', (seed) => {
    const random = deriveStream(seed, 'traffic')
    const { simulation, arrivals, send, finish } = network({
      seed,
      topology: complete(5),
      latency: uniformLatency(1, 80),
    })
    for (const rule of [duplication(0.1), extraDelay(0, 200)]) simulation.addRule(rule)
    const pairs = Array.from({ length: 600 }, (_, index) => {
      const from = random.integer(5)
      const to = random.integer(5)
      const fault = random.integer(50)
      simulation.runUntil(5 * index)
      simulation.restart(from)
      send(fault === 0 ? 'cancel' : String(index), from, to, random.pick([1, 1, 2, 15, 120]))
      if (fault === 1) simulation.crash(to)
      if (fault === 2) simulation.schedule(5 * index + 50, 'heal', simulation.addRule(loss(0.3)))
      return `${from} ${to}`
    })
    finish()
    expect(arrivals.size).toBeGreaterThan(100)
    expect(simulation.packets.inFlight).toBe(0)
    for (const order of Map.groupBy([...arrivals.keys()].map(Number), (index) => pairs[index]).values())
      expect(order).toEqual(order.toSorted((a, b) => a - b))
  })
})

test('urgent messages pass the waiting ones in order, but not the one being sent', () => {
  const { send, finish } = network(warm)
  for (const type of ['a', 'b', 'urgent1', 'c', 'urgent2']) send(type, 0, 1, 10)
  expect(finish()).toEqual({ a: 60, urgent1: 70, urgent2: 80, b: 90, c: 100 })
})

test.each([
  [{ bandwidth: undefined }, 'connections requires the bandwidth option'],
  [{ connections: false }, 'connections is false'],
  [{ connections: { warm: 1 } }, 'connections.warm is 1'],
  [{ connections: { initialWindow: 10 } }, 'connections.initialWindow is 10'],
  [{ connections: { cold: true } }, 'no option "cold"'],
])('rejects the options %o', (options, error) => {
  expect(() => network(options as never)).toThrow(error)
})
