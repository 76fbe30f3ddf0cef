/** The main screen of `lab watch`: one task, one failure, and the keys. */
import { stripVTControlCharacters } from 'node:util'
import type { Output } from '../../shared/output.ts'
import { liveRunLines, passesCore } from '../next-step.ts'
import { codeLines, explanationLines, figureLines, handlerStateLines, sentenceLines } from './failure-text.ts'
import { hintLines } from './hint-text.ts'
import { heightOf, markdownLines, spaced, truncate, wrap } from './terminal-text.ts'
import type { WatchView } from './watch-view.ts'

/** Arranges the screen around the lines of a figure. */
type Layout = (drawn: string[]) => string[]
type Choice = readonly [minFigureLines: number, layout: Layout]

/** A diagram needs about this many lines to show a cause and its effect, so we give up blank lines before these. */
const usefulFigureLines = 5

/** The node's state only gets the room that's left after this many lines of the figure, and up to its own limit. */
const reservedFigureLines = 7
const maxStateLines = 7

/**
 * @param keys The last lines of the screen.
 * @param hint The number of the hint that replaces the task's text, or 0 for none.
 */
export function taskScreen(view: WatchView, keys: readonly string[], hint: number, out: Output): string[] {
  const { failure, place } = view
  const [task, taskText] = [view.manifest.tasks[view.current], view.text.tasks[view.current]]
  const header = [headerLine(view, out)]
  const title = task ? wrap(out.bold(task.title), out.columns) : []
  const text = hint > 0 ? hintLines(view, hint, out) : markdownLines(taskText?.text ?? '', out)
  // A requirement without numbers only repeats the text.
  const limits =
    hint === 0 && /\d/.test(taskText?.requirement ?? '')
      ? markdownLines(`To pass: ${taskText!.requirement}`, out).map(out.dim)
      : []
  const sentence = failure ? sentenceLines(failure, out) : [out.dim('Checking …')]
  const [code, codeInContext] = place ? [codeLines(place, out), codeLines(place, out, true)] : [[], []]
  const footer = [...statusLines(view, out), ...keys]
  // Until the student has tried the task, its text matters more than the starter's state.
  const state = view.isAttempted && hint === 0 ? failure?.diagram?.state : undefined
  const figure = (maxLines = Infinity): string[] => {
    const reserved =
      figureLines(failure?.diagram, out, reservedFigureLines).length || figureLines(failure?.diagram, out).length
    const values = handlerStateLines(state, out, Math.min(maxStateLines, maxLines - reserved))
    return [...figureLines(failure?.diagram, out, maxLines - values.length), ...values]
  }
  const freeRows = (lines: readonly string[]): number => out.rows - heightOf(lines, out.columns)

  // A text that refers to details, such as a design brief, depends on its limits.
  const lesson = [...title, ...text, ...(taskText?.details ? limits : [])]
  const problem = [...sentence, ...explanationLines(failure?.diagram, out)]
  const fullHeight = figure().length
  const usefulHeight = Math.min(fullHeight, usefulFigureLines)
  const roomy: Layout = (drawn) =>
    spaced([header, [...title, ...text, ...limits], problem, drawn, codeInContext, footer])
  const regular: Layout = (drawn) => spaced([header, lesson, problem, drawn, code, footer])
  const compact: Layout = (drawn) =>
    spaced([
      [...header, ...lesson],
      [...problem, ...drawn],
      [...code, ...footer],
    ])
  const tight: Layout = (drawn) =>
    spaced([
      [...header, ...lesson],
      [...problem, ...drawn, ...code, ...footer],
    ])
  const titleOnly = task ? wrap(`${out.bold(task.title)}  ${out.dim('(m shows the task)')}`, out.columns) : []
  const withoutText: Layout = (drawn) => spaced([[...header, ...titleOnly], problem, drawn, code, footer])
  const tightWithoutText: Layout = (drawn) =>
    spaced([
      [...header, ...titleOnly],
      [...problem, ...drawn],
      [...code, ...footer],
    ])
  const failureFirst: Choice[] = [
    [fullHeight, regular],
    [fullHeight, withoutText],
    [Math.min(1, fullHeight), tightWithoutText],
  ]
  const choices: Choice[] = [
    [fullHeight, roomy],
    ...(view.isAttempted && hint === 0 ? failureFirst : []),
    [usefulHeight, regular],
    [usefulHeight, compact],
    [0, tight],
  ]
  for (const [minFigureLines, layout] of choices) {
    const drawn = figure(freeRows(layout([''])) + 1)
    if (drawn.length >= minFigureLines && freeRows(layout(drawn)) >= 0) return layout(drawn)
  }
  const end = [...code.slice(0, 1), ...keys]
  const kept = clip(sentence, freeRows([...header, ...end]), out)
  return [...header, ...clip(lesson, freeRows([...header, ...kept, ...end]), out), ...kept, ...end]
}

/** Returns a line such as `03-gossip  ✓ ✓ ✗ · · ·  · · · ·        Task 3 of 10, 25 points`. */
export function headerLine({ manifest, passed, current, failure, isChecking }: WatchView, out: Output): string {
  const { id, tasks, graded } = manifest
  const marks = tasks.map((task, i) => {
    const mark = passed.includes(task.id) ? out.blue('✓') : i === current && failure ? out.orange('✗') : out.dim('·')
    return task.tier === tasks[i - 1]?.tier ? ` ${mark}` : `  ${mark}`
  })
  const points = tasks.reduce((sum, task) => sum + (passed.includes(task.id) ? task.points : 0), 0)
  const done =
    isChecking || failure ? 'Passed earlier' : tasks.length === 1 ? 'The task passes' : `All ${tasks.length} tasks pass`
  const hasCore = tasks.some(({ tier }) => tier === 'core')
  const isStretch = hasCore && tasks[current]?.tier === 'stretch' && passesCore(manifest, passed)
  const labels = isStretch ? ['Core done. Stretch task', 'Core done. Task'] : ['Task']
  const positions = current < 0 ? [done] : labels.map((label) => `${label} ${current + 1} of ${tasks.length}`)
  // The first failure appears early, while the other tasks still show their previous results.
  const score = isChecking && failure ? ', checking …' : graded ? `, ${points} points` : ''
  const left = out.bold(id) + marks.join('')
  const room = Math.min(out.columns, 100) - 1 - stripVTControlCharacters(left).length
  const right = positions.map((position) => `  ${position}${score}`).find(({ length }) => length <= room)
  return right ? left + right.padStart(room) : truncate(`${id}  ${positions[0]}${score}`, out.columns)
}

/** The notices, and one line that says what else `m` has to show. */
export function statusLines(
  { manifest, passed, notices, typeErrors, printed, language, text, current }: WatchView,
  out: Output,
): string[] {
  const count = ({ length }: readonly string[], noun: string): string[] =>
    length === 0 ? [] : [`${length} ${noun}${length === 1 ? '' : 's'}`]
  const more = [
    ...count(typeErrors, language === 'ts' ? 'type error' : 'compiler warning'),
    ...count(printed === '' ? [] : printed.split('\n'), 'console line'),
    ...(text.tasks[current]?.details.match(/(?<=^## ).*/gm) ?? []).map((heading) => `"${heading}"`),
  ]
  const lines = [...notices, ...liveRunLines(manifest, passed)].flatMap((notice) => wrap(notice, out.columns))
  return more.length === 0 ? lines : [...lines, out.dim(truncate(`Press m for ${more.join(', ')}`, out.columns))]
}

/** Keeps as many of the first lines as fit, and says so if that isn't all of them. */
export function clip(lines: readonly string[], rows: number, out: Output): string[] {
  if (heightOf(lines, out.columns) <= rows) return [...lines]
  const kept = lines.slice(0, Math.max(0, rows))
  while (kept.length > 0 && heightOf(kept, out.columns) >= rows) kept.pop()
  return rows > 0 ? [...kept, out.dim('… (press m for the rest)')] : []
}
