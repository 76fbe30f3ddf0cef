import type { Measure } from '@peerlab/engine'
import { formatNumber } from '../../shared/format.ts'
import type { MetricSummary } from './statistics.ts'

/** How to display a metric. Fractions are shown as percentages, and other values are unscaled. */
export interface DisplayUnit {
  readonly factor: number
  /** Empty if the metric's name is its unit. */
  readonly unit: string
}

export function displayUnitOf({ unit, name }: Pick<Measure, 'unit' | 'name'>): DisplayUnit {
  if (unit === 'share') return { factor: 100, unit: '%' }
  return { factor: 1, unit: unit === name ? '' : unit }
}

/** Starts with the name that tables and flags use, and adds the label if it differs, as in "loss: packet loss". */
export function plotName({ name, label }: Pick<Measure, 'name' | 'label'>): string {
  return label === name ? name : `${name}: ${label}`
}

export function withUnit(text: string, unit: string): string {
  return unit === '' || text === unit || text.endsWith(`: ${unit}`) ? text : `${text} (${unit})`
}

/**
 * Formats a mean and its margin of error, such as `93.2` and `1.5`. The margin has two significant digits, and the mean
 * is rounded to the same decimal place.
 */
export function formatMeanAndMargin(
  { mean, halfWidth }: MetricSummary,
  { factor }: DisplayUnit,
): readonly [string, string | null] {
  if (mean === null) return ['-', null]
  const scaled = mean * factor
  if (halfWidth === null) return [toFixed(scaled, decimalPlaces(scaled, 4)), null]
  const margin = halfWidth * factor
  const decimals = margin === 0 ? decimalPlaces(scaled, 4) : decimalPlaces(margin, 2)
  return [toFixed(scaled, decimals), margin === 0 ? '0' : toFixed(margin, decimals)]
}

/** Formats a number with no known margin to four significant digits. */
export function formatSignificant(value: number): string {
  return formatNumber(value, decimalPlaces(value, 4))
}

/**
 * Returns the decimal places needed for `digits` significant digits. Integers need no decimals, unless they're margins
 * of error.
 */
function decimalPlaces(value: number, digits: number): number {
  if (value === 0 || !Number.isFinite(value)) return 0
  if (Number.isInteger(value) && digits > 2) return 0
  return Math.min(6, Math.max(0, digits - 1 - Math.floor(Math.log10(Math.abs(value)))))
}

function toFixed(value: number, decimals: number): string {
  return value.toLocaleString('en-US', { minimumFractionDigits: decimals, maximumFractionDigits: decimals })
}
