import {
  complete,
  constantLatency,
  duplication,
  loss,
  partition,
  ring,
  uniformLatency,
  type Host,
  type Message,
} from '@peerlab/engine'
import { Averaging, type AveragingOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { startNetwork, type Network, type NetworkOptions } from '../../support/network.ts'
import { plainData } from '../../support/plain-data.ts'
import { recordEvents } from '../../support/reports.ts'

interface Setup extends NetworkOptions, Partial<Omit<AveragingOptions, 'value'>> {
  readonly value?: (node: number) => number
}

const period = 1000

/** Starts an averaging network. By default it has 50 nodes, and node i has the value i. */
function averagers(setup: Setup = {}): Network<Averaging> {
  const { seed = 1, topology = complete(50), latency = constantLatency(20), value = (node) => node, ...options } = setup
  const create = (host: Host, node: number) => new Averaging(host, { period, value: value(node), ...options })
  return startNetwork(create, { seed, topology, latency, strict: true })
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const sumOf = ({ nodes }: Network<Averaging>): number => sum(nodes.map(({ value }) => value))

/** Returns the difference between the highest and lowest estimates. */
function spreadOf({ nodes }: Network<Averaging>): number {
  const values = nodes.map(({ value }) => value)
  return Math.max(...values) - Math.min(...values)
}

/** Drops new offers while the exchanges in flight complete. */
function settle({ simulation }: Network<Averaging>, time = 30 * period): void {
  const removeRule = simulation.addRule({
    name: 'no more offers',
    judge: ({ message }) => ({ kind: message.type === 'offer' ? 'drop' : 'pass' }),
  })
  simulation.runUntil(simulation.now + time)
  removeRule()
}

describe('averaging on a reliable network', () => {
  test.each(['cycles', 'periodic', 'poisson', 'rounds'] as const)(
    'the sum of all estimates stays constant when exchanges overlap, with %s timing',
    (timing) => {
      const run = averagers({ timing, latency: uniformLatency(0, 3 * period) })
      const before = sumOf(run)
      run.simulation.runUntil(40 * period)
      settle(run)
      expect(sumOf(run)).toBeCloseTo(before, 6)
    },
  )

  test('the sum of all estimates stays constant when a node starts several exchanges within one microsecond', () => {
    const run = averagers({ topology: complete(5), timing: 'poisson', period: 0.001, latency: constantLatency(0.1) })
    run.simulation.run({ maxEvents: 20_000 })
    expect(new Set(run.nodes.map(({ value }) => value)).size).toBeGreaterThan(1)
    settle(run, 0.3)
    expect(sumOf(run)).toBeCloseTo(10, 6)
  })

  test('converges on a ring, where each node has only two neighbors', () => {
    const run = averagers({ topology: ring(20) })
    run.simulation.runUntil(1000 * period)
    expect(run.nodes[0]!.value).toBeCloseTo(9.5, 6)
    expect(spreadOf(run)).toBeLessThan(1e-6)
  })

  test('each node starts one exchange per cycle, at a random offset within the cycle', () => {
    const { simulation } = averagers()
    const offers: number[][] = Array.from({ length: 50 }, () => [])
    simulation.observe({
      onSend: (time, from, _to, { type }) => void (type === 'offer' && offers[from]!.push(time)),
    })
    simulation.runUntil(30 * period - 0.001)
    for (const times of offers) {
      expect(times.map((time) => Math.floor(time / period))).toEqual(Array.from({ length: 30 }, (_, cycle) => cycle))
      // The offers' send times should be spread across the cycle, rather than fixed as with a periodic timer.
      const offsets = times.map((time) => time % period)
      expect(Math.max(...offsets) - Math.min(...offsets)).toBeGreaterThan(period / 2)
    }
  })

  test("converges to the new average after a node's input changes", () => {
    const run = averagers()
    run.simulation.runUntil(10 * period)
    run.simulation.command(7, { type: 'set', value: 57 })
    run.simulation.runUntil(60 * period)
    for (const { value } of run.nodes) expect(value).toBeCloseTo(25.5, 6)
  })
})

describe('averaging with network faults', () => {
  test('the sum of all estimates stays constant when packets are duplicated', () => {
    const run = averagers({ latency: uniformLatency(0, period / 2) })
    run.simulation.addRule(duplication(0.5))
    const before = sumOf(run)
    run.simulation.runUntil(40 * period)
    settle(run)
    expect(run.simulation.packets.copied).toBeGreaterThan(1000)
    expect(sumOf(run)).toBeCloseTo(before, 6)
  })

  test('estimates keep their sum and converge when the messages that start exchanges are lost', () => {
    const run = averagers()
    run.simulation.addRule({
      name: 'lose offers',
      judge: ({ message }, draw) => ({ kind: message.type === 'offer' && draw() < 0.5 ? 'drop' : 'pass' }),
    })
    const before = sumOf(run)
    run.simulation.runUntil(80 * period)
    expect(sumOf(run)).toBeCloseTo(before, 6)
    expect(spreadOf(run)).toBeLessThan(1e-6)
  })

  test('converges to a wrong average when replies are lost', () => {
    const run = averagers()
    run.simulation.addRule(loss(0.2))
    const before = sumOf(run)
    run.simulation.runUntil(80 * period)
    expect(Math.abs(sumOf(run) - before)).toBeGreaterThan(1)
    expect(spreadOf(run)).toBeLessThan(1e-4)
  })

  test('each side of a partition converges to its own average, and all nodes converge to one average after the partition heals', () => {
    const run = averagers()
    const heal = run.simulation.addRule(partition(Array.from({ length: 10 }, (_, node) => node)))
    run.simulation.runUntil(60 * period)
    expect(run.nodes[0]!.value).toBeCloseTo(4.5, 3)
    expect(run.nodes[49]!.value).toBeCloseTo(29.5, 3)
    heal()
    run.simulation.runUntil(120 * period)
    for (const { value } of run.nodes) expect(value).toBeCloseTo(24.5, 3)
  })

  test('a restarted node resets its estimate to its input value and resumes averaging', () => {
    const run = averagers()
    run.simulation.runUntil(20.5 * period)
    run.simulation.crash(3)
    run.simulation.runUntil(22 * period)
    run.simulation.restart(3)
    expect(run.nodes[3]!.value).toBe(3)
    run.simulation.runUntil(80 * period)
    expect(spreadOf(run)).toBeLessThan(1e-6)
    // The crash removed the node's value of 24.5 from the sum, and the restart added its input of 3.
    expect(run.nodes[3]!.value).toBeCloseTo((50 * 24.5 - 24.5 + 3) / 50, 2)
  })
})

describe('averaging with Byzantine peers', () => {
  test('ignores an unsolicited reply', () => {
    const run = averagers()
    run.simulation.runUntil(5.5 * period)
    const { value } = run.nodes[1]!
    run.simulation.inject(0, 1, { type: 'settle', time: run.simulation.now, difference: 1e6 })
    run.simulation.inject(0, 1, { type: 'settle', time: 0, difference: 1e6 })
    run.simulation.addRule(loss(1))
    run.simulation.runUntil(run.simulation.now + 20)
    expect(Math.abs(run.nodes[1]!.value - value)).toBeLessThan(50)
  })

  test('a node reports malformed messages without changing its estimate or crashing', async () => {
    const message = fc.oneof(
      fc.record({
        type: fc.constantFrom('offer', 'settle'),
        time: plainData,
        value: plainData,
        difference: plainData,
      }),
      fc.constantFrom(
        { type: 'offer', time: -1, value: 0 },
        { type: 'offer', time: 5, value: 1e16 },
        { type: 'offer', value: 4 },
        { type: 'settle', time: 5 },
        { type: 'hello' },
      ),
    )
    await fc.assert(
      fc.property(fc.array(message, { minLength: 1, maxLength: 10 }), (messages) => {
        const isOffer = ({ type, time, value }: { type: string; time?: unknown; value?: unknown }): boolean =>
          type === 'offer' && typeof time === 'number' && time >= 0 && typeof value === 'number'
        const garbage = messages.filter((each) => !isOffer(each) || Math.abs((each as { value: number }).value) > 1e15)
        const run = averagers({ topology: complete(2), latency: constantLatency(0) })
        const reports = recordEvents(run.simulation)
        for (const each of garbage) run.simulation.inject(0, 1, each as Message)
        run.simulation.runUntil(0)
        expect(run.nodes[1]!.value).toBe(1)
        expect(reports.every((event) => event === 'malformed')).toBe(true)
        run.simulation.runUntil(5 * period)
        expect(run.nodes[1]!.value).toBe(0.5)
      }),
      cases(100),
    )
  })
})

test('the constructor rejects an invalid value or period, naming the option and its range', () => {
  expect(() => averagers({ value: () => NaN })).toThrow(
    'value is NaN; it must be a number from -1000000000000000 to 1000000000000000',
  )
  expect(() => averagers({ period: 0 })).toThrow('period is 0; it must be a number from 0.001')
})
