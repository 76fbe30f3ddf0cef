import {
  constantLatency,
  deriveStream,
  duplication,
  loss,
  partition,
  randomOut,
  ring,
  topologyFromEdges,
  uniformLatency,
  type Host,
  type Message,
} from '@peerlab/engine'
import { componentSizes } from '@peerlab/engine/measures'
import { Cyclon, type CyclonOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../support/expect-between.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { startNetwork, type Network, type NetworkOptions } from '../../support/network.ts'
import { plainData } from '../../support/plain-data.ts'
import { summarize } from '../../support/statistics.ts'
import { recordEvents } from '../../support/reports.ts'

const period = 1000

type Overlay = Network<Cyclon>

type Setup = NetworkOptions & Partial<CyclonOptions>

/** Starts an overlay. By default, it has 300 nodes with 20 random neighbors each. */
function overlay({ seed = 1, latency = constantLatency(0), ...options }: Setup = {}): Overlay {
  const { topology = randomOut(300, 20, deriveStream(seed, 'start')) } = options
  const strict = topology.size < 100 // validates every message, which is slow
  const create = (host: Host) => new Cyclon(host, { period, timing: 'periodic', ...options })
  return startNetwork(create, { seed, topology, latency, strict })
}

/** Returns the outgoing links of all online nodes. */
function linksOf({ simulation, nodes }: Overlay): [from: number, to: number][] {
  return nodes.flatMap(({ view }, node) =>
    simulation.isUp(node) ? Array.from(view.keys(), (peer): [number, number] => [node, peer]) : [],
  )
}

/** Returns each node's in-degree, counting only the views of online nodes. */
function inDegrees(run: Overlay): number[] {
  const degrees = new Array<number>(run.simulation.size).fill(0)
  for (const [, to] of linksOf(run)) degrees[to]!++
  return degrees
}

/** Returns the sizes of the connected components of online nodes, largest first. */
function componentsOf(run: Overlay): number[] {
  const { simulation } = run
  return componentSizes(topologyFromEdges(simulation.size, linksOf(run)), (node) => simulation.isUp(node))
}

function standardDeviation(values: readonly number[]): number {
  const { standardError, count } = summarize(values)
  return standardError * Math.sqrt(count)
}

function crashAtRandom({ simulation }: Overlay, count: number): void {
  const nodes = Array.from({ length: simulation.size }, (_, node) => node)
  for (const node of deriveStream(7, 'crash').sample(nodes, count)) simulation.crash(node)
}

describe("a node's partial view", () => {
  test("a node's view never exceeds viewSize or includes the node itself, despite packet loss, duplication, and crashes", async () => {
    await fc.assert(
      fc.property(
        fc.record({
          seed: fc.nat(),
          viewSize: fc.integer({ min: 1, max: 12 }),
          shuffle: fc.double({ min: 0, max: 1, noNaN: true }),
          lost: fc.double({ min: 0, max: 0.5, noNaN: true }),
          doubled: fc.double({ min: 0, max: 0.5, noNaN: true }),
          crashes: fc.array(fc.nat(29), { maxLength: 5 }),
        }),
        ({ seed, viewSize, shuffle, lost, doubled, crashes }) => {
          const shuffleLength = 1 + Math.floor(shuffle * (viewSize - 1))
          const topology = randomOut(30, 5, deriveStream(seed, 'start'))
          const run = overlay({ seed, topology, viewSize, shuffleLength, latency: uniformLatency(0, 2500) })
          run.simulation.addRule(loss(lost))
          run.simulation.addRule(duplication(doubled))
          run.simulation.observe({
            onEvent: () => {
              for (const [node, { view }] of run.nodes.entries()) {
                if (view.size > viewSize || view.has(run.simulation.addresses.addressOf(node)))
                  throw new Error(`node ${node} has an invalid view: ${[...view.keys()].join()}`)
              }
            },
          })
          for (const [i, node] of crashes.entries()) {
            run.simulation.runUntil((2 * i + 3) * period)
            run.simulation.crash(node)
            run.simulation.runUntil((2 * i + 4) * period)
            run.simulation.restart(node)
          }
          run.simulation.runUntil(20 * period)
          expect(linksOf(run).length).toBeGreaterThan(0)
        },
      ),
      cases(30),
    )
  })

  test("a node's view keeps its size through shuffles when no packets are lost", () => {
    const run = overlay()
    run.simulation.runUntil(50 * period)
    expect(linksOf(run).length).toBe(300 * 20)
  })

  test("a node's view retains few of its initial entries after 30 rounds", () => {
    const run = overlay()
    const first = run.nodes.map(({ view }) => new Set(view.keys()))
    run.simulation.runUntil(30 * period)
    const kept = run.nodes.map(({ view }, node) => [...view.keys()].filter((peer) => first[node]!.has(peer)).length)
    // Two random views of 20 entries have 20 · 20 / 299 entries in common on average.
    expect(summarize(kept).mean).toBeLessThan(2 * ((20 * 20) / 299))
  })

  test('views fill up within 20 rounds when the initial topology is a ring', () => {
    const run = overlay({ topology: ring(300), latency: constantLatency(20) })
    run.simulation.runUntil(20 * period)
    expectBetween(summarize(run.nodes.map(({ view }) => view.size)).mean, 19.5, 20)
    expect(componentsOf(run)).toEqual([300])
  })
})

describe('in-degrees', () => {
  test('in-degrees become more uniform than in a random graph', () => {
    const run = overlay({ topology: randomOut(500, 20, deriveStream(1, 'start')) })
    const before = standardDeviation(inDegrees(run))
    run.simulation.runUntil(60 * period)
    // In a random graph, in-degrees are binomial with a standard deviation of √(20 · (1 - 20/499)).
    const random = Math.sqrt(20 * (1 - 20 / 499))
    expect(Math.abs(before / random - 1)).toBeLessThan(0.1)
    expect(standardDeviation(inDegrees(run))).toBeLessThan(0.7 * random)
  })

  test('a new node that starts with one neighbor eventually reaches a typical in-degree', () => {
    const others = randomOut(299, 20, deriveStream(3, 'start'))
    const edges = Array.from({ length: 299 }, (_, node) => [...others.neighbors(node)].map((to) => [node, to] as const))
    const topology = topologyFromEdges(300, [...edges.flat(), [299, 0]], { directed: true })
    const run = overlay({ topology, latency: constantLatency(20) })
    expect(run.nodes[299]!.view.size).toBe(1)
    expect(inDegrees(run)[299]).toBe(0)
    run.simulation.runUntil(30 * period)
    expect(run.nodes[299]!.view.size).toBe(20)
    expectBetween(inDegrees(run)[299], 10, 32)
  })
})

describe('dead nodes', () => {
  test('the overlay stays connected when two thirds of the nodes fail at once', () => {
    for (const seed of [1, 2, 3]) {
      const run = overlay({ seed })
      run.simulation.runUntil(40 * period)
      crashAtRandom(run, 200)
      expect(componentsOf(run), `seed ${seed}`).toEqual([100])
    }
  })

  test('dead nodes disappear from all views within 60 rounds and are replaced by live nodes', () => {
    const run = overlay({ latency: constantLatency(20) })
    run.simulation.runUntil(40 * period)
    crashAtRandom(run, 150)
    const dead = (): number => linksOf(run).filter(([, to]) => !run.simulation.isUp(to)).length
    expectBetween(dead(), 1400, 1600)
    // A dead node's entries are never refreshed, so they become the oldest and are contacted first.
    run.simulation.runUntil((40 + 3 * 20) * period)
    expect(dead()).toBe(0)
    expectBetween(summarize(inDegrees(run).filter((_, node) => run.simulation.isUp(node))).mean, 19, 20)
  })

  test('a node reports no-answer when it contacts a dead node', () => {
    const run = overlay()
    const unanswered = () =>
      run.reports.filter(({ event }) => event === 'no-answer').map(({ detail }) => detail['peer'])
    run.simulation.runUntil(10 * period)
    expect(unanswered()).toEqual([])
    run.simulation.crash(5)
    const pointers = inDegrees(run)[5]
    run.simulation.runUntil(80 * period)
    expect(new Set(unanswered())).toEqual(new Set([5]))
    expect(unanswered().length).toBeGreaterThan(pointers! / 2)
  })
})

test('the overlay stays connected with nearly full views under 20% loss and duplication', () => {
  const run = overlay({ latency: uniformLatency(5, 50) })
  run.simulation.addRule(loss(0.2))
  run.simulation.addRule(duplication(0.2))
  run.simulation.runUntil(100 * period)
  expect(componentsOf(run)).toEqual([300])
  expectBetween(summarize(run.nodes.map(({ view }) => view.size)).mean, 19, 20)
})

test('the overlay reconnects after a partition that lasts 5 rounds, but not after one that lasts 100 rounds', () => {
  const half = Array.from({ length: 150 }, (_, node) => node)
  const across = (run: Overlay): number => linksOf(run).filter(([from, to]) => from < 150 !== to < 150).length
  const [short, long] = [5, 100].map((rounds) => {
    const run = overlay({ latency: constantLatency(20) })
    run.simulation.runUntil(40 * period)
    const heal = run.simulation.addRule(partition(half))
    run.simulation.runUntil((40 + rounds) * period)
    heal()
    run.simulation.runUntil((40 + rounds + 40) * period)
    return across(run) / linksOf(run).length
  })
  expectBetween(short, 0.45, 0.6)
  expect(long).toBe(0)
})

describe('malicious peers', () => {
  const accomplices = Array.from({ length: 8 }, (_, i) => ({ address: 1_000_000 + i, age: 0 }))

  test('a malicious peer can inject entries through a shuffle request, but not through an unsolicited reply', () => {
    const run = overlay()
    run.simulation.runUntil(10.5 * period)
    run.simulation.inject(0, 1, { type: 'shuffle-reply', number: 0, entries: accomplices })
    run.simulation.runUntil(10.5 * period)
    expect([...run.nodes[1]!.view.keys()].some((peer) => peer >= 1_000_000)).toBe(false)
    run.simulation.inject(0, 1, { type: 'shuffle', number: 0, entries: accomplices })
    run.simulation.runUntil(10.5 * period)
    expect([...run.nodes[1]!.view.keys()].filter((peer) => peer >= 1_000_000).length).toBe(8)
    expect(run.nodes[1]!.view.size).toBe(20)
  })

  test('a shuffle is rejected if it has more than shuffleLength entries', () => {
    const run = overlay()
    const entries = [...accomplices, { address: 2_000_000, age: 0 }]
    const reports = recordEvents(run.simulation)
    run.simulation.inject(0, 1, { type: 'shuffle', number: 0, entries })
    run.simulation.runUntil(0)
    expect(reports).toEqual(['malformed'])
    expect([...run.nodes[1]!.view.keys()].some((peer) => peer >= 1_000_000)).toBe(false)
  })

  test('malformed messages cannot change a view or crash a node', async () => {
    const entry = fc.record({ address: fc.oneof(fc.nat(9), plainData), age: fc.oneof(fc.nat(9), plainData) })
    const message = fc.record({
      type: fc.constantFrom('shuffle', 'shuffle-reply', 'nonsense'),
      number: fc.oneof(fc.nat(), plainData),
      entries: fc.oneof(fc.array(entry, { maxLength: 10 }), plainData),
    })
    const isCount = (value: unknown): boolean => Number.isInteger(value) && (value as number) >= 0
    const isWellFormed = ({ type, number, entries }: { type: string; number: unknown; entries: unknown }): boolean =>
      type !== 'nonsense' &&
      isCount(number) &&
      Array.isArray(entries) &&
      entries.length <= 8 &&
      entries.every(
        (each) => isCount(each?.address) && each.address < 2 ** 48 && isCount(each.age) && each.age <= 2 ** 31,
      )
    await fc.assert(
      fc.property(fc.array(message, { minLength: 1, maxLength: 8 }), (messages) => {
        const run = overlay({ topology: ring(4) })
        const before = [...run.nodes[1]!.view]
        let malformed = 0
        run.simulation.observe({ onReport: (_time, _node, event) => void (event === 'malformed' && malformed++) })
        const garbage = messages.filter((each) => !isWellFormed(each))
        for (const each of garbage) run.simulation.inject(0, 1, each as Message)
        run.simulation.runUntil(0)
        expect(malformed).toBe(garbage.length)
        expect([...run.nodes[1]!.view]).toEqual(before)
        // Well-formed messages with bogus contents must not crash the node either.
        for (const each of messages) run.simulation.inject(0, 1, each as Message)
        run.simulation.runUntil(5 * period)
        expect(run.nodes[1]!.view.size).toBeGreaterThan(0)
      }),
      cases(200),
    )
  })
})

test("an invalid option is rejected with an error that states the option's name and valid range", () => {
  const make = (options: Partial<CyclonOptions>) => (): unknown => overlay(options)
  expect(make({ viewSize: 0 })).toThrow('viewSize is 0; it must be an integer from 1 to 1000')
  expect(make({ viewSize: 5, shuffleLength: 6 })).toThrow('shuffleLength is 6; it must be an integer from 1 to 5')
})
