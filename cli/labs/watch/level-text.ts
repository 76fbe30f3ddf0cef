/** Charts a level as bars, with time running down. A line that's only a few rows high would distort its steps. */
import type { LevelFigure } from '@peerlab/engine/judging'
import { formatNumber, formatTime } from '../../../course/failures/strings.ts'
import type { Output } from '../../shared/output.ts'
import { truncate } from './terminal-text.ts'

interface Row {
  readonly label: string
  readonly value: number
  readonly remark: string
  readonly kind: 'threshold' | 'sample' | 'fault'
}

const labelColumns = 10
const maxBarColumns = 16
/** A narrower terminal keeps the numbers and drops the bars. */
const minColumns = 80
const maxSamples = 5

export function levelLines(figure: LevelFigure, out: Output, maxLines: number): string[] {
  const { fault, thresholds = [] } = figure
  const sampleCount = Math.max(1, Math.min(maxSamples, maxLines - thresholds.length - 1))
  const rows: Row[] = [
    ...sampleRows(figure, sampleCount),
    { kind: 'fault', label: formatTime(fault.time), value: fault.value, remark: `✗ ${fault.label}` },
    ...thresholds.toReversed().map((threshold): Row => ({ ...threshold, kind: 'threshold', remark: '' })),
  ]
  const largest = Math.max(...rows.map(({ value }) => Math.abs(value))) || 1
  const valueColumns = Math.max(...rows.map(({ value }) => formatNumber(value).length))
  const barColumns = out.isLive && out.columns >= minColumns ? maxBarColumns : 0
  return rows.map(({ kind, label, value, remark }) => {
    const bar = (kind === 'threshold' ? '░' : '█').repeat(Math.floor((barColumns * Math.abs(value)) / largest))
    const name = truncate(label, labelColumns).padStart(labelColumns)
    const line = `  ${name}  ${formatNumber(value).padEnd(valueColumns)} ${bar.padEnd(barColumns)} ${remark}`
    const style = { threshold: out.dim, sample: out.blue, fault: out.orange }[kind]
    return style(truncate(line.trimEnd(), out.columns))
  })
}

/** Each row has the level just before its time, and counts the events from then until the next row. */
function sampleRows({ points, tracks = [], fault }: LevelFigure, count: number): Row[] {
  const all = tracks.flatMap(({ label, times }) => times.map((time) => ({ label, time })))
  // The fault's event has its own row, but other events can share its time.
  const faultEvent = all.findLast(({ time }) => time === fault.time)
  const events = all.filter((event) => event.time <= fault.time && event !== faultEvent).sort((a, b) => a.time - b.time)
  const moments = (events.length > 0 ? events : points.filter(({ time }) => time < fault.time)).map(({ time }) => time)
  const times = thinOut([...new Set(moments)], count)
  return times.map((start, i) => {
    const following = events.filter(({ time }) => start <= time && time < (times[i + 1] ?? Infinity))
    const counts = [...Map.groupBy(following, ({ label }) => label)].map(([label, { length }]) => `${length} ${label}`)
    const end = following.at(-1)?.time ?? start
    const remark = counts.join(', ') + (end > start ? ` by ${formatTime(end)}` : '')
    return { kind: 'sample', label: formatTime(start), value: valueBefore(points, start), remark }
  })
}

/** Keeps the last few times, which lead up to the fault, and an even selection of the earlier ones. */
function thinOut(times: readonly number[], count: number): number[] {
  if (times.length <= count) return [...times]
  const recentCount = Math.floor(count / 2)
  const firstRecent = times.length - recentCount
  const stride = Math.ceil(firstRecent / (count - recentCount))
  return times.filter((_, i) => i >= firstRecent || i % stride === 0)
}

/** At a jump, returns the value from which the level jumped. */
function valueBefore(points: LevelFigure['points'], time: number): number {
  const before = points.findLast((point) => point.time < time)
  const after = points.find((point) => point.time >= time)
  if (before === undefined || after === undefined) return (before ?? after)!.value
  return before.value + ((after.value - before.value) * (time - before.time)) / (after.time - before.time)
}
