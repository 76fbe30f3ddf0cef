import type { Parameter, Scenario } from '@peerlab/engine'
import { studentt } from 'jstat'
import type { SweepResults, MetricSums, SweepPoint } from './sweep-results.ts'
import { ExactSums } from './exact-sums.ts'

/** Statistics for one metric over a group of runs. A statistic is null if there are too few runs to compute it. */
export interface MetricSummary {
  /** Number of runs with a value. */
  readonly n: number
  /** Number of runs in which the metric was null. */
  readonly notReached: number
  readonly mean: number | null
  /** The sample standard deviation. Null for n = 1. */
  readonly standardDeviation: number | null
  /**
   * Half the width of the mean's 95% confidence interval: t × s / √n, with n - 1 degrees of freedom. Null for n = 1.
   */
  readonly halfWidth: number | null
  readonly min: number | null
  readonly max: number | null
}

/** Runs that are aggregated into one table row. */
export interface RunGroup {
  /** The group's values for the grouping parameters. */
  readonly values: { readonly [name: string]: unknown }
  readonly runs: number
  readonly failed: number
  readonly measures: { readonly [name: string]: MetricSummary }
}

/** Seeds that are missing for one parameter combination but present for others. */
export interface Gap {
  readonly point: SweepPoint
  readonly count: number
  /** The first few missing seeds. */
  readonly seeds: readonly number[]
}

/** Returns the parameters that take more than one value, in the scenario's order, each with its sorted values. */
export function variedParameters({ scenario, points }: SweepResults): ReadonlyMap<string, readonly unknown[]> {
  const varied = new Map<string, readonly unknown[]>()
  for (const [name, parameter] of Object.entries(scenario?.parameters ?? {})) {
    const values = new Map<string, unknown>()
    for (const point of points.values()) values.set(JSON.stringify(point.parameters[name]), point.parameters[name])
    if (values.size > 1)
      varied.set(
        name,
        [...values.values()].sort((a, b) => compareValues(parameter, a, b)),
      )
  }
  return varied
}

/** Groups the runs by the given parameters, sorted by their values. */
export function groupBy(collection: SweepResults, by: readonly string[]): RunGroup[] {
  const scenario = collection.scenario!
  const groups = Map.groupBy(collection.points.values(), ({ parameters }) =>
    JSON.stringify(by.map((name) => parameters[name])),
  )
  const first = ([point]: SweepPoint[]): SweepPoint['parameters'] => point!.parameters
  return [...groups.values()]
    .sort((a, b) => comparePoints(scenario, by, first(a), first(b)))
    .map((points) => ({
      values: Object.fromEntries(by.map((name) => [name, first(points)[name]])),
      runs: points.reduce((sum, { runs }) => sum + runs.size, 0),
      failed: points.reduce((sum, { failed }) => sum + failed, 0),
      measures: Object.fromEntries(
        scenario.measures.map(({ name }) => [name, summarize(points.map(({ measures }) => measures.get(name)!))]),
      ),
    }))
}

const maxListedSeeds = 5

/** Returns the parameter combinations that are missing a seed that another combination has, sorted by their values. */
export function findSeedGaps(collection: SweepResults): Gap[] {
  const seeds = allSeeds(collection)
  const by = [...variedParameters(collection).keys()]
  return [...collection.points.values()]
    .filter(({ runs }) => runs.size < seeds.length)
    .sort((a, b) => comparePoints(collection.scenario!, by, a.parameters, b.parameters))
    .map((point) => {
      const listed: number[] = []
      for (const seed of seeds) {
        if (listed.length === maxListedSeeds) break
        if (!point.runs.has(seed)) listed.push(seed)
      }
      return { point, count: seeds.length - point.runs.size, seeds: listed }
    })
}

/**
 * Finds the seeds between the smallest and the largest that no parameter combination has, and returns their count and
 * the first few. If the missing seeds outnumber the present ones, we assume that the list is deliberately sparse and
 * report none.
 */
export function skippedSeeds(collection: SweepResults): Pick<Gap, 'count' | 'seeds'> {
  const sorted = allSeeds(collection)
  const count = sorted.length === 0 ? 0 : sorted.at(-1)! - sorted[0]! + 1 - sorted.length
  const seeds: number[] = []
  if (count > sorted.length) return { count: 0, seeds }
  for (let i = 1; i < sorted.length && seeds.length < maxListedSeeds; i++) {
    for (let seed = sorted[i - 1]! + 1; seed < sorted[i]! && seeds.length < maxListedSeeds; seed++) seeds.push(seed)
  }
  return { count, seeds }
}

function allSeeds({ points }: SweepResults): number[] {
  const seeds = new Set<number>()
  for (const { runs } of points.values()) for (const seed of runs.keys()) seeds.add(seed)
  return [...seeds].sort((a, b) => a - b)
}

export function summarize(metricSums: readonly MetricSums[]): MetricSummary {
  const combined = new ExactSums()
  for (const { sums } of metricSums) combined.addAll(sums)
  const notReached = metricSums.reduce((sum, entry) => sum + entry.notReached, 0)
  const { count: n, mean, variance, min, max } = combined
  const deviation = n < 2 ? null : Math.sqrt(variance)
  return {
    n,
    notReached,
    mean: n === 0 ? null : mean,
    standardDeviation: deviation,
    halfWidth: deviation === null ? null : (studentt.inv(0.975, n - 1) * deviation) / Math.sqrt(n),
    min: n === 0 ? null : min,
    max: n === 0 ? null : max,
  }
}

function comparePoints(
  { parameters }: Scenario,
  by: readonly string[],
  a: SweepPoint['parameters'],
  b: SweepPoint['parameters'],
): number {
  for (const name of by) {
    const order = compareValues(parameters[name]!, a[name], b[name])
    if (order !== 0) return order
  }
  return 0
}

function compareValues(parameter: Parameter, a: unknown, b: unknown): number {
  if (parameter.type === 'choice') return parameter.options.indexOf(String(a)) - parameter.options.indexOf(String(b))
  if (typeof a === 'number' && typeof b === 'number') return a - b
  const first = JSON.stringify(a)
  const second = JSON.stringify(b)
  return first < second ? -1 : first > second ? 1 : 0
}
