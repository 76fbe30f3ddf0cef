import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { labsIn } from '../../../stage/labs/workspace.ts'
import type { Store } from '../../../stage/session/store.ts'
import { SubmissionLog, submissionsFileOf } from '../../../stage/submissions/submission-log.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { printFailure } from '../../shared/print-failure.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { reasonOf, sessionFiles, sessionsDir } from './saved-room.ts'
import { readSession } from './read-session.ts'
import { sessionPage } from './session-page.ts'
import { votesAsCsv } from './tally.ts'

export interface ReportRequest {
  /** A prefix of the session's start time, such as 2026-12-21. Defaults to the most recent session. */
  readonly date?: string | undefined
  readonly names: boolean
  readonly out: string
}

/** `peerlab session report`: writes an HTML report on a session, a CSV file of its votes, and everyone's scores. */
export async function reportSession(context: Context, { date = '', names, out: folder }: ReportRequest): Promise<void> {
  const { out } = context
  const files = sessionFiles()
  const file = files.findLast((name) => name.startsWith(date))
  if (file === undefined) {
    throw new UsageError(
      files.length === 0 ? 'There are no saved sessions in this directory.' : `No session started on "${date}".`,
      files.length === 0
        ? 'To start one, run: npx peerlab start --share'
        : `There are sessions from these dates: ${[...new Set(files.map((name) => name.slice(0, 10)))].join(', ')}.`,
    )
  }
  const path = join(sessionsDir, file)
  const log = new SubmissionLog(submissionsFileOf(path))
  if (log.skippedLines > 0)
    out.line(`Skipped ${formatCount(log.skippedLines, 'corrupt lines')} in ${submissionsFileOf(path)}`)
  // The scores come first, because they don't depend on whether the rest of the session can be read.
  if (names && log.participants.size > 0) {
    const { reportScores } = await import('./report-scores.ts')
    await reportScores(context, path, log, resolve(folder, reportName(path)))
    out.line()
  }
  const report = writeReport(path, resolve(folder), names)
  out.line(`Wrote ${report}`)
  out.line(`The votes are also in ${basename(report, '.html')}.csv, in the same directory.`)
  if (!names) mentionSubmissions(context, path)
  for (const other of files.filter((name) => name !== file && name.startsWith(file.slice(0, 10)))) {
    const remark = existsSync(submissionsFileOf(join(sessionsDir, other))) ? ', which has submissions' : ''
    out.line(`To report on another session from that day${remark}, run: ${reportCommand(other)}`)
  }
}

const reportCommand = (file: string): string => `npx peerlab session report ${basename(file).slice(0, 19)}`

function mentionSubmissions({ out }: Context, file: string): void {
  if (existsSync(submissionsFileOf(file)))
    out.line(`The session has submissions. For their names and scores, run: ${reportCommand(file)}`)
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
  mentionSubmissions(context, file)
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
export function writeReport(file: string, folder: string, withNames = false): string {
  const session = readSession(file, labsIn(workspaceRoot), withNames)
  const path = join(folder, reportName(file))
  writeAtomically(`${path}.html`, sessionPage(session))
  writeAtomically(`${path}.csv`, votesAsCsv(session))
  return `${path}.html`
}

/** Sessions that started in the same minute are numbered, so that one report doesn't overwrite another. */
function reportName(file: string): string {
  const minute = basename(file).slice(0, 16)
  const earlier = sessionFiles(dirname(file)).filter((name) => name.startsWith(minute) && name < basename(file))
  return earlier.length === 0 ? `room-${minute}` : `room-${minute}-${earlier.length + 1}`
}
