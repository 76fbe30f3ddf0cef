/** What a student reads about a task in Vitest. It has the same parts as the screen of `lab watch`. */
import { PassThrough } from 'node:stream'
import { describeCallers } from '../../course/failures/describe-callers.ts'
import { plainText } from '../../course/labs/code-spans.ts'
import { messageWithout } from '../grading/failure-details.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { printable } from '../grading/printable.ts'
import type { TaskReport } from '../grading/report.ts'
import { labLanguage, readmeToRead } from '../labs/languages/lab-language.ts'
import { passesCore } from '../labs/next-step.ts'
import { readLabText } from '../labs/read-lab-text.ts'
import {
  codeLines,
  explanationLines,
  figureLines,
  handlerStateLines,
  sentenceLines,
} from '../labs/watch/failure-text.ts'
import { heightOf, markdownLines, spaced, wrap, wrapValues } from '../labs/watch/terminal-text.ts'
import { findPlace } from '../labs/watch/watch-view.ts'
import { Output } from '../shared/output.ts'
import { labTasks } from './lab-tasks.ts'

export interface TaskFailure {
  readonly verdict: TaskReport
  /** The student's console output. */
  readonly printed: string
}

interface Terminal {
  readonly columns?: number
  readonly rows?: number
  readonly isTTY?: boolean
}

/** A blank line, Vitest's two lines in watch mode, and the cursor. */
const rowsBelowScreen = 4
const minTextLines = 3
const maxConsoleLines = 11

/** An error's message has no color, because Vitest and editors style it. */
const plain = outputFor({})

/** The message of a test's error. An editor shows only its first line, so that says what's wrong. */
export function failureMessage({ verdict, printed }: TaskFailure): string {
  const { diagram, details } = verdict
  const consoleOutput = consoleLines(printed, plain)
  if (diagram === undefined) {
    const summary = details?.explanation.happened?.split('\n').slice(0, 1).map(printable) ?? []
    return spaced([summary, [messageWithout(verdict, ['console', 'replay', 'debug'])], consoleOutput]).join('\n')
  }
  const { headline, sentence, code } = diagram
  const line = code && printable(`${code.file}:${code.line}: ${code.note}${describeCallers(code.callers)}`)
  return spaced([
    [plainText(printable(headline ?? `${sentence.should}, but ${sentence.but}.`)), ...explanationLines(diagram, plain)],
    figureLines(diagram, plain),
    handlerStateLines(diagram.state, plain),
    consoleOutput,
    line ? wrapValues(line, plain.columns, '  ') : [],
  ]).join('\n')
}

/** What a task asks and where to get help, for the end of its error's message. */
export function taskMessage(manifest: Manifest, task: string): string {
  const { heading, text, help } = lessonOf(manifest, task, plain)
  return spaced([[...heading, ...text], help]).join('\n')
}

/**
 * One screen with the task, its failure, and where to get help. If it's too tall, we shorten the node's state, then the
 * figure, and then the task's text.
 *
 * @param passed The tasks that have passed in this run.
 */
export function failureScreen(
  manifest: Manifest,
  { verdict, printed }: TaskFailure,
  passed: readonly string[],
  terminal: Terminal,
): string {
  const out = outputFor(terminal)
  const { id, diagram } = verdict
  const { heading, text, help } = lessonOf(manifest, id, out)
  const success = wrap(successMessage(manifest, passed) ?? '', out.columns).filter(Boolean)
  const failure = diagram
    ? { message: '', diagram }
    : { message: messageWithout(verdict, ['console', 'replay', 'debug']) }
  const problem = [...sentenceLines(failure, out), ...explanationLines(diagram, out)]
  const consoleOutput = consoleLines(printed.split('\n').slice(-maxConsoleLines).join('\n'), out)
  // Without a diagram, as after a syntax error, the message has the only line that matters.
  const code = diagram ? codeLines(findPlace({ manifest, language: labLanguage(manifest) }, id, diagram.code), out) : []
  const layout = (shownText: readonly string[], ...evidence: readonly string[][]): string[] =>
    spaced([[...heading, ...shownText], problem, ...evidence, consoleOutput, code, help, success.map(out.blue)])
  const freeRows = (lines: readonly string[]): number => out.rows - rowsBelowScreen - heightOf(lines, out.columns)

  const textRows = Math.max(minTextLines, text.length + freeRows(layout(text)))
  if (textRows < text.length)
    return layout([...text.slice(0, textRows - 1), out.dim('… (the README has the rest)')]).join('\n')
  const figure = figureLines(diagram, out, Math.max(0, freeRows(layout(text)) - 1))
  const state = handlerStateLines(diagram?.state, out, freeRows(layout(text, figure)) - 1)
  return layout(text, figure, state).join('\n')
}

/** Says so if these tasks are the whole lab, or its whole core. */
export function successMessage(manifest: Manifest, passed: readonly string[]): string | undefined {
  const { id, tasks } = manifest
  if (tasks.every((task) => passed.includes(task.id)))
    return `Every task of ${id} passes. To see what's next, run: npx peerlab lab next`
  if (tasks.some(({ tier }) => tier === 'core') && passesCore(manifest, passed))
    return `Core done. Only stretch tasks remain in ${id}.`
  return undefined
}

function lessonOf(manifest: Manifest, task: string, out: Output): Record<'heading' | 'text' | 'help', string[]> {
  const tasks = labTasks(manifest)
  const index = tasks.findIndex(({ id }) => id === task)
  const { text, requirement, hints } = readLabText(manifest, labLanguage(manifest)).tasks[index]!
  // A requirement without numbers only repeats the text.
  const limits = /\d/.test(requirement) ? markdownLines(`To pass: ${requirement}`, out) : []
  return {
    heading: wrap(out.bold(`Task ${index + 1} of ${tasks.length}: ${tasks[index]!.title}`), out.columns),
    text: [...markdownLines(text, out), ...limits],
    help: [
      ...(hints.length > 0 ? wrap(`npx peerlab lab hint ${manifest.id} --task ${task}`, out.columns, 'Hint: ') : []),
      `Read: ${readmeToRead(manifest)}`,
    ],
  }
}

function consoleLines(printed: string, out: Output): string[] {
  if (printed === '') return []
  const lines = printed.split('\n').map((line) => `  ${line}`)
  return [out.dim('Console output'), ...lines]
}

/** Figures are always drawn as in a terminal. */
function outputFor({ columns = 80, rows = 24, isTTY = false }: Terminal): Output {
  return new Output(Object.assign(new PassThrough(), { isTTY: true, columns, rows }), false, { mayUseColor: isTTY })
}
