/** The parts of a failure: its sentence, its figure, and the line of code that's responsible. */
import type { CallsFigure, FailureDiagram, MeasurementFigure } from '@peerlab/engine/judging'
import { plainCode, plainText } from '../../../course/labs/code-spans.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { sequenceLines } from './sequence-text.ts'
import { codeText, truncate, wrap } from './terminal-text.ts'
import type { CodePlace, Failure } from './watch-view.ts'

/** The call at fault is often at the end of its line, so we wrap a line of ordinary length instead of cutting it. */
const maxCodeColumns = 120

export function sentenceLines({ diagram, message }: Failure, out: Output): string[] {
  const mark = out.orange('✗ ')
  if (diagram === undefined)
    return wrap(printable(message.replace(/\n(?:replay|debug) +npx .*/g, '')), out.columns, mark)
  const [should, but] = [
    codeText(`${diagram.sentence.should},`, out),
    out.orange(plainText(printable(`but ${diagram.sentence.but}.`), out.hasColor ? out.bold : plainCode)),
  ]
  // Each half gets its own line, unless that takes more room.
  const [split, joined] = [wrap(`${should}\n${but}`, out.columns, mark), wrap(`${should} ${but}`, out.columns, mark)]
  return split.length <= Math.max(2, joined.length) ? split : joined
}

/** Returns no lines if the figure can't be cut down to `maxLines`. */
export function figureLines(diagram: FailureDiagram | undefined, out: Output, maxLines = Infinity): string[] {
  if (diagram?.figure === undefined) return []
  const { figure, sentence } = diagram
  if (figure.kind === 'sequence') return sequenceLines(figure, out, maxLines)
  if (figure.kind !== 'measurement' && figure.kind !== 'calls') return []
  const layouts =
    figure.kind === 'measurement'
      ? [measurementLines(figure, out)]
      : figure.calls.map((_, i) => callLines({ ...figure, calls: figure.calls.slice(i) }, sentence.should, out))
  return layouts.find((lines) => lines.length <= maxLines) ?? []
}

/** The file and line, the code on that line, and what it did. The context is the line before it. */
export function codeLines(place: CodePlace, out: Output, hasContext = false): string[] {
  const { path, line, source = [], note, taskLine } = place
  if (note === undefined) return wrap(`Edit ${path}:${line}`, out.columns)
  // Quoting the handler would draw the eye away from the line to edit.
  if (taskLine !== undefined && isEntryPoint(note))
    return [...wrap(placeHeading(place), out.columns), out.orange(truncate(`  ${note}`, out.columns))]
  const digits = String(line).length
  const row = (gutter: string, text: string): string =>
    truncate(`${gutter.padStart(digits + 2)}  ${text.trim()}`, out.columns)
  const [before, code] = [source[line - 2], source[line - 1]]
  return [
    ...wrap(placeHeading(place), out.columns),
    ...(hasContext && before?.trim() ? [out.dim(row(String(line - 1), before))] : []),
    ...(code === undefined ? [] : wrap(truncate(code.trim(), maxCodeColumns), out.columns, `> ${line}  `)),
    out.orange(row('', note)),
  ]
}

/** When code is missing, the run only shows which handler was called, and that's often a provided one. */
const isEntryPoint = (note: string): boolean => /^(?:Handled|The check failed after) /.test(note)

/** Leads with the line to edit, which is the one that a terminal turns into a link. */
function placeHeading({ path, line, note = '', taskLine }: CodePlace): string {
  // An exception can fail any task, so the task's own code may have nothing to do with it.
  if (taskLine === undefined || note.startsWith('Threw ')) return `${path}:${line}`
  if (isEntryPoint(note)) return `Edit ${path}:${taskLine}  (the call came in at line ${line})`
  return `${path}:${line}  (this task starts at line ${taskLine})`
}

export const formatNumber = (value: number): string => String(Number(value.toFixed(2)))

function measurementLines({ name, value, limit, bound }: MeasurementFigure, out: Output): string[] {
  const scale = Math.min(40, out.columns / 3) / Math.max(value, limit)
  const bar = (amount: number, block: string): string =>
    `${block.repeat(Math.max(0, Math.round(amount * scale)))} ${formatNumber(amount)}`.trim()
  return [
    ...wrap(printable(name), out.columns, '  '),
    `  yours     ${out.orange(bar(value, '█'))}`,
    `  ${bound === 'max' ? 'at most ' : 'at least'}  ${bar(limit, '░')}`,
  ]
}

function callLines({ calls, bits }: CallsFigure, should: string, out: Output): string[] {
  // Short results are easier to compare one above the other, but long ones would only repeat the sentence.
  const isRepeated = (expected: string): boolean => expected.length > out.columns / 2 && should.includes(expected)
  const lines = calls.flatMap(({ call, expected, actual, passed }) =>
    passed
      ? `  ${out.blue('✓')} ${out.dim(truncate(`${call} → ${actual}`, out.columns - 4))}`
      : [
          ...wrap(printable(call), out.columns, out.orange('  ✗ ')),
          ...(isRepeated(expected)
            ? []
            : [
                ...wrap(printable(expected), out.columns, '    expected  '),
                ...wrap(out.orange(printable(actual)), out.columns, '    actual    '),
              ]),
        ],
  )
  if (bits === undefined) return lines
  const { rows, offset, firstDifference } = bits
  const margin = Math.max(8, ...rows.map(({ label }) => label.length)) + 6
  lines.push(...rows.map((row) => truncate(`    ${row.label}`.padEnd(margin) + row.bits, out.columns)))
  if (firstDifference !== undefined)
    lines.push(out.orange(`${' '.repeat(margin + firstDifference - offset)}^ bit ${firstDifference}`))
  return lines
}
