import {
  complete,
  constantLatency,
  CounterHash,
  logNormalLatency,
  uniformLatency,
  withLinkLatencies,
  type LatencyModel,
} from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { normalDeviate } from '../../../engine/core/normal.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { FixedPoint } from '../../support/fixed-point.ts'
import { say, startedSimulation, talker } from '../../support/nodes.ts'

const uniform = fc.bigInt(0n, 2n ** 53n - 1n).map((cell) => Number(cell) / 2 ** 53)

/** Samples `count` latencies, in microseconds. */
function draw(model: LatencyModel, count: number): number[] {
  const draws = new CounterHash(5, 'test')
  return Array.from({ length: count }, (_, packet) => model.micros(0, 1, () => draws.uniform(0, packet)))
}

describe('logNormalLatency', () => {
  test('matches an arbitrary-precision reference, rounded to the nearest microsecond', async () => {
    const numbers = new FixedPoint(300)
    const sigmas = fc.integer({ min: 0, max: 8 }).map((eighths) => eighths / 8)
    await fc.assert(
      fc.property(uniform, fc.integer({ min: 1, max: 100_000 }), sigmas, (value, medianMicros, sigma) => {
        const cell = BigInt(value * 2 ** 53)
        const z = numbers.normalQuantile(((2n * cell + 1n) * numbers.one) >> 54n, normalDeviate(value))
        const exact = BigInt(medianMicros) * numbers.exp(numbers.times(numbers.of(sigma), z))
        const rounded = Number((exact + numbers.one / 2n) / numbers.one)
        expect(logNormalLatency(medianMicros / 1000, sigma).micros(0, 1, () => value)).toBe(rounded)
      }),
      cases(500),
    )
  })

  test('the latency is constant when sigma is 0, and is capped at the maximum simulated time', () => {
    expect(new Set(draw(logNormalLatency(80, 0), 100))).toEqual(new Set([80_000]))
    expect(logNormalLatency(1e12, 10).micros(0, 1, () => 0.999)).toBe(1e15)
    expect(logNormalLatency(0, 10).micros(0, 1, () => 0.999)).toBe(0)
  })

  test('rejects an out-of-range median or sigma', () => {
    expect(() => logNormalLatency(-1, 1)).toThrow('median latency (ms) is -1; it must be a number from 0 to')
    expect(() => logNormalLatency(1, 11)).toThrow('sigma is 11; it must be a number from 0 to 10')
    expect(() => logNormalLatency(1, NaN)).toThrow('sigma is NaN')
  })
})

describe('withLinkLatencies', () => {
  const model = withLinkLatencies(constantLatency(10), [
    { from: 1, to: 2, latency: constantLatency(300) },
    { from: 3, to: 0, latency: uniformLatency(5, 6) },
  ])

  test('applies overrides in both directions and uses the base model for other links', async () => {
    await fc.assert(
      fc.property(fc.nat(9), fc.nat(9), uniform, (from, to, value) => {
        const micros = model.micros(from, to, () => value)
        const ends = `${Math.min(from, to)}-${Math.max(from, to)}`
        if (ends === '1-2') expect(micros).toBe(300_000)
        else if (ends === '0-3') expect(micros).toBe(5000 + Math.floor(value * 1001))
        else expect(micros).toBe(10_000)
      }),
      cases(500),
    )
  })

  test('applies overrides in one direction only when directed is set', () => {
    const links = [
      { from: 1, to: 2, latency: constantLatency(300) },
      { from: 2, to: 1, latency: constantLatency(40) },
      { from: 5, to: 5, latency: constantLatency(1) },
    ]
    const directed = withLinkLatencies(constantLatency(10), links, { directed: true })
    expect(directed.micros(1, 2, () => 0)).toBe(300_000)
    expect(directed.micros(2, 1, () => 0)).toBe(40_000)
    expect(withLinkLatencies(constantLatency(10), links.slice(2)).micros(5, 5, () => 0)).toBe(1000)
    expect(withLinkLatencies(constantLatency(10), links.slice(0, 1), { directed: true }).micros(2, 1, () => 0)).toBe(
      10_000,
    )
  })

  test('latency overrides can be nested, and the outer override takes precedence', () => {
    const more = withLinkLatencies(model, [{ from: 2, to: 1, latency: constantLatency(7) }])
    expect(more.micros(1, 2, () => 0)).toBe(7000)
    expect(more.micros(0, 3, () => 0)).toBe(5000)
  })

  test('each link keeps its own latency override, even at the maximum network size', () => {
    const far = withLinkLatencies(constantLatency(10), [{ from: 0, to: 9_999_999, latency: constantLatency(5) }])
    expect(far.micros(9_999_999, 0, () => 0)).toBe(5000)
    for (const [from, to] of [
      [1, 0],
      [0, 9_999_998],
      [9_999_998, 1],
      [9_999_999, 9_999_999],
    ] as const) {
      expect(
        far.micros(from, to, () => 0),
        `${from} → ${to}`,
      ).toBe(10_000)
    }
  })

  test('latency overrides determine when packets arrive in a simulation', () => {
    const simulation = startedSimulation({ topology: complete(4), latency: model, protocol: talker })
    const taken: number[] = []
    simulation.observe({ onSend: (time, _from, _to, _message, arrival) => void taken.push(arrival - time) })
    for (const [from, to] of [
      [1, 2],
      [2, 1],
      [0, 1],
    ] as const) {
      say(simulation, from, to, 'hello')
    }
    expect(taken).toEqual([300, 300, 10])
  })

  test('rejects duplicate links and invalid node indexes', () => {
    const latency = constantLatency(1)
    const twice = [
      { from: 1, to: 2, latency },
      { from: 2, to: 1, latency },
    ]
    expect(() => withLinkLatencies(latency, twice)).toThrow('link 2 → 1 has two latency overrides. Remove one of them')
    expect(() => withLinkLatencies(latency, twice, { directed: true })).not.toThrow()
    expect(() => withLinkLatencies(latency, [{ from: -1, to: 2, latency }])).toThrow('link: from is -1')
    expect(() => withLinkLatencies(latency, [{ from: 1, to: 0.5, latency }])).toThrow('link: to is 0.5')
  })
})
