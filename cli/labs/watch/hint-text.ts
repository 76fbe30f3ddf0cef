/** Hints, and how to fit their code into a file that the student wrote without the earlier ones. */
import { hasCodeBlock } from '../../../course/labs/code-spans.ts'
import {
  copyingAdvice,
  describeMissingCode,
  hintDependencies,
  lacksDeclaration,
} from '../../../course/labs/hint-dependencies.ts'
import { printable } from '../../grading/printable.ts'
import type { Output } from '../../shared/output.ts'
import { codeText, wrap, heightOf } from './terminal-text.ts'
import type { WatchView } from './watch-view.ts'
import { hintHeading, type Hint } from '../../../course/labs/text/hint.ts'

export function formatHint(hint: Hint, index: number, out: Output): string[] {
  const text = `${hintHeading(hint, index)}: ${codeText(hint.text, out)}`
  // Code gives up its margin before it wraps, because a wrapped comment wouldn't compile once it's pasted.
  const code = text.match(/^ {2}.*/gm) ?? []
  return wrap(heightOf(code, out.columns) > code.length ? text.replaceAll(/^ {2}/gm, '') : text, out.columns)
}

/** @param number The hint's number, starting at 1. */
export function hintLines(view: WatchView, number: number, out: Output): string[] {
  const { text, current, source } = view
  const { hints } = text.tasks[current]!
  const hint = hints[number - 1]!
  const lines = formatHint(hint, number - 1, out)
  if (current === 0 || !hasCodeBlock(hint.text)) return lines
  const earlierTasks = text.tasks.slice(0, current)
  const missing = source === undefined ? undefined : describeMissingCode(hint, earlierTasks, source)
  const notes = [
    ...(missing ? [missing] : []),
    ...(hintDependencies([hint], earlierTasks).length > 0
      ? [out.dim('Press m for the code that this hint builds on.')]
      : []),
  ]
  return notes.length === 0 ? lines : [...lines, ...wrap(notes.join(' '), out.columns)]
}

/** The code from earlier tasks' hints that the given hints use, starting with what the student doesn't have. */
export function earlierCodeBlocks(view: WatchView, hints: readonly Hint[], out: Output): string[][] {
  const dependencies = hintDependencies(hints, view.text.tasks.slice(0, view.current)).toSorted(
    (a, b) => a.task - b.task,
  )
  const missing = dependencies.filter(({ name }) => view.source !== undefined && lacksDeclaration(view.source, name))
  const taskOfCode = new Map([...missing, ...dependencies].map(({ code, task }) => [code, task]))
  return [
    missing.length > 0 ? wrap(copyingAdvice, out.columns) : [],
    ...[...taskOfCode].map(([code, task]) => [
      ...wrap(out.bold(`From the hints for task ${task + 1}`), out.columns),
      ...wrap(printable(code), out.columns, '  '),
    ]),
  ]
}
