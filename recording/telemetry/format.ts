/** Formats telemetry for the dashboard, so that the browser and the terminal show the same numbers. */
import type { TelemetryUnit } from '@peerlab/engine/measures'

const bytePrefixes = ['B', 'kB', 'MB', 'GB', 'TB']
const scaledUnits = new Set(['ms', 'bytes', 'bytes/s', 'ratio', 'count', ''])

/** Formats a sample to three significant digits. A unit such as `messages/s` is left to {@link unitLabel}. */
export function formatValue(value: number | null | undefined, unit: TelemetryUnit): string {
  if (value === null || value === undefined) return '–'
  if (unit === 'ratio') return `${round(100 * value)}%`
  if (unit === 'ms') return Math.abs(value) < 999.5 ? `${round(value)} ms` : `${round(value / 1000)} s`
  if (unit !== 'bytes' && unit !== 'bytes/s') return round(value)
  let scaled = value
  let prefix = 0
  for (; Math.abs(scaled) >= 999.5 && prefix < bytePrefixes.length - 1; prefix++) scaled /= 1000
  return `${round(scaled)} ${bytePrefixes[prefix]}${unit === 'bytes' ? '' : '/s'}`
}

/** Returns the unit to show once in a panel's heading, or an empty string if every value already includes it. */
export const unitLabel = (unit: TelemetryUnit): string => (scaledUnits.has(unit) ? '' : unit)

/** Formats a time since the start of the run, such as `42 s` or `42.5 s`. */
export const formatTime = (ms: number): string => `${Number((ms / 1000).toFixed(2))} s`

/** Formats the time that a sample covers, such as `40 to 45 s`. */
export const formatPeriod = (fromMs: number, toMs: number): string =>
  `${formatTime(fromMs).replace(' s', '')} to ${formatTime(toMs)}`

/** Formats a log line's time with a fixed number of decimals, so that the column lines up. */
export const formatLogTime = (ms: number): string => `${(ms / 1000).toFixed(2)} s`

const threeDigits = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 3 })

function round(value: number): string {
  return Math.abs(value) >= 1000 ? Math.round(value).toLocaleString('en-US') : threeDigits.format(value)
}
