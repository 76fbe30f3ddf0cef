import { headersFor, normalizeHeader } from '../roster/column-names.ts'
import { detectFormat } from '../roster/platform-sheets.ts'
import type { Table } from '../roster/read-table.ts'
import { findExportedColumns, labelColumn, listUnreadColumns } from '../roster/unread-columns.ts'
import type { ColumnUse } from './file-notes.ts'
import type { ImportedEntry } from './read-class-file.ts'
import { parseDecimal } from './values.ts'

const maxColumnHeader = /^(?:max(?:imum)?(?: (?:points|score|grade|marks?))?|out of|points possible)$/

/** Matches "Score /18", "Talk out of 18", "Talk (max. 18)", "Talk (18)", and "Talk (18 pts)". */
const maxInHeader = /(?:[/(]|\bout of|\bmax\w*[.:]?) ?(\d{1,3}(?:[.,]\d+)?)(?: ?(?:pts|points))?\)?$/i

/** Says which of a file's columns we read, and whether the file states another maximum than `outOf`. */
export function describeGradeFile(
  table: Table,
  columns: { readonly names: readonly number[]; readonly grades: number },
  { name, outOf, column }: ImportedEntry,
): { use: ColumnUse; remarks: string[] } {
  const headers = table.header.map(normalizeHeader)
  const label = labelColumn(table, columns.grades)
  // Gradescope's export of a course has "Quiz" and "Quiz - Max Points".
  const maxColumn = headers.findIndex((text) => maxColumnHeader.test(text.replace(`${headers[columns.grades]} `, '')))
  const nameParts = [...headersFor('first'), ...headersFor('last')].map((text) => headers.indexOf(text))
  const unread = listUnreadColumns(table, [...columns.names, ...nameParts, columns.grades, maxColumn])
  const isObvious = headers[columns.grades] === 'grade' || findExportedColumns(table).includes(columns.grades)
  const advice = column === undefined ? 'If one of those has the grades, name it as "column".' : ''
  const use = { unread, advice, grades: isObvious && unread.length === 0 ? undefined : label }
  const max = listMaxima(table, columns.grades, maxColumn).find((each) => each > 0 && each !== outOf)
  const remark = `${label} is out of ${max} there, but ${name} has "outOf: ${outOf}", which counts. Correct one of them.`
  return { use, remarks: max === undefined ? [] : [remark] }
}

function listMaxima(table: Table, column: number, maxColumn: number): number[] {
  const header = table.header[column]!
  const ofPlatform = detectFormat(table.header)?.maxOf(header, column, table)
  if (ofPlatform !== undefined) return [parseDecimal(ofPlatform)]
  const stated = table.rows.map(({ cells }) => cells[cells.includes('Points Possible') ? column : maxColumn] ?? '')
  const inHeader = parseDecimal(maxInHeader.exec(header)?.[1] ?? '')
  // If a grade exceeds it, the number is part of a title, such as "HTTP/2".
  const isTitle = table.rows.some(({ cells }) => parseDecimal(cells[column]!) > inHeader)
  return [...stated.map(parseDecimal), ...(isTitle ? [] : [inHeader])]
}
