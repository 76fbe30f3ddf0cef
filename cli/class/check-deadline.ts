/** Finds the doubts about an assignment's deadline that a whole class shares. */
import { existsSync, readdirSync, statSync } from 'node:fs'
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
    // We don't store whether an extension's date had an offset.
    const deadlineOffsetMs = student.extension && 'until' in student.extension ? undefined : dueOffsetMs
    const timeHasOffset = offsets.length > 0
    const deadlineHasOffset = deadlineOffsetMs !== undefined
    if (timeHasOffset === deadlineHasOffset) return false
    const penaltyAfter = (shiftMs: number): number =>
      measureLateness(student, { ...time, at: time.at + shiftMs }, overview).penalty
    const shifts = deadlineHasOffset ? [-maxOffsetMs, -deadlineOffsetMs] : [minOffsetMs, ...offsets]
    return shifts.some((shiftMs) => penaltyAfter(shiftMs) !== penaltyAfter(0))
  }
  const affected = grades.all.flatMap(({ student }) => {
    const versions = grades.work!.get(student.id)!.flatMap((work) => work.versions ?? [])
    return versions.some((each) => dependsOnZone(student, timeOf(each))) ? displayName(student) : []
  })
  // A sanity check asks about a platform's times without a zone.
  if (affected.length === 0 || lacksZone) return []
  return [
    `The class has no time zone, so Peerlab assumes UTC, but another zone could change the late penalty for ${formatNames(affected)}. ` +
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
    .filter(({ student, isExcused }) => !isExcused && isMissed(studentDeadline(student, due, timeZone)))
    .map(({ student }) => displayName(student))
  if (!isMissed(due) && extended.length === 0) return []
  const whose = isMissed(due) ? '' : ` for ${formatNames(extended, Infinity)}`
  return [
    `The download "${fullLine(basename(path))}" was saved at ${describeTime(at, timeZone)}, before the deadline${whose}, ` +
      'so it may lack work. Download it again.',
  ]
}

/**
 * Extracting an archive restores its files' dates, so a directory goes by when its entries last changed on this disk, or
 * were last pulled with Git.
 */
function dateDownload({ path, labSubmissions }: ReadDownload): { readonly path: string; readonly at: number } {
  const stats = statSync(path)
  if (!stats.isDirectory()) return { path, at: stats.mtimeMs }
  const entries = readdirSync(path).flatMap((name) => [join(path, name), join(path, name, '.git', 'FETCH_HEAD')])
  const changes = entries.filter(existsSync).map((entry) => statSync(entry).ctimeMs)
  return { path, at: Math.max(stats.ctimeMs, ...changes, ...labSubmissions.map(({ copiedAt = 0 }) => copiedAt)) }
}
