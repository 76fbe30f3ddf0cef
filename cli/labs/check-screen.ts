import { plainText } from '../../course/labs/code-spans.ts'
import wrapAnsi from 'wrap-ansi'
import type { TaskReport } from '../grading/report.ts'
import { formatCount } from '../shared/format.ts'
import { adaptCommands, type Output } from '../shared/output.ts'
import { isExtra, readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { mainFileOf, type Language } from '../grading/languages/language.ts'
import type { LabChecker } from './lab-checker.ts'
import { translateFailure } from './languages/translate.ts'
import { readmeToRead } from './languages/lab-language.ts'
import { fileToEdit, isComplete, describeProgress, labsInWorkspace, liveRunLines, passesCore } from './next-step.ts'
import type { LabProgress } from './progress.ts'
import { statusSymbol } from './show-task.ts'
import { finishedLines } from './watch/finished.ts'
import { readHints } from './read-lab-text.ts'
import { hintName } from '../../course/labs/text/hint.ts'

type TaskResult = Pick<TaskReport, 'id' | 'title' | 'status' | 'message' | 'details'>

/** The state that `lab check` displays. */
export interface Screen {
  readonly manifest: Manifest
  /** Defaults to TypeScript. */
  readonly language?: Language
  /** Lines to show below the title. */
  readonly notices?: readonly string[]
  /** The student's progress in each lab, in course order. */
  readonly labs: readonly (readonly [manifest: Manifest, progress: LabProgress])[]
  /** Each task's result, or undefined if it hasn't been checked yet. */
  readonly tasks: readonly (TaskResult | undefined)[]
  /** Set if the file failed to load, in which case `tasks` holds the earlier passes that aren't out of date. */
  readonly loadError?: string | undefined
  /** The console output, without trailing newlines. */
  readonly printed: string
  /** TypeScript errors or compiler warnings, which don't affect the grade. */
  readonly typeErrors?: readonly string[]
  /** The number of hints revealed for the current task. */
  readonly hints: number
  /** The lines to show once all tasks pass. */
  readonly finished: readonly string[]
}

const maxOutputLines = 5

export function screenOf(checker: LabChecker, out: Output): Screen {
  const { manifest, language, notices, progress, outdated, reference } = checker
  const passed = checker.passed.filter((id) => !outdated?.tasks.includes(id))
  const { report, loadError, typeErrors } = checker.state
  const tasks =
    report?.tasks.map((task) => translateFailure(task, manifest, language)) ??
    manifest.tasks.map((task) => (passed.includes(task.id) ? { ...task, status: 'passed' as const } : undefined))
  return {
    manifest,
    language,
    notices,
    tasks,
    loadError,
    typeErrors,
    labs: labsInWorkspace(readManifests()).map((lab) => [lab, progress.of(lab.id)] as const),
    printed: (report?.output ?? '').trimEnd(),
    hints: progress.of(manifest.id).hints[currentTask({ tasks })?.id ?? ''] ?? 0,
    finished: report ? finishedLines(manifest, report.measured ?? [], reference ?? {}, out) : [],
  }
}

/** Renders the report and wraps it to the terminal's width. */
export function drawScreen(screen: Screen, out: Output, plain: boolean): string {
  const { manifest, tasks } = screen
  const current = currentTask(screen)
  // Console output from around the failure is more useful than the first lines of the first run.
  const printed = current?.details?.explanation.console ? '' : screen.printed
  const passed = tasks.flatMap((task) => (task?.status === 'passed' ? [task.id] : []))
  const lines = [
    `${out.bold(manifest.id)}  ${manifest.title}`,
    out.dim(progressLine(screen, plain)),
    ...(screen.notices ?? []),
    '',
    ...manifest.tasks.map((task, i) => taskLine(screen, task.title, task.points, tasks[i], current, out, plain)),
    '',
    ...(screen.loadError !== undefined
      ? loadErrorLines(screen, screen.loadError, out)
      : current === undefined
        ? screen.finished
        : [...coreDoneLines(manifest, passed, out), ...failureLines(screen, current, out)]),
    ...liveRunLines(manifest, passed).flatMap((line) => ['', line]),
    ...typeErrorLines(screen, out),
    ...(printed === '' ? [] : ['', out.bold('Console output'), ...truncatedLines(printed)]),
  ]
  // Don't wrap output that goes to a file or a pipe.
  return (out.isTerminal ? lines.map((line) => wrapLine(line, out.columns)) : lines).join('\n')
}

/** Returns the first task that has been checked and didn't pass. */
function currentTask({ tasks }: Pick<Screen, 'tasks'>): TaskResult | undefined {
  return tasks.find((task) => task !== undefined && task.status !== 'passed')
}

function taskLine(
  { manifest }: Screen,
  title: string,
  points: number,
  task: TaskResult | undefined,
  current: TaskResult | undefined,
  out: Output,
  plain: boolean,
): string {
  // Only the current task is shown as failing, so that the student can focus on one problem.
  const isOpen = task?.status !== 'passed' && (task === undefined || task !== current)
  const symbol = statusSymbol(isOpen ? { status: 'missing' } : task!, out, plain).replace('missing:', 'later:')
  const pointsLabel = manifest.graded ? out.dim(`  ${formatCount(points, 'points')}`) : ''
  return `${symbol} ${task !== undefined && task === current ? out.bold(title) : title}${pointsLabel}`
}

/** Without this, the first stretch task's failure would hide that the student can move on. */
function coreDoneLines(manifest: Manifest, passed: readonly string[], out: Output): string[] {
  const isDone = manifest.tasks.some(({ tier }) => tier === 'core') && passesCore(manifest, passed)
  return isDone ? [`${out.bold('Core done.')} All core tasks pass, and only stretch tasks remain.`, ''] : []
}

function failureLines({ manifest, language = 'ts', hints }: Screen, task: TaskResult, out: Output): string[] {
  const all = hints > 0 ? readHints(manifest, task.id, language) : []
  return [
    `${out.bold('Fix next:')} ${task.title} (${task.status})`,
    '',
    ...(task.message ?? '').split('\n').map((line) => `  ${line}`),
    '',
    ...all
      .slice(0, hints)
      .flatMap((hint, i) => `${hintName(all, i)}  ${plainText(hint.text)}`.split('\n'))
      .map((line) => `  ${line}`),
    ...(task.status === 'timed-out' ? [`  debug     npx peerlab lab debug ${manifest.id}/${task.id}`] : []),
    `  edit      ${fileToEdit(manifest, language)}`,
    `  ${all[hints]?.isAnswer ? 'answer' : 'hint  '}    npx peerlab lab hint ${manifest.id}`,
    `  read      ${readmeToRead(manifest, language)}`,
  ]
}

function loadErrorLines({ manifest, language = 'ts', tasks }: Screen, loadError: string, out: Output): string[] {
  const remark = tasks.some(Boolean) ? ' (the results above are from the last check)' : ''
  return [
    `${out.bold('Fix next:')} ${mainFileOf(manifest, language)} failed to ${language === 'ts' ? 'load' : 'build'}${remark}`,
    '',
    ...loadError.split('\n').map((line) => `  ${line}`),
    '',
    `  edit      ${fileToEdit(manifest, language)}`,
  ]
}

function typeErrorLines({ language = 'ts', typeErrors = [] }: Screen, out: Output): string[] {
  if (typeErrors.length === 0) return []
  const heading = language === 'ts' ? 'Type errors' : 'Compiler warnings'
  return ['', `${out.bold(heading)} (these don't affect your grade)`, ...truncatedLines(typeErrors.join('\n'))]
}

function truncatedLines(printed: string): string[] {
  const lines = printed.split('\n')
  const more = lines.length - maxOutputLines
  return [...lines.slice(0, maxOutputLines), ...(more > 0 ? [`… and ${more} more lines`] : [])].map(
    (line) => `  ${line}`,
  )
}

/** Returns a line such as `3 of 10 tasks, 35 of 100 points   course: 00 ████  02 ██░░  03 ░░░░`. */
function progressLine({ manifest, labs: all }: Screen, plain: boolean): string {
  const labProgress = all.find(([{ id }]) => id === manifest.id)?.[1] ?? { passed: [], hints: {} }
  const labs = all.filter(([lab]) => !isExtra(lab))
  if (plain) {
    const done = labs.filter(([lab, progress]) => isComplete(lab, progress)).length
    return `${describeProgress(manifest, labProgress)}; ${done} of ${labs.length} labs done`
  }
  const bars = labs.map(([lab, { passed }]) => {
    const share = lab.tasks.filter(({ id }) => passed.includes(id)).length / lab.tasks.length
    const full = share === 1 ? 4 : Math.min(3, Math.ceil(share * 4))
    // A built-in lab goes by its number, but the first word of an author's ID may not identify the lab.
    return `${lab.id.replace(/^(\d[^-]*)-.*/, '$1')} ${'█'.repeat(full)}${'░'.repeat(4 - full)}`
  })
  return `${describeProgress(manifest, labProgress)}   course: ${bars.join('  ')}`
}

/** Wraps at word boundaries with a hanging indent. Lines that contain a link stay intact so that they can be copied. */
export function wrapLine(line: string, columns: number): string {
  if (line.includes('peerlab:') || /^\s*https:\S+$/.test(line)) return line
  const [, margin = ''] = /^(\s*(?:[a-z][a-z\d ]*?\s{2,})?)/.exec(line) ?? []
  const width = Math.max(20, columns - margin.length)
  const body = adaptCommands(line.slice(margin.length))
  const [first = '', ...rest] = wrapAnsi(body, width, { hard: true, trim: false }).split('\n')
  return [margin + first, ...rest.map((text) => ' '.repeat(margin.length) + text.trimStart())]
    .map((text) => text.trimEnd())
    .join('\n')
}
