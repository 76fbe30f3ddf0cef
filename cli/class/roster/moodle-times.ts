/** Moodle writes a worksheet's times in the downloader's time zone without naming it, so we check them where we can. */
import { fullLine } from '../../../shared/safe-text.ts'
import { inputRequiredError } from '../../shared/failure.ts'
import type { SpellOption } from '../spell-option.ts'
import type { ImportSheet } from './import-sheet.ts'
import { lastModifiedOf } from './moodle-worksheet.ts'
import { dayMs, interpretDate, minuteMs } from './timestamps.ts'

const hourMs = 60 * minuteMs

/** No two time zones are further apart, so a larger difference has another cause. */
export const maxZoneGapMs = 26 * hourMs

/** Allows for times without seconds, and for a clock that's a little off. */
const toleranceMs = 5 * minuteMs

/**
 * Returns how far a submission's time would have to move to agree with its status, in ms.
 *
 * @param lateMs how long after Moodle's deadline we take the time to be, which is negative if it's on time
 * @param lateNote the part of the status that says how late it is, in any language
 */
export function distanceFromStatus(lateMs: number, lateNote: string | undefined): number {
  if (lateNote === undefined) return Math.max(0, lateMs - toleranceMs)
  // `format_time` gives the two largest units, which may be days, hours, minutes, or seconds.
  const [large = 0, small = 0] = lateNote.match(/\d+/g)?.map(Number) ?? []
  const units = [dayMs, hourMs, minuteMs, 1000, 0]
  const distances = units.slice(0, -1).map((unit, i) => {
    const from = large * unit + small * units[i + 1]!
    return Math.max(0, from - toleranceMs - lateMs, lateMs - (from + units[i + 1]! + toleranceMs))
  })
  return Math.min(...distances)
}

export function zoneAdvice(zone: string | undefined, spell: SpellOption): string {
  return `Set the Timezone in your Moodle profile to ${zone ?? 'UTC'}, or correct ${spell('timeZone')}, and download the worksheet again.`
}

/** Throws if a grade was modified after the worksheet was saved. An import with that time could overwrite newer edits. */
export function rejectFutureGrades(sheet: ImportSheet, zone: string, spell: SpellOption): void {
  const { path, savedAt } = sheet.download!
  for (const [id] of sheet.rows) {
    const cell = lastModifiedOf(sheet, id)
    const at = cell === '' ? undefined : interpretDate(cell, { zone })
    if (typeof at !== 'number' || at <= savedAt + toleranceMs || at > savedAt + maxZoneGapMs) continue
    throw inputRequiredError(
      `${fullLine(path)} has a grade from "${fullLine(cell)}", but in the time zone ${zone}, that's after the file was saved.`,
      zoneAdvice(zone, spell),
    )
  }
}
