/** Shows expected and actual values in text: on their own, as the results of calls, or bit by bit. */
import type { BitRows, CallsFigure, Comparison } from '@peerlab/engine/judging'
import { findDifferences, type Span } from '../../../course/failures/differences.ts'
import { strings } from '../../../course/failures/strings.ts'
import { plainText } from '../../../course/labs/code-spans.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { truncate, wrap, wrapValues } from './terminal-text.ts'

interface Side {
  readonly label: string
  readonly spans: readonly Span[]
  readonly color: (text: string) => string
  readonly hasCarets: boolean
}

const marginColumns = 14

export function comparisonLines({ name, expected, actual, labels = strings }: Comparison, out: Output): string[] {
  const spans = findDifferences({ expected: printable(expected), actual: printable(actual) })
  // If the student's value only lacks something, the carets point at that part of the expected one.
  const isOmission = !spans.actual.some(({ isDifferent }) => isDifferent)
  return [
    ...(name === undefined ? [] : wrap(out.bold(plainText(printable(name), (code) => code)), out.columns, '  ')),
    ...sideLines({ label: labels.expected, spans: spans.expected, color: out.blue, hasCarets: isOmission }, out),
    ...sideLines({ label: labels.actual, spans: spans.actual, color: out.orange, hasCarets: !isOmission }, out),
  ]
}

function sideLines({ label, spans, color, hasCarets }: Side, out: Output): string[] {
  const value = spans
    .map(({ text }) => text)
    .join('')
    .replaceAll(/[\t\u00a0]/g, ' ')
  const mask = spans.map(({ text, isDifferent }) => (isDifferent ? '^' : ' ').repeat(text.length)).join('')
  const showsCarets = hasCarets && out.isLive && spans.length > 1
  const lines: string[] = []
  let end = 0
  for (const line of wrapValues(value, out.columns - marginColumns)) {
    const start = Math.max(end, value.indexOf(line, end))
    end = start + line.length
    const carets = mask.slice(start, end).padEnd(line.length)
    const painted = carets.replaceAll(/\^+| +/g, (run: string, offset: number) => {
      const text = line.slice(offset, offset + run.length)
      return run.startsWith('^') ? color(out.bold(text)) : text
    })
    lines.push(painted)
    if (showsCarets && carets.includes('^')) lines.push(color(carets.trimEnd()))
  }
  return lines.map((line, i) => (i === 0 ? `    ${label}` : '').padEnd(marginColumns) + line)
}

/** @param maxLines The oldest calls that passed are dropped to fit. */
export function callLines({ calls, bits }: CallsFigure, out: Output, maxLines: number): string[] {
  const failed = calls.at(-1)!
  const failure = [
    ...wrapValues(printable(failed.call), out.columns, out.orange('  ✗ ')),
    ...comparisonLines(failed, out),
    ...(bits === undefined ? [] : bitLines(bits, out)),
  ]
  const passed = calls
    .slice(0, -1)
    .map(({ call, actual }) => `  ${out.blue('✓')} ${out.dim(truncate(`${call} → ${actual}`, out.columns - 4))}`)
  return [...passed, ...failure].slice(-Math.max(maxLines, failure.length))
}

function bitLines({ rows, offset, firstDifference }: BitRows, out: Output): string[] {
  const margin = Math.max(marginColumns, ...rows.map(({ label }) => label.length + 6))
  const lines = rows.map((row) => truncate(`    ${row.label}`.padEnd(margin) + row.bits, out.columns))
  if (firstDifference === undefined) return lines
  return [...lines, out.orange(`${' '.repeat(margin + firstDifference - offset)}^ bit ${firstDifference}`)]
}
