import { fullLine } from '../../../shared/safe-text.ts'
import { findSame, headersOf } from '../roster/import-sheet.ts'
import { columnKey, letterGradeName, termGradeName } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { wordingFor } from '../spell-option.ts'
import type { StoredTerm } from './assignment.ts'
import { hasNumbers, type Choice, type ColumnHistory } from './column-chooser.ts'

/**
 * A column that our import creates has no ID until it's exported, so we can't follow a rename before that. While it's
 * missing, this remembers the columns that appear, and names those that have numbers.
 */
export function trackNewColumns(
  choices: readonly Choice[],
  { written, headers }: ColumnHistory,
  { settings }: StoredTerm,
  earlier: StoredTerm,
): { newColumns?: string[]; remarks: string[] } {
  const inGradebook = choices.filter(({ owner }) => !isWorksheet(owner.sheet))
  const sheets = [...new Set(inGradebook.map(({ owner }) => owner.sheet))]
  const exported = [...new Set(sheets.flatMap(headersOf))]
  const has = (all: readonly string[], header: string): boolean => findSame(all, header).length > 0
  // Many instructors only import the term grade at the end, and an edit to it counts for nothing.
  const missing = inGradebook.flatMap(({ grade, header, question }) => {
    const ours = written.findLast(({ labs }) => labs.includes(grade))?.column
    const isMissing = header === undefined && !question && ours !== undefined && !has(exported, ours)
    return isMissing && grade !== termGradeName && grade !== letterGradeName ? grade : []
  })
  if (missing.length === 0) return { remarks: [] }
  const taken = [
    ...inGradebook.flatMap(({ header }) => header ?? []),
    ...written.flatMap(({ column }) => findSame(exported, column)),
  ]
  const newColumns = exported.filter(
    (header) => !has(taken, header) && (!has(headers, header) || has(earlier.settings.newColumns ?? [], header)),
  )
  const filled = newColumns.filter((header) => sheets.some((sheet) => hasNumbers(sheet, header)))
  const option = wordingFor(settings).spell('columns', { [columnKey(missing[0]!, settings.labs)]: '<its header>' })
  const names = filled.map((header) => `"${fullLine(header)}"`).join(', ')
  const remark =
    `The roster lacks the column that the import creates for ${missing.join(', ')}, but has new ones with numbers: ${names}. ` +
    `If you renamed it, your edits there only count once you add ${option} for the export that has it.`
  return { newColumns, remarks: filled.length === 0 ? [] : [remark] }
}
