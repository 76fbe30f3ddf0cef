import { headersFor, normalizeHeader } from '../roster/column-names.ts'
import { detectFormat } from '../roster/platform-sheets.ts'
import type { Table } from '../roster/read-table.ts'
import { findExportedColumns, labelColumn, listUnreadColumns } from '../roster/unread-columns.ts'
import type { ColumnUse } from './file-notes.ts'
import type { ImportedEntry } from './read-class-file.ts'
import { parseDecimal } from './values.ts'

const maxColumnHeader = /^(?:max(?:imum)?(?: (?:points|score|grade|marks?))?|out of|points possible)$/

/** Matches "Score /18", "Talk (out of 18)", "Talk (max. 18)", "Points (18)", and "Talk (18 pts)", but not "Talk 1/2". */
const maxInHeader =
  /(?<=(?<!\d ?)\/ ?|\bout of |\bmax\w*[.:]? |^(?:grade|score|points|marks?) \()\d[\d.,]*|\d[\d.,]*(?= ?(?:pts|points)\))/i

/** Says which of a file's columns we read, and whether the file states another maximum than `outOf`. */
export function describeGradeFile(
  table: Table,
  columns: { readonly names: readonly number[]; readonly grades: number },
  { name, outOf }: ImportedEntry,
): { use: ColumnUse; remarks: string[] } {
  const headers = table.header.map(normalizeHeader)
  const label = labelColumn(table, columns.grades)
  // Gradescope's export of a course has "Quiz" and "Quiz - Max Points".
  const maxColumn = headers.findIndex((text) => maxColumnHeader.test(text.replace(`${headers[columns.grades]} `, '')))
  const nameParts = [...headersFor('first'), ...headersFor('last')].map((text) => headers.indexOf(text))
  const unread = listUnreadColumns(table, [...columns.names, ...nameParts, columns.grades, maxColumn])
  const isObvious = headers[columns.grades] === 'grade' || findExportedColumns(table)?.(columns.grades)
  const advice = 'If one of those has the grades, name it as "column".'
  const use = { unread, advice, grades: isObvious && unread.length === 0 ? undefined : label }

  const header = table.header[columns.grades]!
  const max = [
    detectFormat(table.header)?.maxOf(header, columns.grades, table),
    maxInHeader.exec(header)?.[0],
    ...table.rows.map(({ cells }) => cells[maxColumn]),
  ]
    .map((text = '') => parseDecimal(text))
    .find((each) => each > 0 && each !== outOf)
  const remark = `${label} is out of ${max} there, but ${name} has "outOf: ${outOf}", which counts. Correct one of them.`
  return { use, remarks: max === undefined ? [] : [remark] }
}
