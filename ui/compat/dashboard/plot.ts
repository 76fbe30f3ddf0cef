import type { Tone } from '@peerlab/engine'
import type { Telemetry, TelemetrySeries } from '@peerlab/engine/measures'
import { computeAxis, heightAt, type Axis } from '../../charts/chart-scale.ts'
import type { TimeRange } from '../../dashboard/board-view.ts'
import { standouts } from '../../dashboard/plot.ts'

export * from '../../dashboard/plot.ts'

type Values = TelemetrySeries['values']

/** Returns an axis that covers 0 and every value, and whose ends and middle are round numbers. */
export function roundAxis(curves: readonly Values[]): Axis {
  const measured = curves.map((values) => values.filter((value) => value !== null))
  const { bottom, top } = computeAxis(measured, false)
  return {
    bottom: bottom < 0 ? -roundUp(-bottom, [1, 2, 5, 10]) : 0,
    top: top <= 1e-9 ? 1 : roundUp(top, [1, 1.2, 1.6, 2, 3, 4, 5, 6, 8, 10]),
  }
}

/** Returns at most `count` + 1 round times inside the range. */
export function timeTicks([from, to]: TimeRange, count: number): number[] {
  const step = roundUp((to - from) / count, [1, 2, 5, 10])
  const first = Math.ceil(from / step)
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step)
}

export const xOf = (time: number, [from, to]: TimeRange): number => (100 * (time - from)) / (to - from)

export const yOf = (value: number, axis: Axis): number => 100 - 100 * heightAt(value, axis)

/** Returns an SVG path through samples that start at `range[0]`. A missing sample leaves a gap. */
export function linePath(values: Values, stepMs: number, range: TimeRange, axis: Axis): string {
  return values
    .map((value, i) => {
      if (value === null) return ''
      const point = `${xOf(range[0] + (i + 0.5) * stepMs, range).toFixed(2)} ${yOf(value, axis).toFixed(2)}`
      // A zero-length segment is drawn as a dot.
      return (values[i - 1] ?? null) === null ? `M${point}h0` : `L${point}`
    })
    .join('')
}

/** Keeps only the samples that have no neighbor to connect to. */
export function loneSamples(values: Values): Values {
  return values.map((value, i) => ((values[i - 1] ?? values[i + 1] ?? null) === null ? value : null))
}

const styleCount = 8

/**
 * Gives each of up to eight series a different line style. A node prefers the style of its position in the fleet, and
 * any other series that of its position in the fullest panel that has it. A series therefore looks the same in every
 * graph, unless two of them need the same style.
 */
export function assignStyles(names: readonly string[], { nodes, panels }: Telemetry): Map<string, number> {
  const fullestFirst = panels.toSorted((a, b) => b.series.length - a.series.length)
  const owners = Array.from<string | undefined>({ length: styleCount })
  for (const [position, { name }] of nodes.entries()) if (names.includes(name)) owners[position % styleCount] ??= name
  for (const name of names.filter((each) => !owners.includes(each))) {
    const positions = fullestFirst.map(({ series }) => series.findIndex((each) => each.name === name))
    const position = positions.find((index) => index >= 0)
    if (position !== undefined) owners[position % styleCount] ??= name
  }
  for (const name of names) if (!owners.includes(name)) owners[owners.indexOf(undefined)] = name
  return new Map(names.map((name) => [name, owners.indexOf(name)]))
}

function roundUp(value: number, multiples: readonly number[]): number {
  const power = 10 ** Math.floor(Math.log10(value))
  return power * (multiples.find((multiple) => multiple * power >= value * (1 - 1e-9)) ?? 10)
}

const tones: readonly Tone[] = ['a', 'c', 'b']

/** Gives a different tone to each series that deserves a label. That depends only on the data, so decoys get one too. */
export function assignTones(
  series: readonly TelemetrySeries[],
  highlighted?: string,
  allNames: readonly string[] = [],
): Map<string, Tone> {
  const labeled = series.length <= tones.length ? series : standouts(series).slice(0, tones.length)
  // A node keeps its tone when it's shown alone.
  const offset = series.length === 1 ? Math.max(allNames.indexOf(series[0]!.name), 0) : 0
  const assigned = new Map(labeled.map(({ name }, i) => [name, tones[(offset + i) % tones.length]!]))
  if (series.some(({ name }) => name === highlighted)) assigned.set(highlighted!, 'd')
  return assigned
}
