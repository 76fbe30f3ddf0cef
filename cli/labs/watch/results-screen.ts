/** What `lab watch` shows once every task passes. */
import { formatNumber } from '../../../course/failures/strings.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Output } from '../../shared/output.ts'
import { goalOf } from '../next-step.ts'
import { comparedMetrics } from './finished.ts'
import type { KeyLabel } from './keys.ts'
import { clip, headerLine, statusLines } from './task-screen.ts'
import { heightOf, spaced, truncate, wrap } from './terminal-text.ts'
import type { WatchView } from './watch-view.ts'

export interface NextSteps {
  readonly next: Manifest | undefined
  /** What else there is to do in this lab. */
  readonly extras: readonly KeyLabel[]
  /** The last lines of the screen. */
  readonly keys: readonly string[]
}

export function resultsScreen(view: WatchView, { next, extras, keys }: NextSteps, out: Output): string[] {
  const { challengeOf } = view.manifest
  const verdict = challengeOf === undefined ? `Lab complete: ${goalOf(view.manifest)}.` : 'You earned the gold medal.'
  const top = [[headerLine(view, out)], wrap(out.blue(verdict), out.columns)]
  const choices = extras.flatMap(({ key, label }) => wrap(label, out.columns, `  ${out.bold(key)}  `))
  const bottom = [
    nextLabLines(next, out),
    choices.length === 0 ? [] : [next ? 'Or stay with this lab:' : 'You can stay with this lab:', ...choices],
    statusLines(view, out),
  ]
  const rows = out.rows - keys.length - 1
  const table = clip(metricLines(view, out), rows - heightOf(spaced([...top, ...bottom]), out.columns) - 1, out)
  return spaced([clip(spaced([...top, table, ...bottom]), rows, out), keys])
}

export function nextLabLines(next: Manifest | undefined, out: Output): string[] {
  if (next === undefined) return wrap("You've completed every lab in this directory.", out.columns)
  const goal = goalOf(next).replace(/^./, (letter) => letter.toUpperCase())
  return wrap(
    `${out.bold(`Next: ${next.id}`)}, about ${next.minutes} minutes. Press n to start.\n${goal}.`,
    out.columns,
  )
}

export function metricLines({ manifest, measured, reference }: WatchView, out: Output): string[] {
  const metrics = comparedMetrics(manifest, measured, reference?.measured ?? [])
  if (metrics.length === 0) return []
  const nameWidth = Math.min(out.columns - 32, Math.max(...metrics.map(({ name }) => name.length)))
  const row = (name: string, cells: readonly string[]): string =>
    `  ${truncate(name, nameWidth).padEnd(nameWidth)}${cells.map((cell) => cell.padStart(10)).join('')}`
  return [
    out.dim(row('', ['yours', 'built-in', 'limit'])),
    ...metrics.map(({ name, value, builtIn, limit }) =>
      row(
        name,
        [value, builtIn, limit].map((each) => (each === undefined ? '' : formatNumber(each))),
      ),
    ),
  ]
}
