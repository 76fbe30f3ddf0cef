/** Charts a level over time as a stepped line. */
import { plural, type LevelFigure } from '@peerlab/engine/judging'
import { levelScales } from '../../../course/failures/level-scale.ts'
import { formatNumber, formatTime, strings } from '../../../course/failures/strings.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { truncate, wrap } from './terminal-text.ts'

/** A line of the chart. The lines between the labeled ones only show the shape. */
interface Tick {
  readonly value: number
  readonly label: string
}

const marginColumns = 13
const plotColumns = 40
const minColumns = 80
const maxPlotLines = 7

/** In a narrow or plain terminal, the chart becomes a few sentences. */
export function levelLines(figure: LevelFigure, out: Output, maxLines: number): string[] {
  if (!out.isLive || out.columns < minColumns) return wrap(printable(describeLevel(figure)), out.columns, '  ')
  const { points, fault, thresholds = [], tracks = [] } = figure
  const { times } = levelScales(figure)
  const toColumn = (time: number): number => Math.round(times.share(time) * (plotColumns - 1))
  const faultColumn = toColumn(fault.time)
  const levels = Array.from({ length: plotColumns }, (_, column) =>
    column === faultColumn
      ? fault.value
      : valueAt(points, times.min + ((times.max - times.min) * column) / (plotColumns - 1)),
  )
  const ticks = chooseTicks(figure, levels, Math.min(maxPlotLines, maxLines - tracks.length - 1))
  const path = levels.map((level) => nearestTick(figure, ticks, level))
  const margin = (text: string): string => out.dim(`${truncate(text, marginColumns - 3)} `.padStart(marginColumns))

  const plot = ticks.map(({ value, label }, line) => {
    const names = thresholds.filter((threshold) => threshold.value === value).map((threshold) => threshold.label)
    const cells = path.map((current, column) => {
      if (column === faultColumn && current === line) return out.orange('✗')
      const stroke = pathStroke(line, path[column - 1] ?? current, current)
      return stroke ? out.blue(stroke) : names.length > 0 ? out.dim('╌') : ' '
    })
    const legend = truncate(names.join(', '), out.columns - marginColumns - plotColumns - 1)
    return `${margin(label)}${cells.join('')} ${legend}`.trimEnd()
  })
  const trackLines = tracks.map((track) => {
    if (track.times.length === 0) return margin(track.label) + out.dim(strings.none)
    const faultIndex = track.times.lastIndexOf(fault.time)
    // The fault's mark would hide the other events in its column, so they move aside.
    const columns = Map.groupBy(
      track.times.filter((_, i) => i !== faultIndex),
      (time) => {
        if (faultIndex < 0 || toColumn(time) !== faultColumn) return toColumn(time)
        return time > fault.time ? faultColumn + 1 : faultColumn - 1
      },
    )
    const cells = levels.map((_, column) => {
      if (column === faultColumn && faultIndex >= 0) return out.orange('✗')
      return trackMark(columns.get(column)?.length ?? 0)
    })
    return margin(track.label) + cells.join('') + out.dim(`  (${track.times.length} in all)`)
  })
  return [...plot, ...trackLines, margin(formatTime(times.min)) + out.orange(pointer(figure, faultColumn, out))]
}

/**
 * Returns the chart's lines, highest first. An even scale this short would put a near miss on its threshold, so the
 * thresholds, the fault, and distant extremes each get a line of their own, even if that exceeds `height`.
 */
function chooseTicks(
  { points, fault, thresholds = [] }: LevelFigure,
  levels: readonly number[],
  height: number,
): Tick[] {
  const exact = [fault, ...thresholds].map(({ value }) => value)
  const all = [...exact, ...points.map(({ value }) => value)]
  const range = Math.max(...all) - Math.min(...all)
  const extremes = [Math.min(...all), Math.max(...all)].filter((extreme) => {
    const isNearFault = Math.abs(extreme - fault.value) < range / 10 && isOnSameSide(thresholds, extreme, fault.value)
    return !isNearFault && exact.every((value) => formatNumber(value) !== formatNumber(extreme))
  })
  const ticks = [...new Set([...exact, ...extremes])]
    .toSorted((a, b) => b - a)
    .map((value) => ({ value, label: formatNumber(value) }))
  while (ticks.length < height) {
    // Each further line goes where rounding hides the most.
    const errors = ticks.slice(1).map(({ value: low }, i) => {
      const high = ticks[i]!.value
      return (high - low) * levels.filter((level) => low < level && level < high).length
    })
    const largest = Math.max(0, ...errors)
    if (largest === 0) break
    const above = errors.indexOf(largest)
    ticks.splice(above + 1, 0, { value: (ticks[above]!.value + ticks[above + 1]!.value) / 2, label: '' })
  }
  return ticks
}

/** Returns the index of the nearest tick. If it can, it avoids rounding onto a threshold that the level didn't reach. */
function nearestTick({ thresholds = [] }: LevelFigure, ticks: readonly Tick[], level: number): number {
  const sameSide = ticks.filter((tick) => isOnSameSide(thresholds, tick.value, level))
  const distance = ({ value }: Tick): number => Math.abs(value - level)
  const [nearest] = (sameSide.length > 0 ? sameSide : ticks).toSorted((a, b) => distance(a) - distance(b))
  return ticks.indexOf(nearest!)
}

function isOnSameSide(thresholds: readonly Tick[], a: number, b: number): boolean {
  return thresholds.every(({ value }) => Math.sign(a - value) === Math.sign(b - value))
}

/** Returns what to draw on a line, in a column where the path moves from one line to another. */
function pathStroke(line: number, from: number, to: number): string | undefined {
  if (line < Math.min(from, to) || line > Math.max(from, to)) return undefined
  if (from === to) return '─'
  if (line === from) return to > from ? '╮' : '╯'
  if (line === to) return to > from ? '╰' : '╭'
  return '│'
}

/** Events that share a column are drawn as their count, or as `+` if that needs two digits. */
function trackMark(count: number): string {
  if (count > 9) return '+'
  if (count > 1) return String(count)
  return count === 1 ? '●' : ' '
}

/** Points at a column, with the fault's label on the side that has room. */
function pointer({ fault }: LevelFigure, column: number, out: Output): string {
  const time = formatTime(fault.time)
  const room = out.columns - marginColumns
  const after = `${' '.repeat(column)}^ ${time}: ${fault.label}`
  if (after.length <= room || column < plotColumns / 2) return truncate(after, room)
  return `${truncate(fault.label, column - 1).padStart(column - 1)} ^ ${time}`
}

function valueAt(points: LevelFigure['points'], time: number): number {
  const before = points.findLast((point) => point.time <= time)
  const after = points.find((point) => point.time > time)
  if (before === undefined || after === undefined) return (before ?? after)!.value
  return before.value + ((after.value - before.value) * (time - before.time)) / (after.time - before.time)
}

function describeLevel({ points, fault, thresholds = [], tracks = [] }: LevelFigure): string {
  const describe = ({ time, value }: LevelFigure['points'][number]): string =>
    `${formatNumber(value)} at ${formatTime(time)}`
  return [
    `From ${describe(points[0]!)} to ${describe(fault)} (${fault.label})`,
    ...thresholds.map(({ label, value }) => `${label}: ${formatNumber(value)}`),
    ...tracks.map(({ label, times }) => `${label}: ${plural(times.length, 'time')}`),
  ].join('; ')
}
