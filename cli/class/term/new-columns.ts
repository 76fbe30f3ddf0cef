import { formatNames } from '../../shared/format-names.ts'
import { findSame, headersOf } from '../roster/import-sheet.ts'
import { columnKey } from '../roster/named-columns.ts'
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
  const missing = inGradebook
    .filter(
      ({ grade, header, question }) =>
        header === undefined && !question && written.some(({ labs }) => labs.includes(grade)),
    )
    .map(({ grade }) => grade)
  if (missing.length === 0) return { remarks: [] }
  const taken = inGradebook.flatMap(({ header }) => header ?? [])
  const has = (all: readonly string[], header: string): boolean => findSame(all, header).length > 0
  const isNew = (header: string): boolean =>
    !has(taken, header) && (!has(headers, header) || has(earlier.settings.newColumns ?? [], header))
  const sheets = [...new Set(inGradebook.map(({ owner }) => owner.sheet))]
  const newColumns = [...new Set(sheets.flatMap(headersOf))].filter(isNew)
  const filled = newColumns.filter((header) => sheets.some((sheet) => hasNumbers(sheet, header)))
  const option = wordingFor(settings).spell('columns', { [columnKey(missing[0]!, settings.labs)]: '<its header>' })
  const remark =
    `The roster lacks the column that the import creates for ${missing.join(', ')}, but has new ones with numbers: ` +
    `${formatNames(
      filled.map((header) => `"${header}"`),
      Infinity,
    )}. If you renamed it, add ${option}.`
  return { newColumns, remarks: filled.length === 0 ? [] : [remark] }
}
