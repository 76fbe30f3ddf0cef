/** The parts of a failure: its sentence, its figure, and the line of code that's responsible. */
import type { FailureDiagram, HandlerState, MeasurementFigure, StateFigure } from '@peerlab/engine/judging'
import { plainCode, plainText } from '../../../course/labs/code-spans.ts'
import { messageWithout } from '../../grading/failure-details.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { levelLines } from './level-text.ts'
import { sequenceLines } from './sequence-text.ts'
import { byteLines, measurementLines, rankingLines, slotLines } from './state-text.ts'
import { codeText, truncate, wrap } from './terminal-text.ts'
import { callLines, comparisonLines } from './values-text.ts'
import type { CodePlace, Failure } from './watch-view.ts'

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
  // Each half gets its own line, unless that takes more room.
  const split = wrap(`${should}\n${but}`, out.columns, mark)
  const joined = wrap(`${should} ${but}`, out.columns, mark)
  return split.length <= Math.max(2, joined.length) ? split : joined
}

/** What comes between the sentence and the figure: the earlier change, the note, and the compared values. */
export function explanationLines(diagram: FailureDiagram | undefined, out: Output): string[] {
  const { earlier, note, comparison } = diagram ?? {}
  return [
    ...(earlier ? wrap(codeText(earlier.text, out), out.columns, '■ ') : []),
    ...(note ? wrap(codeText(note, out), out.columns, '  ') : []),
    ...(comparison ? comparisonLines(comparison, out) : []),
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

/** Returns the rows that fit, in order of relevance. */
export function handlerStateLines(state: HandlerState | undefined, out: Output, maxLines = Infinity): string[] {
  if (state === undefined) return []
  const width = Math.min(maxNameColumns, Math.max(...state.rows.map(({ name }) => name.length)))
  const lines = [out.dim(truncate(`  ${plainText(state.title, (code) => code)}`, out.columns))]
  for (const { name, value, change, remark = '' } of state.rows) {
    const label = `  ${truncate(name, width).padEnd(width)}  `
    const fit = (text: string): string => truncate(text, maxCodeColumns)
    const outcome = change === undefined ? remark && out.dim(`(${remark})`) : out.bold(`⇒ ${fit(change)}`)
    const row = wrap(`${fit(value)} ${outcome}`.trim(), out.columns, label)
    if (lines.length + row.length <= maxLines) lines.push(...row)
  }
  return lines.length > 1 ? lines : []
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

/** The file and line, the code on that line, and what it did. The context is the line before it. */
export function codeLines(place: CodePlace, out: Output, hasContext = false): string[] {
  const { path, line, source = [], note, method, kind, taskLine } = place
  if (note === undefined) return wrap(`Edit ${path}:${line}`, out.columns)
  // Quoting the handler would draw the eye away from the line to edit.
  if (taskLine !== undefined && kind === 'entry')
    return [...wrap(placeHeading(place), out.columns), out.orange(truncate(`  ${note}`, out.columns))]
  const digits = String(line).length
  const row = (gutter: string, text: string): string =>
    truncate(`${gutter.padStart(digits + 2)}  ${text.trim()}`, out.columns)
  const before = source[line - 2]
  const code = source[line - 1]
  return [
    ...wrap(placeHeading(place), out.columns),
    ...(hasContext && before?.trim() ? [out.dim(row(String(line - 1), before))] : []),
    ...(code === undefined ? [] : wrap(truncate(code.trim(), maxCodeColumns), out.columns, `> ${line}  `)),
    out.orange(
      row('', method === undefined || kind === 'entry' || kind === 'decision' ? note : `${note}, in ${method}`),
    ),
  ]
}

/** Leads with the line to edit, which is the one that a terminal turns into a link. */
function placeHeading({ path, line, kind, taskLine }: CodePlace): string {
  // An exception can fail any task, so the task's own code may have nothing to do with it.
  if (taskLine === undefined || kind === 'exception') return `${path}:${line}`
  if (kind === 'entry') return `Edit ${path}:${taskLine}  (the call came in at line ${line})`
  return `${path}:${line}  (this task starts at line ${taskLine})`
}
