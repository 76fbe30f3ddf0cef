import { statSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { slidePositionEntry, type SlidePosition } from '../../../stage/protocol/messages.ts'
import type { Phone } from '../../../stage/audience/phones.ts'
import type { NamedSlide } from '../../../stage/session/renumber-slides.ts'
import { Store } from '../../../stage/session/store.ts'
import type { Branding } from '../../../stage/protocol/summary.ts'
import type { Context } from '../../shared/context.ts'
import { formatCount } from '../../shared/format.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { explainSystemError } from '../../shared/system-failure.ts'

/** Long enough for a full-day workshop, but short enough that the next day's audience gets a new session. */
export const sessionTtlMs = 12 * 3_600_000

export const sessionsDir = join(workspaceRoot, '.peerlab', 'rooms')

export interface SessionOptions {
  readonly port: number
  /** The deck or workshop plan being presented. Each one has its own sessions. */
  readonly shows: string | undefined
  readonly slides: readonly NamedSlide[]
  readonly branding?: Branding | undefined
  /** The command line that restarts the same presentation. */
  readonly command: string
  readonly isNew?: boolean | undefined
}

/**
 * Resumes the last session after a restart or crash. Starts a new one on request, or if the last one has been idle for
 * 12 hours. The file name includes the port, so two servers never write to the same file.
 */
export function openSession(
  { out, err }: Context,
  { port, shows, slides, branding, command, isNew }: SessionOptions,
): Store {
  const onSaveError = (error: Error): void => {
    err.line(`Warning: Can't save votes, questions, or lab progress in ${sessionsDir}: ${reasonOf(error)}.`)
    err.line('Keep presenting. If you fix this before you stop the server, nothing is lost.')
  }
  const savedFile = isNew === true ? undefined : latestSession(port, shows)
  const store = savedFile === undefined ? undefined : new Store(savedFile, onSaveError)
  if (store?.problem !== undefined) {
    err.line(`Can't resume the saved session ${savedFile}: ${store.problem}.`)
    err.line('Starting a new session and leaving that file unchanged.')
  }
  if (store === undefined || store.problem !== undefined) {
    const newStore = new Store(join(sessionsDir, toFileTime(new Date()) + fileSuffix(port, shows)), onSaveError)
    newStore.useSlides(slides, branding)
    return newStore
  }
  store.useSlides(slides, branding)
  if (store.skippedLines.length > 0)
    err.line(`Skipped ${formatCount(store.skippedLines.length, 'corrupt lines')} in the saved session ${savedFile}`)
  const phones = [...store.table<Phone>('phones').values()]
  const { slide } = (store.table('entries').get(slidePositionEntry) ?? { slide: 1 }) as SlidePosition
  if (phones.length === 0 && slide === 1) return store
  const since = new Date(store.header.began).toTimeString().slice(0, 5)
  const realCount = phones.filter(({ isSimulated }) => isSimulated !== true).length
  const source = realCount === 0 ? 'a rehearsal' : formatCount(realCount, 'participants')
  const details = phones.length === 0 ? '' : `, with the votes and questions from ${source}`
  out.line(`Resuming the session from ${since} at slide ${slide}${details}.`)
  out.line(`To start a new session, run: ${command} --new-session`)
  return store
}

/** Says why a write failed, as a clause. */
export const reasonOf = ({ message }: Error): string => explainSystemError(message)?.reason ?? message

/** Makes a session the most recent one, even if nothing in it changes before the server stops. */
export function markPresented({ file }: Store): void {
  try {
    if (file !== undefined) utimesSync(file, new Date(), new Date())
  } catch {
    // The session hasn't been saved, so there's nothing to resume.
  }
}

/** Whether a plan has a session to resume on this port that's more recent than the whole course's. */
export function wasPresentedLast(port: number, plan: string): boolean {
  return changedAtMs(latestSession(port, plan)) > changedAtMs(latestSession(port))
}

/** Returns the most recent session file for this port and deck, unless it has expired. */
function latestSession(port: number, shows?: string): string | undefined {
  const file = sessionFiles().findLast((name) => name.endsWith(fileSuffix(port, shows)))
  if (file === undefined) return undefined
  const path = join(sessionsDir, file)
  return Date.now() - changedAtMs(path) < sessionTtlMs ? path : undefined
}

/** Returns 0 if there's no such file. */
export function changedAtMs(path: string | undefined): number {
  return path === undefined ? 0 : (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0)
}

/** Every saved file's name starts with a time in this form. */
export const toFileTime = (time: Date): string => time.toISOString().replaceAll(':', '-')

const fileSuffix = (port: number, shows = 'course'): string => `-${port}-${shows}.jsonl`

/** Lists the session files, or those of another type, oldest first. */
export function sessionFiles(folder = sessionsDir, extension = '.jsonl'): readonly string[] {
  try {
    return namesIn(folder)
      .filter((name) => name.endsWith(extension))
      .sort()
  } catch {
    return []
  }
}
