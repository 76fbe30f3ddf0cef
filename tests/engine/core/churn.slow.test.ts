import {
  complete,
  deriveStream,
  exponentialSpans,
  gamma,
  paretoSpans,
  ring,
  startChurn,
  weibullSpans,
  type ChurnChange,
  type ChurnOptions,
  type Simulation,
  type Spans,
} from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { Chatter } from '../../support/chatter.ts'
import { changesOf, firstSpans } from '../../support/churn.ts'
import { silent, startedSimulation } from '../../support/nodes.ts'
import { summarize } from '../../support/statistics.ts'

interface Distribution {
  readonly spans: Spans
  /** The survival function: the probability that a period lasts longer than `time`. */
  readonly tail: (time: number) => number
  readonly deviation: number
}

/** Each distribution has a mean of 1,000 ms and is paired with its closed-form tail and standard deviation. */
const weibullScale = 1000 / gamma(1 + 1 / 0.6)
const distributions: { readonly [name: string]: Distribution } = {
  exponential: { spans: exponentialSpans(1000), tail: (time) => Math.exp(-time / 1000), deviation: 1000 },
  Weibull: {
    spans: weibullSpans(1000, 0.6),
    tail: (time) => Math.exp(-Math.pow(time / weibullScale, 0.6)),
    deviation: Math.sqrt(weibullScale ** 2 * gamma(1 + 2 / 0.6) - 1000 ** 2),
  },
  Pareto: {
    spans: paretoSpans(1000, 3),
    tail: (time) => Math.pow(1 + time / 2000, -3),
    deviation: Math.sqrt(3) * 1000,
  },
}

function expectShare(share: number, expected: number, count: number): void {
  const error = Math.sqrt((expected * (1 - expected)) / count)
  expect(Math.abs(share - expected), `${share}, expected ${expected} ± ${error}`).toBeLessThan(4 * error)
}

/** Creates a ring network with churn starting at time 0. */
function churningRing(
  size: number,
  options: ChurnOptions,
  seed = 1,
): { simulation: Simulation; changes: ChurnChange[] } {
  const simulation = startedSimulation({ seed, topology: ring(size), protocol: silent })
  const changes = changesOf(simulation)
  startChurn(simulation, options)
  return { simulation, changes }
}

function onlineFraction(simulation: Simulation): number {
  let up = 0
  for (let node = 0; node < simulation.size; node++) if (simulation.isUp(node)) up++
  return up / simulation.size
}

describe.each(Object.entries(distributions))('%s churn periods', (name, { spans, tail, deviation }) => {
  test('the durations of online and offline periods have the expected mean and tail probability', () => {
    const size = 100
    const count = 60
    const { simulation, changes } = churningRing(size, { up: spans, down: exponentialSpans(50) })
    simulation.runUntil(count * 8000)
    const { up, down } = firstSpans(changes, size, count)
    expect(Math.abs(summarize(up).mean - 1000)).toBeLessThan((4 * deviation) / Math.sqrt(up.length))
    expect(Math.abs(summarize(down).mean - 50)).toBeLessThan((4 * 50) / Math.sqrt(down.length))
    for (const time of [50, 300, 1000, 3000, 6000]) {
      expectShare(up.filter((span) => span > time).length / up.length, tail(time), up.length)
    }
  })

  test('remaining() follows the residual lifetime distribution', () => {
    const count = 20_000
    const random = deriveStream(4, 'remaining', name)
    const left = Array.from({ length: count }, () => spans.remaining(random))
    for (const time of [50, 300, 1000, 3000]) {
      // Compute 1 - (∫ tail from 0 to time) / mean using the midpoint rule.
      const steps = 20_000
      let integral = 0
      for (let step = 0; step < steps; step++) integral += (tail(((step + 0.5) * time) / steps) * time) / steps
      expectShare(left.filter((span) => span > time).length / count, 1 - integral / 1000, count)
    }
  })

  test('availability equals mean uptime / (mean uptime + mean downtime) for any downtime distribution', () => {
    for (const { spans: down } of Object.values(distributions)) {
      const { simulation } = churningRing(4000, { up: spans, down, begin: 'stationary' })
      simulation.runUntil(5000)
      expectShare(onlineFraction(simulation), 0.5, simulation.size)
    }
    const { simulation } = churningRing(4000, { up: spans, down: weibullSpans(250, 0.7), begin: 'stationary' })
    simulation.runUntil(5000)
    expectShare(onlineFraction(simulation), 0.8, simulation.size)
  })

  test('availability and the crash rate are constant from time 0 with a stationary start', () => {
    const size = 3000
    const { simulation, changes } = churningRing(size, { up: spans, down: weibullSpans(500, 0.5), begin: 'stationary' })
    simulation.runUntil(0)
    expectShare(onlineFraction(simulation), 2 / 3, size)
    changes.length = 0
    for (const window of [0, 1, 2, 3, 4, 5]) {
      simulation.runUntil((window + 1) * 100)
      expectShare(onlineFraction(simulation), 2 / 3, size)
      const crashes = new Array<number>(size).fill(0)
      for (const { node, up, time } of changes) if (!up && time > window * 100) crashes[node]!++
      const { mean, standardError } = summarize(crashes)
      expect(Math.abs(mean - 100 / 1500), `window ${window}`).toBeLessThan(4 * standardError)
    }
  })
})

describe('startChurn', () => {
  const options: ChurnOptions = { up: weibullSpans(400, 0.5), down: paretoSpans(200, 2), begin: 'stationary' }

  test('starts with every node online by default', () => {
    const { simulation, changes } = churningRing(500, { up: exponentialSpans(1e6), down: exponentialSpans(1e6) })
    simulation.runUntil(1)
    expect(onlineFraction(simulation)).toBe(1)
    expect(changes).toEqual([])
  })

  test('produces the same schedule for the same seed and a different one for a different seed', () => {
    const run = (seed: number): [string, ChurnChange[]] => {
      const { simulation, changes } = churningRing(50, options, seed)
      simulation.runUntil(3000)
      return [simulation.fingerprint, changes]
    }
    expect(run(7)).toEqual(run(7))
    expect(run(7)[1]).not.toEqual(run(8)[1])
  })

  test("a node's churn schedule doesn't depend on the network size or on which other nodes churn", () => {
    const timesOf = (node: number, size: number, nodes?: number[]): ChurnChange[] => {
      const { simulation, changes } = churningRing(size, nodes === undefined ? options : { ...options, nodes })
      simulation.runUntil(20_000)
      return changes.filter((change) => change.node === node)
    }
    expect(timesOf(3, 5).length).toBeGreaterThan(10)
    expect(timesOf(3, 6)).toEqual(timesOf(3, 5))
    expect(timesOf(3, 40)).toEqual(timesOf(3, 5))
    expect(timesOf(3, 5, [4, 3])).toEqual(timesOf(3, 5))
  })

  test('keeps the schedule independent of protocol traffic', () => {
    const ledger = new Map()
    const chatty = startedSimulation({
      topology: complete(8),
      protocol: (host) => new Chatter(host, ledger),
    })
    const changes = changesOf(chatty)
    startChurn(chatty, options)
    chatty.runUntil(3000)
    const quiet = churningRing(8, options)
    quiet.simulation.runUntil(3000)
    expect(ledger.size).toBeGreaterThan(100)
    expect(changes).toEqual(quiet.changes)
  })

  test('affects only the nodes listed in the nodes option', () => {
    const { simulation, changes } = churningRing(10, { ...options, nodes: new Set([2, 5]) })
    simulation.runUntil(20_000)
    expect(new Set(changes.map(({ node }) => node))).toEqual(new Set([2, 5]))
  })

  test('the event queue holds at most one pending crash or restart per node', () => {
    const simulation = startedSimulation({ topology: ring(20) })
    const schedule = simulation.schedule.bind(simulation)
    let pending = 0
    let maxPending = 0
    let total = 0
    simulation.schedule = (time, label, action) => {
      maxPending = Math.max(maxPending, ++pending)
      total++
      schedule(time, label, () => {
        pending--
        action()
      })
    }
    startChurn(simulation, options)
    simulation.runUntil(50_000)
    expect(total).toBeGreaterThan(1000)
    expect(maxPending).toBeLessThanOrEqual(20)
  })

  test('churn stops when the returned function is called, leaving each node in its current state', () => {
    const simulation = startedSimulation({ topology: ring(50) })
    const changes = changesOf(simulation)
    const stop = startChurn(simulation, options)
    simulation.runUntil(500)
    const count = changes.length
    const up = onlineFraction(simulation)
    stop()
    stop()
    expect(simulation.run({ until: 100_000 })).toBe('idle')
    expect(changes.length).toEqual(count)
    expect(onlineFraction(simulation)).toEqual(up)
    expect(count).toBeGreaterThan(50)
    startChurn(simulation, options)()
    simulation.runUntil(200_000)
    expect(changes.length).toBe(count)
  })

  test('calling startChurn() again produces the same schedule, unless the call uses a different label', () => {
    const spansAfter = (label: string): number[] => {
      const simulation = startedSimulation({ topology: ring(3) })
      startChurn(simulation, { ...options, begin: 'all-up' })()
      simulation.runUntil(1000)
      const changes = changesOf(simulation)
      startChurn(simulation, { ...options, begin: 'all-up', label })
      simulation.runUntil(100_000)
      return changes.map(({ time }) => time - 1000)
    }
    const first = churningRing(3, { ...options, begin: 'all-up' })
    first.simulation.runUntil(99_000)
    const times = first.changes.map(({ time }) => time)
    const maxDeviation = (label: string): number => {
      const again = spansAfter(label)
      return Math.max(...again.slice(0, 20).map((time, i) => Math.abs(time - times[i]!)))
    }
    expect(spansAfter('').length).toBe(times.length)
    expect(maxDeviation('')).toBeLessThan(0.01) // Allow for rounding, since one run is offset by 1,000 ms.
    expect(maxDeviation('again')).toBeGreaterThan(1)
  })

  test('churn follows its original schedule when a node is crashed or restarted manually', () => {
    const alone = churningRing(6, options)
    alone.simulation.runUntil(20_000)
    const disturbed = churningRing(6, options)
    for (const time of [300, 900, 1500, 4000]) {
      disturbed.simulation.runUntil(time)
      for (let node = 0; node < 3; node++) {
        if (disturbed.simulation.isUp(node)) disturbed.simulation.crash(node)
        else disturbed.simulation.restart(node)
      }
    }
    disturbed.simulation.runUntil(20_000)
    const times = ({ changes }: { changes: ChurnChange[] }): string[] =>
      changes.map(({ time, node }) => `${time} ${node}`)
    const own = new Set(times(alone))
    const left = times(disturbed).filter((line) => !own.has(line))
    // The only extra transitions should be the manual crashes and restarts.
    expect(new Set(left.map((line) => Number(line.split(' ')[0])))).toEqual(new Set([300, 900, 1500, 4000]))
    expect(times(disturbed).filter((line) => Number(line.split(' ')[1]) >= 3)).toEqual(
      times(alone).filter((line) => Number(line.split(' ')[1]) >= 3),
    )
    for (let node = 0; node < 6; node++) expect(disturbed.simulation.isUp(node)).toBe(alone.simulation.isUp(node))
  })

  test('stops scheduling transitions at the maximum simulated time', () => {
    const { simulation, changes } = churningRing(20, { up: exponentialSpans(4e11), down: paretoSpans(4e11, 1.1) })
    expect(simulation.run()).toBe('idle')
    expect(changes.length).toBeGreaterThan(10)
    expect(simulation.now).toBeLessThanOrEqual(1e12)
  })

  test("increments a node's incarnation number each time the node comes back online", () => {
    const { simulation, changes } = churningRing(4, options)
    simulation.runUntil(10_000)
    for (let node = 0; node < 4; node++) {
      expect(simulation.incarnation(node)).toBe(changes.filter((change) => change.node === node && change.up).length)
    }
  })

  test.each<[string, () => unknown, string]>([
    [
      'an out-of-range node',
      () => churningRing(5, { ...options, nodes: [5] }),
      'churn: node is 5; it must be an integer',
    ],
    ['a duplicate node', () => churningRing(5, { ...options, nodes: [1, 2, 1] }), 'churn: node 1 is listed twice'],
    ['a mean of 0', () => exponentialSpans(0), 'mean duration (ms) is 0; it must be a number from 0.001 to'],
    [
      'a Pareto shape with an infinite mean',
      () => paretoSpans(10, 1),
      'shape is 1; it must be a number from 1.1 to 100',
    ],
    ['a Weibull shape of 0', () => weibullSpans(10, 0), 'shape is 0; it must be a number from 0.1 to 100'],
    ['a mean of NaN', () => weibullSpans(NaN, 1), 'mean duration (ms) is NaN'],
  ])('rejects %s', (_name, make, message) => {
    expect(make).toThrow(message)
  })
})
