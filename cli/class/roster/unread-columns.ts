/** Finds the columns that a person filled in, but that we don't read. */
import { fullLine } from '../../../shared/safe-text.ts'
import { isGradebookExport, worksheetOf } from './moodle-worksheet.ts'
import { isInstructorsColumn } from './column-names.ts'
import { detectFormat, findExportedHeaders } from './platform-sheets.ts'
import type { Table } from './read-table.ts'
import { isKnownColumn } from './roster-columns.ts'

/** Returns the indexes of the columns that a platform wrote. There are none if a person made the whole file. */
export function findExportedColumns(table: Table): number[] {
  const { header, rows } = table
  const columns = [...header.keys()]
  const exported = findExportedHeaders([...header, ...rows.map(({ cells }) => cells[0]!)])
  if (exported !== undefined) {
    // Gradescope's export of a course has "Quiz" beside "Quiz - Max Points".
    const isExported = (name: string): boolean =>
      exported.test(name) ||
      header.includes(`${name} - Max Points`) ||
      (isKnownColumn(name) && !isInstructorsColumn(name))
    return columns.filter((column) => isExported(header[column]!))
  }
  // We don't know all of Moodle's translated headers, so there we only notice a column that was added at the end.
  if (isGradebookExport(table)) return columns
  const worksheet = worksheetOf(table)
  const isMoodle = detectFormat(header)?.platform === 'moodle' || !isKnownColumn(header[0]!)
  return worksheet !== undefined && isMoodle ? columns.slice(0, (worksheet.last ?? Infinity) + 1) : []
}

/** Returns a label for each filled column that's neither read nor a platform's. */
export function listUnreadColumns(table: Table, read: readonly number[], rows = table.rows): string[] {
  const accountedFor = [...read, ...findExportedColumns(table)]
  return table.header.flatMap((_, column) => {
    if (accountedFor.includes(column) || rows.every(({ cells }) => cells[column] === '')) return []
    return labelColumn(table, column)
  })
}

export function labelColumn({ header }: Table, column: number): string {
  return header[column] === '' ? `column ${column + 1}` : `"${fullLine(header[column]!)}"`
}
