import { stringify } from 'csv-stringify/sync'
import { safeText } from '../../shared/safe-text.ts'

/** Null and undefined become empty cells. */
export type CsvValue = string | number | boolean | null | undefined

/** Text from the instructor or the platform, which we write back verbatim. */
interface VerbatimCell {
  readonly kept: string
}

export type CsvCell = CsvValue | VerbatimCell

interface CsvOptions {
  /** Default: false, which quotes only the cells that need it. */
  readonly quotesEveryCell?: boolean
}

/**
 * Formats rows as RFC 4180 CSV, with commas, double quotes, and CRLF. Removes control characters other than tab and
 * line feed from strings.
 *
 * To prevent formula injection, a string that starts with =, +, -, or @ is prefixed with an apostrophe. This includes
 * full-width variants and those preceded by whitespace, which spreadsheets also evaluate. Numbers are left alone.
 */
export function csvRows(rows: readonly (readonly CsvCell[])[], { quotesEveryCell = false }: CsvOptions = {}): string {
  const records = rows.map((row) => row.map(cellText))
  return stringify(records, {
    record_delimiter: 'windows',
    quoted_string: quotesEveryCell,
    quoted_match: /[\r\n]|^\s|\s$/,
  })
}

function cellText(cell: CsvCell): string {
  if (cell === null || cell === undefined) return ''
  if (typeof cell === 'object') return cell.kept
  // NaN and Infinity would end up as text in a numeric column.
  if (typeof cell === 'number') return Number.isFinite(cell) ? String(cell) : ''
  const text = safeText(String(cell))
  // The library's `escape_formulas` misses a formula that follows whitespace.
  return /^\s*[=+\-@＝＋－＠]|^[\t\n]/.test(text) ? `'${text}` : text
}
