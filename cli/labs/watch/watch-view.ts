/** Collects what `lab watch` shows, so that its screens are pure functions of plain data. */
import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { FailureDiagram, Measurement, ResponsibleCode } from '@peerlab/engine/judging'
import { describeEarlierStarter } from '../../../course/labs/hint-dependencies.ts'
import type { LabText } from '../../../course/labs/lab-text.ts'
import type { Outdated } from '../../../course/labs/passes.ts'
import { taskPlace } from '../../../course/labs/task-place.ts'
import type { WatchFailure } from '../../../course/labs/watch-state.ts'
import { readLabText } from '../../../compiler/labs/lab-file.ts'
import type { FailureDetails } from '../../grading/failure-details.ts'
import type { ReferenceResult } from '../../grading/grader-messages.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Language } from '../../grading/languages/language.ts'
import { printable } from '../../grading/printable.ts'
import type { TaskVerdict } from '../../grading/report.ts'
import type { LabChecker } from '../lab-checker.ts'
import { translateFailure } from '../languages/translate.ts'
import { fileToEdit, passesCore } from '../next-step.ts'

export interface WatchView {
  readonly manifest: Manifest
  readonly language: Language
  readonly text: LabText
  /** The contents of the student's files, if they're in TypeScript like the hints. */
  readonly source?: string | undefined
  readonly passed: readonly string[]
  /** Set if the file doesn't load, so that `passed` is about earlier code. */
  readonly outdated?: Outdated | undefined
  /** The index of the task to work on, or -1 if they all pass. */
  readonly current: number
  readonly isChecking: boolean
  /** Why the current task fails, or why the file doesn't load. It's undefined until the check gets that far. */
  readonly failure?: Failure | undefined
  readonly place?: CodePlace | undefined
  /** Set once the student has saved with the current task on the screen, after which its failure matters more than its text. */
  readonly isAttempted?: boolean
  readonly notices: readonly string[]
  readonly typeErrors: readonly string[]
  /** The console output, without trailing newlines. */
  readonly printed: string
  readonly measured: readonly Measurement[]
  readonly reference?: ReferenceResult | undefined
  /** Whether the lab has a search, and the code is ready for it. */
  readonly canSearch?: boolean
}

export interface Failure extends WatchFailure {
  readonly seed?: number
  readonly details?: FailureDetails
  /** The task that failed. After an exception, it can be an earlier one than the current task. */
  readonly task?: string
}

export interface LocatedFailure {
  readonly failure: Failure
  readonly place: CodePlace | undefined
}

/** The line that's responsible for a failure. Without a note, it's just where the student works on the task. */
export interface CodePlace {
  /** Set if `line` isn't worth showing without a `note`. */
  readonly isFallback?: true | undefined
  readonly path: string
  readonly line: number
  /** The lines of the file. */
  readonly source?: readonly string[] | undefined
  readonly note?: string | undefined
  readonly method?: string | undefined
  readonly kind?: ResponsibleCode['kind']
  readonly callers?: ResponsibleCode['callers']
  /** Where the student works on the task, if the responsible line is elsewhere, as in a provided handler. */
  readonly taskLine?: number
}

/** Where the student has been since `lab watch` started, as indexes of tasks. */
export interface TaskHistory {
  readonly furthestTask: number
  /** The tasks that were on the screen when the student saved. */
  readonly savedTasks: readonly number[]
}

export function watchView(checker: LabChecker, text: LabText, { furthestTask, savedTasks }: TaskHistory): WatchView {
  const { manifest, language, passed, notices, reference } = checker
  const { isChecking, loadError, verdicts, typeErrors, report } = checker.state
  const failing = manifest.tasks.findIndex(({ id }) => !passed.includes(id))
  const verdict = verdicts.find((each) => each.task === manifest.tasks[failing]?.id)
  const isBroken = failing >= 0 && failing < furthestTask
  // An exception in new code often fails every task, and an earlier task's text wouldn't help to fix it.
  const staysAhead =
    isBroken && furthestTask < manifest.tasks.length && verdict?.status !== 'failed' && verdict?.status !== 'timed-out'
  const current = staysAhead ? furthestTask : failing
  const task = manifest.tasks[current]?.id
  const regression = `${staysAhead ? `Task ${failing + 1}` : 'This task'} passed earlier, so a recent edit broke it.`
  const printed = (report?.output ?? '').trimEnd()
  const source = language === 'ts' ? readSource(manifest) : undefined
  const view = {
    manifest,
    language,
    text,
    source,
    passed,
    current,
    isChecking,
    notices: [...notices, ...(isBroken && verdict ? [regression] : []), ...starterNotice(manifest, current, source)],
    typeErrors,
    printed,
    measured: report?.measured ?? [],
    reference,
    canSearch: checker.hasFuzzer === true && loadError === undefined && passesCore(manifest, passed),
  }
  // The message of a load error has the file and line.
  if (loadError !== undefined) return { ...view, outdated: checker.outdated, failure: { message: loadError } }
  if (task === undefined) return view
  const failure = verdict && { message: '', ...translateFailure(verdict, manifest, language) }
  const place = findPlace(checker, task, failure?.diagram?.code)
  return { ...view, failure, place, isAttempted: savedTasks.includes(current) }
}

/** Reads the responsible line now, so that later edits don't change what the failure quotes. */
export function locateSearchFailure(checker: LabChecker, verdict: TaskVerdict): LocatedFailure {
  const failure = { message: '', ...translateFailure(verdict, checker.manifest, checker.language) }
  const code = failure.diagram?.code
  return { failure, place: code && findPlace(checker, verdict.task, code) }
}

export const isFinished = ({ current, failure, isChecking }: WatchView): boolean =>
  current < 0 && !failure && !isChecking

function starterNotice({ id, tasks }: Manifest, current: number, source: string | undefined): string[] {
  const task = tasks[current]
  const notice = task && source && describeEarlierStarter(task, source, `"npx peerlab lab reset ${id}"`)
  return notice ? [notice] : []
}

function readSource(manifest: Manifest): string | undefined {
  const directory = dirname(fileToEdit(manifest, 'ts'))
  try {
    return manifest.files.map((file) => readLabText(join(directory, file))).join('\n')
  } catch {
    // The check reports a file that's missing or unreadable.
    return undefined
  }
}

export function findPlace(
  { manifest, language }: Pick<LabChecker, 'manifest' | 'language'>,
  task: string,
  code: FailureDiagram['code'],
): CodePlace {
  const main = fileToEdit(manifest, language)
  const pathOf = (file: string): string => join(dirname(main), printable(file))
  const read = (file: string) => (existsSync(pathOf(file)) ? readLabText(pathOf(file)) : undefined)
  const files = language === 'ts' ? manifest.files : [basename(main)]
  const { file, line, ranges, isFallback } = taskPlace(
    { ...manifest, files },
    task,
    Object.fromEntries(files.map((name) => [name, read(name)])),
  )
  if (code === undefined) return { path: pathOf(file), line, isFallback }
  const isElsewhere =
    file === code.file && ranges.length > 0 && ranges.every(({ from, to }) => code.line < from || code.line > to)
  return {
    ...code,
    path: pathOf(code.file),
    source: read(code.file)?.split(/\r?\n/),
    ...(isElsewhere && { taskLine: line }),
  }
}
