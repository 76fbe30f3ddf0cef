/** Says what the instructor has to know before they import a file. */
import { formatNames } from '../../shared/format-names.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { convertLastModified, lastModifiedOf } from '../roster/moodle-worksheet.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { displayName } from '../roster/student.ts'
import { omitsComments, type RowPlan } from './import-row.ts'

/** @param zone the IANA time zone of the sheet's times, if the class has one */
export function describeImport(sheet: ImportSheet, rows: readonly RowPlan[], zone: string | undefined): string[] {
  const note = (named: readonly RowPlan[], describe: (names: string) => string, maxNames = Infinity): string[] => {
    const names = named.map(({ student }) => displayName(student))
    return names.length === 0 ? [] : [describe(formatNames(names, maxNames))]
  }
  const needed = rows.filter(({ isNeeded }) => isNeeded)
  const refresh = isWorksheet(sheet) ? 'Download the worksheet' : 'Export the roster'
  return [
    ...note(
      rows.filter(({ isMissing }) => isMissing),
      (names) => `There's no row for the grade of ${names}. ${refresh} again with every student, and grade again.`,
    ),
    ...note(
      needed.filter(({ isOutdated }) => isOutdated),
      (names) =>
        "If you've uploaded anything since you downloaded the worksheet, download it again and grade before you import. " +
        `Otherwise, Moodle will skip the changes for ${names}.`,
      3,
    ),
    ...note(
      needed.filter(({ student }) => !convertLastModified(lastModifiedOf(sheet, student.id), zone).isExact),
      (names) =>
        `Moodle may skip ${names}, because Peerlab can't tell exactly when their grade was last modified. ` +
        (zone === undefined ? "Set the class's time zone, and grade again." : 'If so, enter the grade on Moodle.'),
      zone === undefined ? 3 : Infinity,
    ),
    ...note(
      omitsComments(rows) ? [] : needed.filter(({ hasComment }) => hasComment),
      (names) =>
        `Importing will turn your comment for ${names} into plain text. ` +
        'To keep its links and formatting, copy your part of it on Moodle first, and paste that back afterward, keeping any new [Peerlab: …] remark.',
    ),
  ]
}
