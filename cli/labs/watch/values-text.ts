/** Shows expected and actual values in text: on their own, as the results of calls, or bit by bit. */
import type { BitRows, CallsFigure, Comparison } from '@peerlab/engine/judging'
import { findDifferences, type Span } from '../../../course/failures/differences.ts'
import { strings } from '../../../course/failures/strings.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { truncate, wrap } from './terminal-text.ts'

const marginColumns = 14

export function comparisonLines({ name, expected, actual }: Comparison, out: Output): string[] {
  const spans = findDifferences({ expected: printable(expected), actual: printable(actual) })
  const side = (label: string, parts: readonly Span[], color: (text: string) => string): string[] => {
    const text = parts.map((part) => (part.isDifferent ? color(out.bold(part.text)) : part.text)).join('')
    return wrap(text, out.columns, `    ${label}`.padEnd(marginColumns))
  }
  const expectedLines = side(strings.expected, spans.expected, out.blue)
  const actualLines = side(strings.actual, spans.actual, out.orange)
  const carets = spans.actual.map(({ text, isDifferent }) => (isDifferent ? '^' : ' ').repeat(text.length)).join('')
  const hasCarets = out.isLive && actualLines.length === 1 && spans.actual.length > 1
  return [
    ...(name === undefined ? [] : wrap(out.bold(printable(name)), out.columns, '  ')),
    ...expectedLines,
    ...actualLines,
    ...(hasCarets ? [' '.repeat(marginColumns) + out.orange(carets.trimEnd())] : []),
  ]
}

/** @param maxLines The oldest calls that passed are dropped to fit. */
export function callLines({ calls, bits }: CallsFigure, out: Output, maxLines: number): string[] {
  const failed = calls.at(-1)!
  const failure = [
    ...wrap(printable(failed.call), out.columns, out.orange('  ✗ ')),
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
