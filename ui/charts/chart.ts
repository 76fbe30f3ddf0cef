/** The types and scales that `XYChart` and `BarChart` share. */
import type { Tone } from '@peerlab/engine'
import { scaleLinear, scaleLog } from 'd3-scale'
import { colorOf } from '../figures/tone-color.ts'

export type Point = readonly [x: number, y: number]

export interface Axis {
  /** The quantity and its unit. */
  readonly label?: string
  /** Defaults to round numbers that cover the data, and 0 if the axis is linear. */
  readonly domain?: readonly [min: number, max: number]
  readonly isLog?: boolean
  readonly ticks?: readonly number[]
  readonly format?: 'percent' | ((value: number) => string)
}

export interface Styled {
  readonly tone?: Tone
  /** A CSS color to use instead of a tone, where four colors aren't enough. */
  readonly color?: string
  /** The step of a `Formula` at which this appears. */
  readonly term?: number
}

export type Side = 'above' | 'below' | 'left' | 'right'

export interface Series extends Styled {
  readonly label?: string
  /** The data, or a function to sample across the x-axis, which then needs a `domain`. */
  readonly points: readonly Point[] | ((x: number) => number)
  /** Defaults to `line`. */
  readonly shape?: 'line' | 'step' | 'area' | 'dots' | 'line-dots'
  readonly isDashed?: boolean
  /** Draws it thin and pale, as context for the other series. */
  readonly isFaint?: boolean
  /** Where to center the label, in data coordinates. By default, it follows the last point. */
  readonly labelAt?: Point
}

/** Highlights a point, or draws a line across the chart if it has only an `x` or a `y`. */
export interface Mark extends Styled {
  readonly x?: number
  readonly y?: number
  readonly label: string
  readonly side?: Side | 'above-left'
  /** True for the number that makes the slide's point. */
  readonly isLarge?: boolean
}

export interface Bar extends Styled {
  readonly label: string
  /** One value, or `parts` for a stacked bar. */
  readonly value?: number
  readonly parts?: readonly (Styled & { readonly value: number; readonly label?: string })[]
  /** The text after the bar. Defaults to its value. */
  readonly text?: string
  /** Secondary text after the value, such as the name of a series. */
  readonly note?: string
  readonly isOutlined?: boolean
  readonly isLarge?: boolean
}

export interface Scale {
  readonly domain: readonly [min: number, max: number]
  readonly ticks: readonly { readonly value: number; readonly text: string }[]
  /** Maps a value to its position, from 0 at the start of the axis to 1 at its end. */
  readonly share: (value: number) => number
  readonly valueAt: (share: number) => number
  readonly format: (value: number) => string
}

/** @param tickCount roughly how many ticks there's room for */
export function createScale(axis: Axis, values: readonly number[], tickCount: number): Scale {
  const usable = values.filter((value) => Number.isFinite(value) && (!axis.isLog || value > 0))
  const min = usable.reduce((a, b) => Math.min(a, b), axis.isLog ? (usable[0] ?? 1) : 0)
  const max = usable.reduce((a, b) => Math.max(a, b), min)
  const domain = axis.domain ?? [min, max > min ? max : min + 1]
  const scale = axis.isLog ? scaleLog(domain, [0, 1]) : scaleLinear(domain, [0, 1])
  if (axis.domain === undefined) scale.nice(tickCount)
  const format = axis.format === 'percent' ? formatPercent : (axis.format ?? formatNumber)
  const all = scale.ticks(tickCount)
  const decades = all.filter((value) => Number.isInteger(Math.log10(value)))
  const ticks = axis.ticks ?? (axis.isLog && decades.length > 1 ? decades : all)
  return {
    domain: scale.domain() as [number, number],
    ticks: ticks.map((value) => ({ value, text: format(value) })),
    share: (value) => scale(value),
    valueAt: (share) => scale.invert(share),
    format,
  }
}

/** Moves labels apart until they're at least `gap` from each other and none is past `max`. Keeps their order. */
export function spreadLabels(positions: readonly number[], gap: number, max: number): number[] {
  const order = [...positions.keys()].sort((a, b) => positions[a]! - positions[b]!)
  const spread = [...positions]
  let previous = -Infinity
  for (const [rank, i] of order.entries()) {
    previous = Math.min(Math.max(positions[i]!, previous + gap), max - gap * (order.length - 1 - rank))
    spread[i] = previous
  }
  return spread
}

/** Returns the attributes that give an element its tone, and tie it to a formula's term. */
export function styleOf(
  { tone, color, term }: Styled,
  defaultTone?: Tone,
): { readonly class: string; readonly style: string } {
  return { class: term === undefined ? '' : `term-${term}`, style: `color: ${color ?? colorOf(tone ?? defaultTone)}` }
}

const formatNumber = (value: number): string =>
  value.toLocaleString('en', Math.abs(value) < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 })
const formatPercent = (share: number): string => `${formatNumber(100 * share)}%`
