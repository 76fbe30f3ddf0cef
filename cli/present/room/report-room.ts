import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import type { Store } from '../../../stage/session/store.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { formatArgument, formatCount } from '../../shared/format.ts'
import { printFailure } from '../../shared/print-failure.ts'
import { reasonOf, sessionFiles, sessionsDir } from './saved-room.ts'
import { readSession } from './read-session.ts'
import { sessionPage } from './session-page.ts'
import { votesAsCsv } from './tally.ts'
import { hasSubmissions, listWorkshops, toLocalTime, type Workshop } from './workshops.ts'

export interface ReportRequest {
  /** Prefixes of local start times, such as 2026-12-21. Each selects one workshop. Default: the most recent. */
  readonly dates: readonly string[]
  readonly names: boolean
  readonly out: string
  /** The file with the key for the hidden tests. */
  readonly key?: string | undefined
}

/** The second day of a workshop can be a week after the first. */
const recentMs = 8 * 24 * 3_600_000

/** `peerlab session report`: grades a workshop, and writes an HTML report and a CSV file of votes for each session. */
export async function reportSession(context: Context, request: ReportRequest): Promise<void> {
  const { dates, names, key } = request
  if (key !== undefined && !names)
    throw new UsageError("--key can't be combined with --no-names, which grades nothing.", 'Remove one of them.')
  const all = listWorkshops()
  const requested = (dates.length === 0 ? [''] : dates).map((date) => findWorkshop(all, date))
  const results =
    names && requested.some(hasSubmissions)
      ? (await import('../scoring/workshop-results.ts')).findResults(resolve(request.out), requested)
      : undefined
  const workshops = all.filter((each) => requested.includes(each) || results?.workshops.includes(each.id))
  for (const workshop of workshops) checkLog(context, workshop)
  const notes = results === undefined ? [] : [describeAnswers(workshops)]

  // The grades come first, because they don't depend on whether the rest of the session can be read.
  if (results !== undefined) {
    const { gradeWorkshop } = await import('../scoring/grade-workshop.ts')
    const isComplete = await gradeWorkshop(context, workshops, results, key)
    if (!isComplete) return
    for (const line of notes) context.out.line(line)
  }
  const sessions = new Set(workshops.flatMap(({ starts }) => starts.map(({ session }) => session)))
  for (const file of sessionFiles().filter((name) => sessions.has(name))) {
    const report = writeReport(join(sessionsDir, file), resolve(request.out), names, notes)
    context.out.line(`Wrote ${report}`)
    context.out.line(`The votes are also in ${basename(report, '.html')}.csv, in the same directory.`)
  }
  if (!names) for (const workshop of workshops) mentionSubmissions(context, workshop)
  for (const other of all.filter((each) => !workshops.includes(each))) mentionOther(context, other, workshops, request)
}

function findWorkshop(all: readonly Workshop[], date: string): Workshop {
  const prefix = date.replace(' ', 'T').replaceAll(':', '-')
  const matches = (source: Parameters<typeof toLocalTime>[0]): boolean => toLocalTime(source).startsWith(prefix)
  const byLastStart = all.toSorted((a, b) => a.starts.at(-1)!.startedAt.localeCompare(b.starts.at(-1)!.startedAt))
  const found =
    byLastStart.findLast(({ id }) => matches(id)) ?? byLastStart.findLast(({ starts }) => starts.some(matches))
  if (found !== undefined) return found
  if (all.length === 0)
    throw new UsageError(
      'There are no saved sessions in this directory.',
      'To start one, run: npx peerlab start --share',
    )
  const days = new Set(all.map(({ id }) => toLocalTime(id).slice(0, 10)))
  throw new UsageError(
    `No session started on "${date}".`,
    `There are sessions from these dates: ${[...days].join(', ')}.`,
  )
}

function checkLog({ out }: Context, { id, problem, log }: Workshop): void {
  const files = join(sessionsDir, `${id}-*.submissions`)
  if (problem !== undefined)
    throw new ExecutionError(
      `Can't read the submissions in ${files}: ${problem}.`,
      'Update Peerlab, or repair the file.',
    )
  if (log?.skippedLines) out.line(`Skipped ${formatCount(log.skippedLines, 'corrupt lines')} in ${files}`)
}

function describeAnswers(workshops: readonly Workshop[]): string {
  const choices = workshops
    .filter(hasSubmissions)
    .flatMap(({ starts }) => starts.filter(({ isUnshared }) => !isUnshared))
    .map(({ hasAnswers }) => hasAnswers)
  if (choices.includes(true)) {
    const when = choices.includes(false) ? ' for part of the workshop' : ''
    return `The hints had the answers${when}, so participants could have copied them. To turn them off, start with --no-answers.`
  }
  if (choices.includes(undefined)) return "The saved session doesn't say whether the hints had the answers."
  return 'The hints had no answers.'
}

const labelOf = (idOrFile: string): string => toLocalTime(basename(idOrFile)).slice(0, 19)
const reportCommand = (...ids: string[]): string => `npx peerlab session report ${ids.map(labelOf).join(' ')}`

export function mentionSubmissions({ out }: Context, workshop: Workshop): void {
  if (hasSubmissions(workshop))
    out.line(`The session has submissions. To grade them, run: ${reportCommand(workshop.id)}`)
}

function mentionOther({ out }: Context, other: Workshop, reported: readonly Workshop[], request: ReportRequest): void {
  const times = (workshop: Workshop): number[] => workshop.starts.map(({ startedAt }) => Date.parse(startedAt))
  const isRecent = reported.flatMap(times).some((at) => times(other).some((each) => Math.abs(at - each) < recentMs))
  const folder = request.out === '.' ? '' : ` --out ${formatArgument(request.out)}`
  if (isRecent && hasSubmissions(other)) {
    const ids = [...reported, other].map(({ id }) => id).sort()
    out.line(`Another session, from ${labelOf(other.id)}, has submissions that aren't in this report.`)
    out.line(`  To grade it by itself, run: ${reportCommand(other.id)}${folder}`)
    out.line(`  If it's the same workshop, run: ${reportCommand(...ids)}${folder}`)
  } else if (reported.some(({ id }) => labelOf(id).startsWith(labelOf(other.id).slice(0, 10))))
    out.line(`To report on another session from that day, run: ${reportCommand(other.id)}${folder}`)
}

/** Reports on each session of a server that has stopped. One that fails doesn't affect the others. */
export async function reportOnStop(context: Context, sessions: Iterable<Store>): Promise<void> {
  const failures = Array.from(sessions, (session) => tryReport(context, session)).filter((each) => each !== undefined)
  const last = failures.pop()
  for (const failure of failures) await printFailure(failure, context)
  if (last !== undefined) throw last
}

/** An incomplete file gets no report, which would pass for the whole session's. */
function tryReport(context: Context, session: Store): ExecutionError | undefined {
  const file = session.file!
  const command = reportCommand(file)
  const saveError = session.flush()
  if (saveError !== undefined) {
    const [lost, fix] = existsSync(file)
      ? ['Its latest changes are', `Fix that, and report on the part that was saved with: ${command}`]
      : ['All of it is', 'Fix that before you present again.']
    const problem = `Couldn't save the session in ${file}: ${reasonOf(saveError)}. ${lost} lost, so there's no report.`
    return new ExecutionError(problem, fix, saveError)
  }
  try {
    if (existsSync(file)) context.out.line(`Session report: ${writeReport(file, sessionsDir)}`)
    return undefined
  } catch (error) {
    const problem = `The session is saved, but its report couldn't be written: ${reasonOf(error as Error)}.`
    return new ExecutionError(problem, `Fix that, and then run: ${command}`, error)
  }
}

/** Returns the path of the HTML report. The CSV file is written next to it. */
export function writeReport(file: string, folder: string, withNames = false, notes: readonly string[] = []): string {
  const saved = readSession(file, readPackagedManifests(), withNames)
  const session = { ...saved, notes: [...saved.notes, ...notes] }
  const path = join(folder, reportName(file))
  writeAtomically(`${path}.html`, sessionPage(session))
  writeAtomically(`${path}.csv`, votesAsCsv(session))
  return `${path}.html`
}

/** Sessions that started in the same minute are numbered, so that one report doesn't overwrite another. */
function reportName(file: string): string {
  const minute = basename(file).slice(0, 16)
  const earlier = sessionFiles(dirname(file)).filter((name) => name.startsWith(minute) && name < basename(file))
  const name = `room-${labelOf(file).slice(0, 16)}`
  return earlier.length === 0 ? name : `${name}-${earlier.length + 1}`
}
