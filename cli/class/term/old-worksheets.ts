import { formatNames } from '../../shared/format-names.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { dayMs } from '../roster/timestamps.ts'
import { sheetOf, type StoredTerm } from './assignment.ts'

/** About a day, so that downloads on two afternoons in a row go together. */
const maxGapMs = 1.25 * dayMs

/**
 * The term grade counts the edits in each assignment's worksheet, so we only make its import if they're all about as new
 * as the term's own. Otherwise, this returns a sentence that names the ones to download.
 */
export function describeOldWorksheets({ settings, assignments }: StoredTerm): string | undefined {
  const sheets = assignments.filter(({ weight }) => weight !== 0).map(sheetOf)
  const [own, ...others] = [settings.sheet, ...sheets].map((sheet) =>
    sheet && isWorksheet(sheet) ? sheet.download : undefined,
  )
  const downloads = others.filter((each) => each !== undefined)
  if (!settings.hasTermGrade || own === undefined) return undefined
  if (downloads.every(({ savedAt }) => Math.abs(savedAt - own.savedAt) <= maxGapMs)) return undefined
  const newest = Math.max(settings.readAt ?? 0, own.savedAt, ...downloads.map(({ savedAt }) => savedAt))
  const old = [own, ...downloads].filter(({ savedAt }) => newest - savedAt > maxGapMs)
  const names = formatNames([...new Set(old.map(({ path }) => path))], Infinity)
  return `Term grade: To get its file to upload, download these worksheets again, and grade: ${names}.`
}
