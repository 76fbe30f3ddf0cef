/** The parts of a failure: its sentence, its figure, and the line of code that's responsible. */
import type { FailureDiagram, HandlerState, MeasurementFigure, StateFigure, StateRow } from '@peerlab/engine/judging'
import { describeCallers } from '../../../course/failures/describe-callers.ts'
import { plainCode, plainText } from '../../../course/labs/code-spans.ts'
import { messageWithout } from '../../grading/failure-details.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { levelLines } from './level-text.ts'
import { sequenceLines } from './sequence-text.ts'
import { byteLines, measurementLines, rankingLines, slotLines } from './state-text.ts'
import { codeText, truncate, wrap, wrapValues } from './terminal-text.ts'
import { callLines, comparisonLines } from './values-text.ts'
import type { CodePlace, Failure, WatchView } from './watch-view.ts'

/** The call at fault is often at the end of its line, so we wrap a line of ordinary length instead of cutting it. */
const maxCodeColumns = 120
const maxNameColumns = 22

export function sentenceLines(failure: Failure, out: Output): string[] {
  const { diagram } = failure
  const mark = out.orange('✗ ')
  if (diagram === undefined) return wrap(printable(messageWithout(failure, ['replay', 'debug'])), out.columns, mark)
  if (diagram.headline !== undefined) return wrap(codeText(diagram.headline, out), out.columns, mark)
  const should = codeText(`${diagram.sentence.should},`, out)
  const but = out.orange(plainText(printable(`but ${diagram.sentence.but}.`), out.hasColor ? out.bold : plainCode))
  // Each half starts a line, unless that takes more room.
  const split = wrapValues(`${should}\n${but}`, out.columns, mark)
  const joined = wrapValues(`${should} ${but}`, out.columns, mark)
  return split.length <= Math.max(2, joined.length) ? split : joined
}

/** What comes between the sentence and the figure: the note, the earlier change, and the compared values. */
export function explanationLines(diagram: FailureDiagram | undefined, out: Output): string[] {
  const { earlier, note, comparison, figure } = diagram ?? {}
  // The square ties the sentence to its row in the figure.
  const hasChangeRow = figure?.kind === 'sequence' && figure.events.some(({ change }) => change !== undefined)
  return [
    ...(note ? wrapValues(codeText(note, out), out.columns, '  ') : []),
    ...(earlier ? wrapValues(codeText(earlier.text, out), out.columns, hasChangeRow ? '■ ' : '  ') : []),
    ...(comparison ? ['', ...comparisonLines(comparison, out)] : []),
  ]
}

/** Returns no lines if the figure can't be cut down to `maxLines`. */
export function figureLines(diagram: FailureDiagram | undefined, out: Output, maxLines = Infinity): string[] {
  if (diagram?.figure === undefined) return []
  const { figure } = diagram
  if (figure.kind === 'sequence') return sequenceLines(figure, out, maxLines)
  const lines =
    figure.kind === 'calls'
      ? callLines(figure, out, maxLines)
      : [
          out.bold(truncate(`  ${plainText(figure.name, (code) => code)}`, out.columns)),
          ...chartLines(figure, out, maxLines - 1),
        ]
  return lines.length <= maxLines ? lines : []
}

/** @param maxLines The last rows, which are the least relevant, are dropped to fit. */
export function handlerStateLines(state: HandlerState | undefined, out: Output, maxLines = Infinity): string[] {
  if (state === undefined || state.rows.length === 0) return []
  const width = Math.min(maxNameColumns, Math.max(...state.rows.map(({ name }) => name.length)))
  const lines = [
    out.dim(truncate(`  ${plainText(state.title, (code) => code)}`, out.columns)),
    ...state.rows.flatMap((row) => {
      const label = `  ${truncate(row.name, width).padEnd(width)}  `
      const room = maxLines === Infinity ? Infinity : out.columns - label.length
      return wrapValues(describeValue(row, room, out), out.columns, out.cyan(label))
    }),
  ]
  return lines.length <= maxLines
    ? lines
    : handlerStateLines({ ...state, rows: state.rows.slice(0, -1) }, out, maxLines)
}

/** @param room The columns that are left on the line. If a change needs them, we leave out the old value. */
function describeValue({ value, change, remark }: StateRow, room: number, out: Output): string {
  const before = truncate(value, maxCodeColumns)
  if (change === undefined) return remark ? `${before} ${out.dim(`(${printable(remark)})`)}` : before
  const after = truncate(change, maxCodeColumns)
  return before !== '' && `${before} → ${after}`.length <= room ? `${out.dim(`${before} →`)} ${after}` : after
}

function chartLines(figure: StateFigure | MeasurementFigure, out: Output, maxLines: number): string[] {
  switch (figure.kind) {
    case 'measurement':
      return measurementLines(figure, out)
    case 'level':
      return levelLines(figure, out, maxLines)
    case 'slots':
      return slotLines(figure, out)
    case 'ranking':
      return rankingLines(figure, out, maxLines)
    case 'bytes':
      return byteLines(figure, out)
  }
}

/** Once the student has tried the task, any line or method reads as the place of the bug, so only a mark gets one. */
export function placeLines(
  { place, isAttempted }: WatchView,
  out: Output,
  { hasContext }: { hasContext: boolean },
): string[] {
  if (place === undefined) return []
  const { taskLine: _taskLine, ...marked } = place
  return codeLines(isAttempted ? { ...marked, isFallback: true } : place, out, hasContext)
}

/** The file and line, the code on that line, and what it did. The context is the line before it. */
export function codeLines(place: CodePlace, out: Output, hasContext = false): string[] {
  const { path, line, source = [], note, method, kind, callers, taskLine, isFallback } = place
  if (note === undefined)
    return wrap(isFallback ? out.dim(`Your code is in ${path}`) : `Edit ${path}:${line}`, out.columns)
  // Quoting the handler would draw the eye away from the line to edit.
  if (taskLine !== undefined && kind === 'entry')
    return [...wrap(placeHeading(place), out.columns), out.orange(truncate(`  ${note}`, out.columns))]
  const digits = String(line).length
  const row = (gutter: string, text: string): string =>
    truncate(`${gutter.padStart(digits + 2)}  ${text.trim()}`, out.columns)
  const before = source[line - 2]
  const code = source[line - 1]
  // These kinds only name a method, so the line before it is unrelated.
  const isMethod = kind === 'entry' || kind === 'decision'
  const action = isMethod || method === undefined ? note : `${note}, in ${method}`
  const caption = truncate(action, maxCodeColumns) + truncate(describeCallers(callers), maxCodeColumns)
  return [
    ...wrap(placeHeading(place), out.columns),
    ...(hasContext && !isMethod && before && /\w/.test(before) ? [out.dim(row(String(line - 1), before))] : []),
    ...(code === undefined ? [] : wrap(truncate(code.trim(), maxCodeColumns), out.columns, `> ${line}  `)),
    ...wrapValues(out.dim(caption), out.columns, ' '.repeat(`> ${line}  `.length)),
  ]
}

/** Leads with the line to edit, which is the one that a terminal turns into a link. */
function placeHeading({ path, line, kind, taskLine }: CodePlace): string {
  // An exception can fail any task, so the task's own code may have nothing to do with it.
  if (taskLine === undefined || kind === 'exception') return `${path}:${line}`
  if (kind === 'entry') return `Edit ${path}:${taskLine}  (the call came in at line ${line})`
  return `${path}:${line}  (this task starts at line ${taskLine})`
}
