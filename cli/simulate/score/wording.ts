import type { Millis } from '@peerlab/engine'
import type { Scoring } from '@peerlab/engine/protocols'
import { formatNumber } from '../../shared/format.ts'

const minute: Millis = 60_000
const hour: Millis = 60 * minute

export const format = (value: number): string => String(Number(value.toPrecision(4)))
export const list = (items: readonly string[]): string => new Intl.ListFormat('en-US').format(items)

/** Formats a time in a unit that suits it, from milliseconds to hours. */
export function formatTime(time: Millis): string {
  if (time < 1000) return `${formatNumber(time, 1)} ms`
  if (time < 3 * minute) return `${Number((time / 1000).toPrecision(3))} s`
  if (time < 2 * hour) return `${Math.round(time / minute)} minutes`
  return `${formatNumber(time / hour, 1)} hours`
}

/** Formats a score with the lowest threshold that it crosses. */
export function describeScore(score: number, { thresholds }: Scoring): string {
  if (score >= 0) return format(score)
  const crossed = (['graylist', 'publish', 'gossip'] as const).find((name) => score < thresholds[name])
  return `${format(score)}, below ${crossed ? `${crossed}Threshold (${thresholds[crossed]})` : 'the pruning threshold (0)'}`
}
