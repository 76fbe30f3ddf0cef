import { csvRows, type CsvCell } from '../../shared/csv-cells.ts'
import { sumMaxima } from '../history/platform-grades.ts'
import { cellsOf } from '../roster/import-sheet.ts'
import { lastModifiedColumn, lastModifiedFor } from '../roster/moodle-worksheet.ts'
import { formatOf } from '../roster/platform-sheets.ts'
import type { ReadSheet, SheetRow } from './platform-export.ts'

export interface FilledRow extends SheetRow {
  /** For each cell, whether it gets our grade. */
  readonly writes: readonly boolean[]
}

/**
 * Returns the CSV file to import. It has no comments, because Moodle would overwrite the instructor's.
 *
 * @param zone the IANA time zone of the sheet's times, if the class has one
 */
export function fillSheet(
  { sheet, rows: all }: ReadSheet,
  plans: readonly FilledRow[],
  zone: string | undefined,
): string {
  const { header } = sheet
  const { lastColumn, maxPointsLabel, quotesEveryCell = false } = formatOf(sheet)
  const parts = all[0]?.grade.parts ?? []
  const targets = all[0]?.cells.map(({ target }) => target) ?? []
  const modifiedColumn = lastModifiedColumn(sheet)
  const rows = plans.map(({ grade: { student }, cells, writes }): CsvCell[] => {
    const kept = cellsOf(sheet.rows, student.id)!.map((cell, column) =>
      column === modifiedColumn ? lastModifiedFor(sheet, student.id, zone).text : cell,
    )
    const filled = cells.map(({ grade, entry }, i): CsvCell => (writes[i] ? grade : { kept: entry }))
    return [...kept, ...filled, ...(lastColumn ? [lastColumn.value] : [])]
  })
  const columns = targets.map(({ column }) => ({ kept: column.name }))
  const points = targets.map(({ column, labs }) => column.max || sumMaxima(parts, labs))
  const maxPointsRows =
    maxPointsLabel === undefined ? [] : [[maxPointsLabel, ...header.slice(1).map(() => ''), ...points]]
  const headers = [...header, ...columns, ...(lastColumn ? [lastColumn.name] : [])]
  return csvRows([headers, ...maxPointsRows, ...rows], { quotesEveryCell })
}
