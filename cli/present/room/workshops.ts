/**
 * A workshop is everything that a presenter shows to one audience. It has a session for each deck and port, but one set
 * of submissions. Each port writes its own log, and all of their names start with the workshop's ID.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '../../../shared/contain.ts'
import { toLocalIsoString } from '../../../shared/local-time.ts'
import { Store } from '../../../stage/session/store.ts'
import type { Start } from '../../../stage/submissions/log-records.ts'
import { SubmissionLog } from '../../../stage/submissions/submission-log.ts'
import { changedAtMs, sessionFiles, sessionsDir, sessionTtlMs, toFileTime } from './saved-room.ts'

export interface Workshop {
  /** When it began, as {@link toFileTime} writes it. */
  readonly id: string
  /** Oldest first, and never empty. */
  readonly starts: readonly Start[]
  /** Undefined for a session that was neither shared nor part of a workshop, or if there's a problem. */
  readonly log?: SubmissionLog
  /** Why its submissions can't be read. */
  readonly problem?: string
}

const logExtension = '.submissions'
const idOf = (file: string): string => file.slice(0, toFileTime(new Date(0)).length)
const logsById = (): Map<string, string[]> => Map.groupBy(sessionFiles(sessionsDir, logExtension), idOf)
const toPath = (name: string): string => join(sessionsDir, name)

/** Opens the latest workshop, unless it has been idle for 12 hours, or can't be read. Its log appends to the port's file. */
export function resumeWorkshop(port: number): Workshop | undefined {
  const [id, logs] = [...logsById()].at(-1) ?? []
  if (id === undefined) return undefined
  const workshop = readWorkshop(id, logs!, `${id}-${port}${logExtension}`)
  const files = [...logs!, ...workshop.starts.map(({ session }) => session)]
  const isRecent = files.some((name) => Date.now() - changedAtMs(toPath(name)) < sessionTtlMs)
  return isRecent ? workshop : undefined
}

/** Whether a server that starts now would continue a workshop whose hints have had no answers. */
export function isWithholdingAnswers(): boolean {
  return resumeWorkshop(0)?.starts.findLast(({ isUnshared }) => !isUnshared)?.hasAnswers === false
}

export function createWorkshop(port: number): Workshop {
  const id = toFileTime(new Date())
  return readWorkshop(id, [], `${id}-${port}${logExtension}`)
}

/** Lists the saved workshops, oldest first. */
export function listWorkshops(): Workshop[] {
  const logged = Array.from(logsById(), ([id, logs]) => readWorkshop(id, logs, logs[0]!))
  const known = new Set(logged.flatMap(({ starts }) => starts.map(({ session }) => session)))
  const others = sessionFiles()
    .filter((name) => !known.has(name))
    .map((session): Workshop => ({ id: idOf(session), starts: [{ startedAt: timeOf(session), session }] }))
  return [...logged, ...others].sort((a, b) => a.id.localeCompare(b.id))
}

function readWorkshop(id: string, logs: readonly string[], ownLog: string): Workshop {
  const inferred = logs.flatMap(inferStart)
  const fallback = [{ startedAt: timeOf(id), session: '' }]
  try {
    const log = new SubmissionLog(toPath(ownLog), logs.filter((name) => name !== ownLog).map(toPath))
    const starts = [...inferred, ...log.starts]
    return { id, starts: starts.length > 0 ? starts : fallback, log }
  } catch (error) {
    return { id, starts: inferred.length > 0 ? inferred : fallback, problem: messageOf(error) }
  }
}

/** In format 1, a log has no starts. It's named after its session, in which a plan's labs have slides. */
function inferStart(log: string): Start[] {
  const session = `${log.slice(0, -logExtension.length)}.jsonl`
  if (!existsSync(toPath(session))) return []
  const { slides = [] } = Store.snapshot(toPath(session)).header
  const labs = slides.flatMap((slide) => /^lab\/(.+)/.exec(slide)?.[1] ?? [])
  return [{ startedAt: timeOf(log), session, ...(labs.length > 0 && { plan: { name: session, labs } }) }]
}

/** The presenter may have renamed the file. */
function timeOf(name: string): string {
  const time = Date.parse(idOf(name).replace(/T(\d\d)-(\d\d)-/, 'T$1:$2:'))
  return new Date(Number.isNaN(time) ? changedAtMs(toPath(name)) : time).toISOString()
}

/** Returns a saved file's or a start's time on the presenter's clock, such as `2027-01-10T09-14-00.000`. */
export function toLocalTime(source: string | Start): string {
  const time = typeof source === 'string' ? timeOf(source) : source.startedAt
  return toLocalIsoString(new Date(time)).replaceAll(':', '-')
}

export const hasSubmissions = ({ log }: Workshop): boolean => (log?.submitters.length ?? 0) > 0

/**
 * Returns the labs that count toward the total. Those are the labs of each plan that was the latest when someone
 * submitted, so a plan that the presenter opened by mistake adds none. A plan counts as it was last presented.
 */
export function plannedLabs({ starts, log }: Workshop): string[] {
  const planned = starts.filter(({ plan }) => plan !== undefined)
  const times = log?.submitters.flatMap(({ versions }) => versions.map(({ submittedAt }) => submittedAt)) ?? []
  const names = new Set(times.map((time) => planned.findLast(({ startedAt }) => startedAt <= time)?.plan!.name))
  return [...names].flatMap((name) => planned.findLast(({ plan }) => plan!.name === name)?.plan!.labs ?? [])
}
