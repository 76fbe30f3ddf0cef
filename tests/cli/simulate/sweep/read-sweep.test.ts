/** Tests how a sweep's values, seeds, parameter combinations, and shards are parsed and enumerated. */
import { findScenario, Run } from '@peerlab/engine'
import { describe, expect, it } from 'vitest'
import { SweepPlan, type SweepSpec } from '../../../../cli/simulate/sweep/plan.ts'
import { readAxes } from '../../../../cli/simulate/sweep/ranges.ts'
import { readSweep, type SweepRequest } from '../../../../cli/simulate/sweep/read-sweep.ts'
import { readSeeds } from '../../../../cli/simulate/sweep/seeds.ts'
import { isInShard, parseShard, shardOf, sizeOfShard } from '../../../../cli/shared/batch/shard.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { readdirSync } from 'node:fs'
import { expectCommands } from '../../support/commands.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const gossip = findScenario('gossip')
const valuesOf = (text: string): readonly unknown[] => readAxes(gossip, [text])[0]!.values

describe('parsing --set for a sweep', () => {
  it.each<readonly [text: string, values: readonly unknown[]]>([
    ['fanout=3', [3]],
    ['fanout=1..4', [1, 2, 3, 4]],
    ['fanout=4..4', [4]],
    ['fanout=1..10:4', [1, 5, 9]],
    ['fanout=1..10:5', [1, 6]],
    ['fanout=1..3,8,10..20:5', [1, 2, 3, 8, 10, 15, 20]],
    ['loss=0..0.5:0.1', [0, 0.1, 0.2, 0.3, 0.4, 0.5]],
    ['loss=0.05..0.2:0.05', [0.05, 0.1, 0.15, 0.2]],
    ['loss=0..1', [0, 1]],
    ['size=1e2..3e2:1e2', [100, 200, 300]],
    ['latency=5, 0.5 ,50', [5, 0.5, 50]],
    ['topology=ring,star', ['ring', 'star']],
  ])('expands %s', (text, values) => expect(valuesOf(text)).toEqual(values))

  it('expands a range with a step into exact decimal values, without floating-point drift', async () => {
    const places = 6
    const formatMillionths = (millionths: number): string =>
      `${Math.floor(millionths / 1e6)}.${String(millionths % 1e6).padStart(places, '0')}`
    const millionths = fc.integer({ min: 1, max: 999_999 })
    await fc.assert(
      fc.property(millionths, fc.integer({ min: 1, max: 1000 }), fc.nat(50), (from, step, count) => {
        const last = Math.min(from + step * count, 1_000_000)
        const values = valuesOf(`loss=${formatMillionths(from)}..${formatMillionths(last)}:${formatMillionths(step)}`)
        const parsed: number[] = []
        for (let at = from; at <= last; at += step) parsed.push(Number(formatMillionths(at)))
        expect(values).toEqual(parsed)
      }),
      cases(300),
    )
  })
})

describe('readSeeds', () => {
  it.each([
    ['7', '7'],
    ['1..200', '1..200'],
    ['9,1,5', '1,5,9'],
    ['1..3,4..5', '1..5'],
    ['10..12,1..3,7', '1..3,7,10..12'],
    [`${Number.MAX_SAFE_INTEGER}`, `${Number.MAX_SAFE_INTEGER}`],
  ])('sorts and merges %s', (text, all) => expect(readSeeds(text).toString()).toBe(all))

  it.each(['', '1..', '-1', '1.5', '1..2..3', '1,,2', 'x', '9007199254740992', '5..1', '1..5,3', '4,4', '0..10000000'])(
    'rejects the invalid seed list %j',
    (text) => expect(() => readSeeds(text)).toThrow(/--seeds|runs/),
  )

  it("indexes seeds in ascending order and returns -1 for a seed that isn't in the list", async () => {
    const some = fc.uniqueArray(fc.nat(60), { minLength: 1, maxLength: 40 })
    await fc.assert(
      fc.property(some, (list) => {
        const seeds = readSeeds(list.join(','))
        const sorted = list.toSorted((a, b) => a - b)
        expect(seeds.count).toBe(list.length)
        expect(sorted.map((_, index) => seeds.at(index))).toEqual(sorted)
        for (let seed = 0; seed <= 61; seed++) expect(seeds.indexOf(seed)).toBe(sorted.indexOf(seed))
      }),
      cases(200),
    )
  })
})

/** Generates small sweeps with varying axes and seeds. */
const anySpec: fc.Arbitrary<SweepSpec> = fc.record({
  scenario: fc.constant('gossip'),
  axes: fc
    .tuple(
      fc.uniqueArray(fc.integer({ min: 1, max: 64 }), { maxLength: 4 }),
      fc.uniqueArray(fc.integer({ min: 0, max: 10 }), { maxLength: 4 }),
      fc.uniqueArray(fc.constantFrom('ring', 'star', 'grid'), { maxLength: 3 }),
    )
    .map(([fanout, tenths, topology]) =>
      [
        { name: 'fanout', values: fanout },
        { name: 'loss', values: tenths.map((tenth) => tenth / 10) },
        { name: 'topology', values: topology },
      ].filter(({ values }) => values.length > 0),
    ),
  seeds: fc.uniqueArray(fc.nat(30), { minLength: 1, maxLength: 12 }).map((seeds) => readSeeds(seeds.join(',')).ranges),
  maxEvents: fc.constant(1e6),
})

describe('SweepPlan', () => {
  it('the plan contains each combination of parameter values and seed exactly once', async () => {
    await fc.assert(
      fc.property(anySpec, (spec) => {
        const plan = new SweepPlan(spec)
        const runs = Array.from({ length: plan.runs }, (_, number) => plan.run(number))
        const combinations = spec.axes.reduce((product, { values }) => product * values.length, 1)
        expect(runs).toHaveLength(combinations * plan.seeds.count)
        expect(new Set(runs.map((run) => JSON.stringify(run))).size).toBe(runs.length)
        for (const { parameters } of runs) {
          for (const { name, values } of spec.axes) expect(values).toContain(parameters![name])
        }
      }),
      cases(100),
    )
  })

  it('schedules every run exactly once', async () => {
    await fc.assert(
      fc.property(anySpec, (spec) => {
        const plan = new SweepPlan(spec)
        const order = [...plan.order()]
        expect(order.toSorted((a, b) => a - b)).toEqual(order.map((_, number) => number))
        expect(order).toHaveLength(plan.runs)
      }),
      cases(100),
    )
  })

  it("recovers a run's index from its record", async () => {
    await fc.assert(
      fc.property(anySpec, fc.nat(), (spec, any) => {
        const plan = new SweepPlan(spec)
        const number = any % plan.runs
        const { scenario, seed, parameters } = plan.run(number)
        const line = { scenario, seed, parameters: { ...plan.defaults, ...parameters } }
        expect(plan.find(JSON.parse(JSON.stringify(line)))).toBe(number)
      }),
      cases(200),
    )
  })

  it("explains why a run from a different sweep doesn't match", () => {
    const plan = new SweepPlan({
      scenario: 'gossip',
      axes: [{ name: 'fanout', values: [1, 2] }],
      seeds: [{ first: 1, last: 5 }],
      maxEvents: 1e6,
    })
    const { parameters } = new Run({ scenario: 'gossip', seed: 1, parameters: { fanout: 2 } })
    const run = { scenario: 'gossip', seed: 5, parameters }
    expect(plan.find(run)).toBe(9)
    expect(plan.find({ ...run, scenario: 'hello' })).toBe('has scenario "hello"')
    expect(plan.find({ ...run, seed: 6 })).toBe('has seed 6')
    expect(plan.find({ ...run, parameters: { ...parameters, fanout: 3 } })).toBe('has fanout=3')
    expect(plan.find({ ...run, parameters: { ...parameters, loss: 0.5 } })).toBe('has loss=0.5')
    expect(plan.find({ ...run, parameters: {} })).toBe('has fanout=undefined')
  })

  it('rejects a sweep with more than ten million runs', () => {
    const values = Array.from({ length: 64 }, (_, i) => i + 1)
    const spec = { scenario: 'gossip', axes: [{ name: 'fanout', values }], maxEvents: 1 }
    expect(() => new SweepPlan({ ...spec, seeds: [{ first: 1, last: 156_250 }] })).not.toThrow()
    expect(() => new SweepPlan({ ...spec, seeds: [{ first: 1, last: 156_251 }] })).toThrow('10,000,064 runs')
  })
})

describe('sharding', () => {
  it('partitions the runs into shards whose sizes differ by at most one', async () => {
    await fc.assert(
      fc.property(fc.nat(500), fc.integer({ min: 1, max: 60 }), (runs, count) => {
        const sizes = new Array<number>(count).fill(0)
        for (let run = 0; run < runs; run++) {
          const membership = sizes.map((_, i) => isInShard({ number: i + 1, count }, run))
          expect(membership.filter(Boolean)).toHaveLength(1)
          sizes[membership.indexOf(true)]!++
        }
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1)
        expect(sizes.map((_, i) => sizeOfShard({ number: i + 1, count }, runs))).toEqual(sizes)
      }),
      cases(20),
    )
  })

  it('each parameter combination distributes its seeds across shards differently, so that merging can detect a missing shard', () => {
    for (const [seeds, count] of [
      [200, 5],
      [50, 2],
      [199, 5],
      [64, 8],
    ] as const) {
      const missingAt = (point: number): string =>
        Array.from({ length: seeds }, (_, seed) => shardOf(point * seeds + seed, count)).join()
      expect(new Set([0, 1, 2, 3].map(missingAt)).size).toBe(4)
    }
  })

  it.each(['0/5', '6/5', '1/0', '2', '1/x', '-1/5', '1.5/2', '', '2 of 5'])('rejects the invalid shard %j', (text) => {
    expect(() => parseShard(text)).toThrow(`Invalid value "${text}" for --shard`)
  })
})

describe('readSweep', () => {
  const validRequest: SweepRequest = {
    scenario: 'gossip',
    extraArgs: [],
    seeds: '1..4',
    set: ['fanout=1..3'],
    out: 'a.jsonl',
  }

  it('defaults to a single shard and at least one job', () => {
    const { plan, runs, jobs, shard } = readSweep(validRequest)
    expect({ runs, shard }).toEqual({ runs: 12, shard: { number: 1, count: 1 } })
    expect(jobs).toBeGreaterThan(0)
    expect(plan.spec).toEqual({
      scenario: 'gossip',
      axes: [{ name: 'fanout', values: [1, 2, 3] }],
      seeds: [{ first: 1, last: 4 }],
      maxEvents: 1e9,
    })
  })
})

it('an invalid sweep is explained before any file is created', async () => {
  const dir = createTempDir()
  await expectCommands(import.meta.dirname, 'sweep-errors.txt', dir)
  expect(readdirSync(dir)).toEqual([])
})
