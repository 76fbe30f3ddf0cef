/** Decides which of a graph's lines to emphasize, and turns samples into the chart kit's points. */
import { percentile, type TelemetrySeries } from '@peerlab/engine/measures'
import { createScale, type Point, type Scale } from '../charts/chart.ts'

type Values = TelemetrySeries['values']

/** A sparse series has gaps all the time, so a silence counts as a stop only if it's this unlikely. */
const maxChanceOfGap = 0.003
const minSilentSteps = 3

const measured = (values: readonly (number | null | undefined)[]): number[] =>
  values.filter((value) => typeof value === 'number')
const medianOf = (values: readonly number[]): number => percentile(values, 50) ?? 0

/** Returns the series that stray from the others or stop, starting with the most unusual. */
export function standouts(series: readonly TelemetrySeries[]): TelemetrySeries[] {
  const all = measured(series.flatMap(({ values }) => values))
  const overall = medianOf(all)
  const typical = series[0]!.values.map((_, i) => {
    const step = measured(series.map(({ values }) => values[i]))
    return step.length > 2 ? medianOf(step) : overall
  })
  const ranked = series
    .map((each) => ({
      each,
      distance: Math.hypot(...each.values.map((value, i) => (value ?? typical[i]!) - typical[i]!)),
    }))
    .sort((a, b) => b.distance - a.distance)
  const noise = Math.max(
    2 * medianOf(ranked.map(({ distance }) => distance)),
    0.1 * Math.abs(extremeOf(all, 'max') ?? 0),
  )
  const stopped = series.filter(({ values }) => stopsAt(values) !== undefined)
  const strays = ranked.filter(({ distance }) => distance > noise).map(({ each }) => each)
  // A stop comes first, because a missing line is the easiest thing to overlook.
  return [...new Set([...(stopped.length < series.length / 2 ? stopped : []), ...strays])]
}

/** Returns the index of a series' last sample, if it has been silent for unusually long. */
export function stopsAt(values: Values): number | undefined {
  const last = values.findLastIndex((value) => value !== null)
  // Laplace's rule of succession estimates how often a step is empty.
  const steps = last + 1
  const gaps = last + 1 - measured(values).length
  const chance = ((gaps + 1) / (steps + 2)) ** (values.length - steps)
  return last >= 0 && chance < maxChanceOfGap ? last : undefined
}

/** Returns whether a series ends in its longest silence so far. That's a weaker sign of a stop than `stopsAt`. */
export function endsInLongestGap(values: Values): boolean {
  const sampled = values.flatMap((value, i) => (value === null ? [] : i))
  const gaps = sampled.map((step, i) => (sampled[i + 1] ?? values.length) - step - 1)
  const silence = gaps.at(-1) ?? 0
  return silence >= minSilentSteps && gaps.slice(0, -1).every((gap) => gap < silence)
}

/** Returns the unbroken runs of samples, each at the end of its step. */
export function segmentsOf(values: Values, fromMs: number, stepMs: number): Point[][] {
  const segments: Point[][] = []
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    if ((values[i - 1] ?? null) === null) segments.push([])
    segments.at(-1)!.push([fromMs + (i + 1) * stepMs, value])
  }
  return segments
}

/** Returns a y-axis for the values. It includes the limit, unless that's so distant that it would flatten them. */
export function valueScale(values: Values, limit = 0): Scale {
  const min = extremeOf(values, 'min') ?? 0
  const max = extremeOf(values, 'max') ?? 0
  const isOdometer = min < max && min > 0.99 * max
  // A block height or the like would be a flat line on an axis that starts at 0.
  if (isOdometer) return createScale({ domain: [min, max] }, [], 2)
  return createScale({}, [min, max, limit <= 4 * max ? limit : 0], 4)
}

/** Returns the largest value of any curve at each step, with 0 where nothing was measured. */
export function envelopeOf(curves: readonly Values[]): number[] {
  return (curves[0] ?? []).map((_, i) => Math.max(0, ...curves.map((values) => values[i] ?? 0)))
}

/** Returns the largest or smallest sample, or undefined if nothing was measured. */
export function extremeOf(values: readonly (number | null | undefined)[], extreme: 'max' | 'min'): number | undefined {
  const numbers = measured(values)
  return numbers.length === 0 ? undefined : numbers.reduce((a, b) => Math[extreme](a, b))
}
