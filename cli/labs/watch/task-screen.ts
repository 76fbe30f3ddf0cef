/** The main screen of `lab watch`: one task, one failure, and the keys. */
import { stripVTControlCharacters } from 'node:util'
import type { FailureDiagram } from '@peerlab/engine/judging'
import { describeOutdated } from '../../../course/labs/passes.ts'
import { formatCount } from '../../shared/format.ts'
import type { Output } from '../../shared/output.ts'
import { liveRunLines, passesCore } from '../next-step.ts'
import { explanationLines, figureLines, handlerStateLines, placeLines, sentenceLines } from './failure-text.ts'
import { hintLines } from './hint-text.ts'
import { heightOf, markdownLines, spaced, truncate, wrap } from './terminal-text.ts'
import type { WatchView } from './watch-view.ts'

/** The blocks of lines that a screen is made of. */
interface Parts {
  readonly header: string[]
  readonly lesson: string[]
  readonly problem: string[]
  readonly code: string[]
  readonly footer: string[]
}

/** Arranges the screen around the lines of a figure. */
type Layout = (drawn: string[]) => string[]

/** A diagram needs about this many lines to show a cause and its effect, so we give up blank lines before these. */
const usefulFigureLines = 5
const maxStateLines = 5

/**
 * @param keys The last lines of the screen.
 * @param hint The number of the hint that replaces the task's text, or 0 for none.
 */
export function taskScreen(view: WatchView, keys: readonly string[], hint: number, out: Output): string[] {
  const { failure } = view
  const diagram = failure?.diagram
  const task = view.manifest.tasks[view.current]
  const taskText = view.text.tasks[view.current]
  const header = [headerLine(view, out)]
  const title = task ? wrap(out.bold(task.title), out.columns) : []
  const text = hint > 0 ? hintLines(view, hint, out) : markdownLines(taskText?.text ?? '', out)
  // A requirement without numbers only repeats the text.
  const limits =
    hint === 0 && /\d/.test(taskText?.requirement ?? '')
      ? markdownLines(`To pass: ${taskText!.requirement}`, out).map(out.dim)
      : []
  // A task's text opens with what the starter does, which may contradict the failure of the student's own attempt.
  const isEvidenceFirst = view.isAttempted === true && hint === 0
  const titleOnly = task ? wrap(`${out.bold(task.title)}  ${out.dim('(m shows the task)')}`, out.columns) : []
  const fullLesson = isEvidenceFirst ? titleOnly : [...title, ...text, ...limits]
  // A text that refers to details, such as a design brief, depends on its limits.
  const lesson = isEvidenceFirst || taskText?.details ? fullLesson : [...title, ...text]
  const sentence = failure ? sentenceLines(failure, out) : [out.dim('Checking …')]
  const problem = [...sentence, ...explanationLines(diagram, out)]
  const code = placeLines(view, out, { hasContext: false })
  const footer = [...statusLines(view, out, { isTaskFolded: isEvidenceFirst }), ...keys]
  const state = isEvidenceFirst ? handlerStateLines(diagram?.state, out, maxStateLines) : []
  const evidence = spaced([figureLines(diagram, out), state])
  const complete = [
    spaced([header, fullLesson, problem, evidence, placeLines(view, out, { hasContext: true }), footer]),
    spaced([header, lesson, problem, evidence, code, footer]),
  ].find((lines) => freeRows(lines, out) >= 0)
  if (complete) return complete

  const parts = { header, lesson, problem, code, footer }
  const shortFooter = [...statusLines(view, out, { isTaskFolded: isEvidenceFirst, listsDetails: false }), ...keys]
  const shortened = isEvidenceFirst
    ? fitEvidence({ ...parts, footer: shortFooter }, diagram, out)
    : fitFigure(parts, diagram, out)
  if (shortened) return shortened

  const end = [...code.slice(0, 1), ...keys]
  const kept = clip(sentence, freeRows([...header, ...end], out), out)
  return [...header, ...clip(lesson, freeRows([...header, ...kept, ...end], out), out), ...kept, ...end]
}

const freeRows = (lines: readonly string[], out: Output): number => out.rows - heightOf(lines, out.columns)
const figureRoom = (layout: Layout, out: Output): number => freeRows(layout(['']), out) + 1

/** Keeps the whole figure if it can, and gives the node's state the room that's left. */
function fitEvidence(parts: Parts, diagram: FailureDiagram | undefined, out: Output): string[] | undefined {
  const { header, lesson, problem, code, footer } = parts
  const figureHeight = figureLines(diagram, out).length
  const regular: Layout = (drawn) => spaced([header, lesson, problem, drawn, code, footer])
  const compact: Layout = (drawn) => spaced([[...header, ...lesson], problem, drawn, code, footer])
  const untitled: Layout = (drawn) => spaced([header, problem, drawn, code, footer])
  const room = figureRoom(untitled, out)
  const state = handlerStateLines(diagram?.state, out, Math.min(maxStateLines, room - figureHeight - 1))
  const drawn = figureLines(diagram, out, room)
  const screens = [regular, compact, untitled].map((layout) => layout(spaced([drawn, state])))
  const screen = screens.find((lines) => freeRows(lines, out) >= 0)
  return screen && drawn.length >= Math.min(figureHeight, usefulFigureLines) ? screen : fitFigure(parts, diagram, out)
}

/** Keeps all the parts, and shortens the figure. Returns undefined if they don't fit even without it. */
function fitFigure(parts: Parts, diagram: FailureDiagram | undefined, out: Output): string[] | undefined {
  const { header, lesson, problem, code, footer } = parts
  const usefulHeight = Math.min(figureLines(diagram, out).length, usefulFigureLines)
  const top = [...header, ...lesson]
  const denseProblem = problem.filter(Boolean)
  const layouts: Layout[] = [
    (drawn) => spaced([header, lesson, problem, drawn, code, footer]),
    (drawn) => spaced([top, problem, drawn, code, footer]),
    (drawn) => spaced([top, [...denseProblem, ...drawn], [...code, ...footer]]),
    (drawn) => spaced([top, [...denseProblem, ...drawn, ...code, ...footer]]),
  ]
  for (const layout of layouts) {
    const drawn = figureLines(diagram, out, figureRoom(layout, out))
    const isEnough = drawn.length >= usefulHeight || layout === layouts.at(-1)
    if (isEnough && freeRows(layout(drawn), out) >= 0) return layout(drawn)
  }
  return undefined
}

/** Returns a line such as `03-gossip  ✓ ✓ ✗ · · ·  · · · ·        Task 3 of 10, 25 points`. */
export function headerLine(view: WatchView, out: Output): string {
  const { manifest, outdated, current, failure, isChecking } = view
  const passed = view.passed.filter((id) => !outdated?.tasks.includes(id))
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
  const status = isChecking && failure ? 'checking …' : outdated && describeOutdated(outdated.reason)
  const score = status ? `, ${status}` : graded ? `, ${formatCount(points, 'points')}` : ''
  const left = out.bold(id) + marks.join('')
  const room = Math.min(out.columns, 100) - 1 - stripVTControlCharacters(left).length
  const right = positions.map((position) => `  ${position}${score}`).find(({ length }) => length <= room)
  return right ? left + right.padStart(room) : truncate(`${id}  ${positions[0]}${score}`, out.columns)
}

/** The notices, and one line that says what else `m` has to show. */
export function statusLines(
  { manifest, passed, notices, typeErrors, printed, language, text, current, isAttempted }: WatchView,
  out: Output,
  { listsDetails = true, isTaskFolded = false } = {},
): string[] {
  const details = listsDetails ? text.tasks[current]?.details : undefined
  const count = ({ length }: readonly string[], noun: string): string[] =>
    length === 0 ? [] : [`${length} ${noun}${length === 1 ? '' : 's'}`]
  const more = [
    ...count(typeErrors, language === 'ts' ? 'type error' : 'compiler warning'),
    ...count(printed === '' ? [] : printed.split('\n'), 'console line'),
    ...(details?.match(/(?<=^## ).*/gm) ?? []).map((heading) => `"${heading}"`),
  ]
  // An invitation to move on would be out of place under a failed attempt.
  const invitation = isAttempted ? [] : liveRunLines(manifest, passed)
  const lines = [...notices, ...invitation].flatMap((notice) => wrap(notice, out.columns))
  if (more.length === 0) return lines
  const inPageOrder = isTaskFolded ? ['the task', ...more] : more
  return [...lines, out.dim(truncate(`Press m for ${inPageOrder.join(', ')}`, out.columns))]
}

/** Keeps as many of the first lines as fit, and says so if that isn't all of them. */
export function clip(lines: readonly string[], rows: number, out: Output): string[] {
  if (heightOf(lines, out.columns) <= rows) return [...lines]
  const kept = lines.slice(0, Math.max(0, rows))
  while (kept.length > 0 && heightOf(kept, out.columns) >= rows) kept.pop()
  return rows > 0 ? [...kept, out.dim('… (press m for the rest)')] : []
}
