/** Finds the doubts about an assignment's deadline that a whole class shares. */
import { readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fullLine } from '../../shared/safe-text.ts'
import { formatNames } from '../shared/format-names.ts'
import type { ClassOverview } from './class-overview.ts'
import { measureLateness, type DeadlineSettings } from './grades/lateness.ts'
import type { StudentGrade } from './grades/student-grade.ts'
import type { ReadDownload } from './read-download.ts'
import { displayName, studentDeadline, type Student } from './roster/student.ts'
import { minuteMs, offsetOf } from './roster/timestamps.ts'
import type { SubmissionTime } from './submissions/lab-submission.ts'
import { isGiven, timeOf } from './submissions/upload.ts'
import { describeTime } from './term/format-time.ts'

/** Time zones range from UTC-12 to UTC+14. */
const minOffsetMs = -12 * 60 * minuteMs
const maxOffsetMs = 14 * 60 * minuteMs

/**
 * For a class without a time zone. The default only matters if either the deadline or a time has an offset, but not both.
 * Any zone may lower a penalty, but only one that occurs in the files may raise it, or we'd name everyone who submits on
 * the last day.
 */
export function describeAssumedZone(overview: ClassOverview): string[] {
  const { grades, dueOffsetMs, platformOffsetsMs = [], lacksZone, spell } = overview
  const dependsOnZone = (student: Student, time: SubmissionTime): boolean => {
    if (!isGiven(time) || time.setWhile !== undefined) return false
    const offsets = time.from === 'platform' ? platformOffsetsMs : [offsetOf(time.text ?? '') ?? []].flat()
    if (offsets.length > 0 === (dueOffsetMs !== undefined)) return false
    const penaltyAfter = (shiftMs: number): number =>
      measureLateness(student, { ...time, at: time.at + shiftMs }, overview).penalty
    const shifts = dueOffsetMs === undefined ? [minOffsetMs, ...offsets] : [-maxOffsetMs, -dueOffsetMs]
    return shifts.some((shiftMs) => penaltyAfter(shiftMs) !== penaltyAfter(0))
  }
  const affected = grades.all.filter(({ student }) =>
    grades.work
      ?.get(student.id)
      ?.some(({ versions }) => versions?.some((each) => dependsOnZone(student, timeOf(each)))),
  )
  // A sanity check asks about a platform's times without a zone.
  if (affected.length === 0 || lacksZone) return []
  const names = formatNames(
    affected.map(({ student }) => displayName(student)),
    Infinity,
  )
  return [
    `The class has no time zone, so Peerlab assumes UTC, but another zone would change the late penalty for ${names}. ` +
      `Name yours, even if it's UTC, as in ${spell('timeZone', 'America/Chicago')}.`,
  ]
}

/** @param now in ms since 1970 */
export function describeEarlyDownload(
  downloads: readonly ReadDownload[],
  grades: readonly StudentGrade[],
  { due, timeZone }: DeadlineSettings,
  now: number,
): string[] {
  const { path, at } = downloads.map(dateDownload).reduce((a, b) => (b.at > a.at ? b : a))
  const isMissed = (deadline: number | null): boolean => deadline !== null && at < deadline && deadline <= now
  const extended = grades
    .filter(({ submission, isExcused }) => submission === null && !isExcused)
    .filter(({ student }) => isMissed(studentDeadline(student, due, timeZone)))
    .map(({ student }) => displayName(student))
  if (!isMissed(due) && extended.length === 0) return []
  const whose = isMissed(due) ? '' : ` for ${formatNames(extended, Infinity)}`
  return [
    `${fullLine(basename(path))} was saved at ${describeTime(at, timeZone)}, before the deadline${whose}, ` +
      'so it lacks any later work. Download it again.',
  ]
}

/** Extracting an archive restores its files' dates, so a directory goes by when its entries last changed on this disk. */
function dateDownload({ path, labSubmissions }: ReadDownload): { readonly path: string; readonly at: number } {
  const stats = statSync(path)
  const entries = stats.isDirectory() ? ['.', ...readdirSync(path)] : []
  const changes = entries.map((name) => statSync(join(path, name), { throwIfNoEntry: false })?.ctimeMs ?? 0)
  const written = stats.isDirectory() ? labSubmissions.map(({ copiedAt = 0 }) => copiedAt) : []
  return { path, at: Math.max(stats.mtimeMs, ...changes, ...written) }
}
