/** Charts a level over time in block characters, which give each line eight steps. */
import { plural, type LevelFigure } from '@peerlab/engine/judging'
import { levelScales } from '../../../course/failures/level-scale.ts'
import { formatNumber, formatTime, strings } from '../../../course/failures/strings.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { truncate, wrap } from './terminal-text.ts'

const blocks = ' ▁▂▃▄▅▆▇█'
const marginColumns = 12
const plotColumns = 44
const minColumns = 80
const maxPlotLines = 4

/** In a narrow or plain terminal, the chart becomes a few sentences. */
export function levelLines(figure: LevelFigure, out: Output, maxLines: number): string[] {
  if (!out.isLive || out.columns < minColumns) return wrap(printable(describeLevel(figure)), out.columns, '  ')
  const { points, fault, thresholds = [], tracks = [] } = figure
  const { times, values } = levelScales(figure)
  const height = Math.max(1, Math.min(maxPlotLines, maxLines - tracks.length - 1))
  const toColumn = (time: number): number => Math.round(times.share(time) * (plotColumns - 1))
  const toLine = (value: number): number => Math.min(height - 1, Math.floor(values.share(value) * height))
  const faultColumn = toColumn(fault.time)
  const levels = Array.from({ length: plotColumns }, (_, column) =>
    column === faultColumn
      ? fault.value
      : valueAt(points, times.min + ((times.max - times.min) * column) / (plotColumns - 1)),
  )
  const margin = (text: string): string => out.dim(`${truncate(text, marginColumns - 2)} `.padStart(marginColumns))
  const paint = (cells: string): string =>
    out.blue(cells.slice(0, faultColumn)) + out.orange(cells[faultColumn]!) + out.blue(cells.slice(faultColumn + 1))

  const plot = Array.from({ length: height }, (_, line) => {
    const eighths = levels.map((level) => Math.ceil(8 * (values.share(level) * height - line)))
    const cells = eighths.map((count) => blocks[Math.max(0, Math.min(8, count))]).join('')
    const tick = line === height - 1 ? formatNumber(values.max) : line === 0 ? formatNumber(values.min) : ''
    const names = thresholds
      .filter(({ value }) => toLine(value) === line)
      .map(({ label, value }) => ` ${label}: ${formatNumber(value)}`)
    return margin(tick) + paint(cells) + out.dim(truncate(names.join(','), out.columns - marginColumns - plotColumns))
  })
  const trackLines = tracks.map((track) => {
    const columns = new Set(track.times.map(toColumn))
    const cells = levels.map((_, column) => {
      if (column === faultColumn && track.times.includes(fault.time)) return out.orange('✗')
      return columns.has(column) ? '●' : ' '
    })
    return (
      margin(track.label) +
      cells.join('') +
      out.dim(columns.size === 0 ? ` ${strings.none}` : ` ×${track.times.length}`)
    )
  })
  return [
    ...plot.toReversed(),
    ...trackLines,
    margin(formatTime(times.min)) + out.orange(pointer(figure, faultColumn, out)),
  ]
}

/** Points at a column, with the fault's label on the side that has more room. */
function pointer({ fault }: LevelFigure, column: number, out: Output): string {
  const time = formatTime(fault.time)
  if (column >= plotColumns / 2) return `${truncate(fault.label, column - 1).padStart(column - 1)} ^ ${time}`
  return truncate(`${' '.repeat(column)}^ ${time}: ${fault.label}`, out.columns - marginColumns)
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
