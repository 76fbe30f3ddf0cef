/** The words and number formats that a figure has both on a page and in a terminal. */
import { plural, type MeasurementFigure } from '@peerlab/engine/judging'

export const strings = {
  time: 'time',
  scripted: 'played by the test',
  test: 'test',
  down: 'down',
  lost: 'lost',
  toItself: 'to itself',
  receiverDown: 'receiver down',
  pending: (timer: string): string => `${timer} is due`,
  skipped: (count: number, row: number): string => plural(count, row === 0 ? 'earlier event' : 'other event'),
  byLine: (line: number): string => `by line ${line}`,
  bound: { min: 'at least', max: 'at most' },
  call: 'call',
  expected: 'expected',
  actual: 'yours',
  passed: 'passed',
  failed: 'failed',
  empty: 'empty',
  missing: 'missing',
  none: 'none',
  omitted: (count: number): string => `+${count} more`,
  byte: (index: number): string => `byte ${index}`,
  bytes: (count: number): string => plural(count, 'byte'),
  sharedBits: (count: number): string => plural(count, 'shared bit'),
  firstDifference: 'first difference',
}

export function formatNumber(value: number, maximumFractionDigits = 2): string {
  return value.toLocaleString('en', { maximumFractionDigits })
}

/** Milliseconds match the headline, but a soak test lasts for weeks, which doesn't fit beside an axis. */
export function formatTime(timeMs: number): string {
  if (timeMs < 100_000) return `${Math.round(timeMs)} ms`
  if (timeMs < 10_000_000) return `${formatNumber(timeMs / 1000, 1)} s`
  return `${formatNumber(timeMs / 3_600_000, 1)} h`
}

/** A large value needs no decimals. A near miss gets more digits, or it would look equal to the limit. */
export function formatMeasurement({ value, limit }: MeasurementFigure): { value: string; limit: string } {
  const precisions = Math.min(value, limit) >= 100 ? [0, 2, 4] : [2, 4]
  const digits = precisions.find((count) => value.toFixed(count) !== limit.toFixed(count)) ?? 8
  return { value: formatNumber(value, digits), limit: formatNumber(limit, digits) }
}
